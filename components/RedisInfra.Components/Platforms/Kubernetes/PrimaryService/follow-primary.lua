-- Runs inside HAProxy. Polls every node and sentinel, sends clients to the chosen primary, and disconnects them from all other nodes.
-- Each node has a backend named like its pod, and a Unix socket in RUN_DIR through which HAProxy adds DNS and TLS.

local POLL_MS = 200
local CHOOSE_MS = 100
local QUICK_RETRIES = 10 -- Sentinel closes the connections of a node that it promotes, which is when an answer is needed most.
local RETRY_MS = 1000
local READY_SECONDS = 30

local choose_primary = dofile(os.getenv("PROXY_DIR") .. "/choose-primary.lua")
local silence_seconds = tonumber(os.getenv("SILENCE_MS")) / 1000
local connect_seconds = tonumber(os.getenv("CONNECT_MS")) / 1000 + 0.5

local primary -- nil while there is none
local primary_answered_at
local retired = false

local function now()
  local time = core.now()
  return time.sec + time.usec / 1e6
end

local function nodes_in(variable)
  local nodes = {}
  for name in (os.getenv(variable) or ""):gmatch("%S+") do nodes[#nodes + 1] = { name = name } end
  return nodes
end

local data_nodes, sentinels = nodes_in("DATA_NODES"), nodes_in("SENTINELS")

-- By client, the node that HAProxy is connecting to, and the time by which that has succeeded or failed.
local connecting = {}

local function client_of(txn) return txn.f:src() .. " " .. txn.f:src_port() end

local function nodes_being_connected()
  local nodes, time = {}, now()
  for client, attempt in pairs(connecting) do
    if attempt.ends_at < time then connecting[client] = nil else nodes[attempt.node] = true end
  end
  return nodes
end

-- Sends a command and returns its reply as text. Raises an error if there is none, or if the server refuses the command.
local function call(socket, ...)
  local request = "*" .. select("#", ...) .. "\r\n"
  for _, word in ipairs({ ... }) do request = request .. "$" .. #word .. "\r\n" .. word .. "\r\n" end
  socket:send(request)
  local line = socket:receive("*l") or error("no answer", 0)
  if line:sub(1, 1) == "+" then return line end
  local length = tonumber(line:match("^%$(%d+)$")) or error(line, 0)
  local text = socket:receive(length + 2)
  return text and #text == length + 2 and text or error("incomplete answer", 0)
end

-- The password is read for each connection, because it may have been rotated.
local function log_in(socket)
  local path = os.getenv("PASSWORD_FILE")
  if not path then return end
  local file = assert(io.open(path))
  local password = file:read("l")
  file:close()
  call(socket, "AUTH", os.getenv("REDIS_USER"), password)
end

-- A replica announces its host name, whose first label is the pod's name. Other followers, such as an import, do not count.
local function count_replicas(info)
  local count = 0
  for pod in info:gmatch("\nslave%d+:[^\n]-ip=([%w-]+)") do
    for _, node in ipairs(data_nodes) do
      if node.name == pod then count = count + 1 end
    end
  end
  return count
end

local function ask_data_node(socket)
  local info = call(socket, "INFO", "replication")
  local function field(name) return info:match("\n" .. name .. ":(%w+)") or error("INFO has no " .. name, 0) end
  return {
    is_primary = field("role") == "master",
    replid = field("master_replid"),
    previous_replid = field("master_replid2"),
    replicas = count_replicas(info),
    offset = tonumber(field("master_repl_offset")),
  }
end

-- Sentinels know a node by its host name, whose first label is the pod's name.
local function ask_sentinel(socket)
  return { primary = call(socket, "INFO", "sentinel"):match("\nmaster0:[^\n]*,address=([%w-]+)") }
end

-- Polls over one connection until that fails.
local function poll(node, socket, ask)
  socket:settimeout(silence_seconds)
  assert(socket:connect("unix@" .. os.getenv("RUN_DIR") .. "/" .. node.name))
  log_in(socket)
  -- The name tells RedisInfra's commands that this address is a proxy, and where to ask for its clients. Polling works without it.
  pcall(call, socket, "CLIENT", "SETNAME", os.getenv("POLL_NAME"))
  while not retired do
    local asked_at = now()
    local report = ask(socket)
    if node.problem then core.Info(node.name .. " answers again") end
    node.report, node.answered_at, node.failures, node.problem = report, asked_at, 0, nil
    core.msleep(POLL_MS)
  end
end

local function watch(node, ask)
  node.failures = 0
  while not retired do
    local socket = core.tcp()
    local _, problem = pcall(poll, node, socket, ask)
    pcall(socket.close, socket)
    node.failures = node.failures + 1
    if node.failures > 1 and problem ~= node.problem then
      node.problem = problem
      core.Warning("cannot poll " .. node.name .. ": " .. tostring(problem) .. " [poll-failed]")
    end
    core.msleep(node.failures <= QUICK_RETRIES and POLL_MS or RETRY_MS)
  end
end

local function mark_responsive(nodes)
  local oldest = now() - silence_seconds
  for _, node in ipairs(nodes) do node.responsive = node.report ~= nil and node.answered_at > oldest end
end

local function follow()
  for _, node in ipairs(data_nodes) do node.server = core.backends[node.name].servers[node.name] end
  while true do
    mark_responsive(data_nodes)
    mark_responsive(sentinels)
    local chosen = choose_primary(data_nodes, sentinels, primary)
    if chosen ~= primary then
      core.Info(chosen and "sending clients to " .. chosen.name .. " [primary-changed]" or "no node is confirmed as the primary [no-primary]")
      primary = chosen
    end
    if primary then primary_answered_at = primary.answered_at end
    -- Otherwise a client would stay on a demoted primary and get READONLY, or wait for one that is gone.
    -- HAProxy 3.0.11 never closes a session that it is told to shut down while it connects, so those must end first.
    local busy = nodes_being_connected()
    for _, node in ipairs(data_nodes) do
      if node ~= primary and not busy[node] then node.server:shut_sess() end
    end
    core.msleep(CHOOSE_MS)
  end
end

local function has_clients()
  for _, node in ipairs(data_nodes) do
    if node.server:get_stats().scur > 0 then return true end
  end
  return false
end

-- After a reload, the previous worker follows the primary for as long as it has clients. Then it must end its polls, which would keep it running.
local function retire_after_reload()
  repeat core.sleep(5) until core.get_info().Stopping == 1 and not has_clients()
  retired = true
end

for _, node in ipairs(data_nodes) do core.register_task(function() watch(node, ask_data_node) end) end
for _, node in ipairs(sentinels) do core.register_task(function() watch(node, ask_sentinel) end) end
core.register_task(follow)
core.register_task(retire_after_reload)

core.register_fetches("primary", function() return primary and primary.name or "" end)

core.register_fetches("route", function(txn)
  if not primary then return "" end
  connecting[client_of(txn)] = { node = primary, ends_at = now() + connect_seconds }
  return primary.name
end)

core.register_action("connected", { "tcp-res" }, function(txn) connecting[client_of(txn)] = nil end)

-- A proxy stays ready during a failover. One that has never found the primary is not ready, so it cannot replace a working proxy in a rollout.
core.register_service("ready", "http", function(applet)
  applet:set_status(primary_answered_at and now() - primary_answered_at < READY_SECONDS and 200 or 503)
  applet:add_header("content-length", "0")
  applet:start_response()
end)
