-- Runs inside HAProxy. A node sees only the proxy's address and a source port, so this script remembers the client behind each source port.
-- An entry lasts until its port is used again. That bounds the memory, and also explains a closed connection in a slow log or an ACL log.

local MAX_REQUEST_BYTES = 2 * 1024 * 1024
local HANDOVER_FILE = os.getenv("RUN_DIR") .. "/clients"

-- routes[node][node's port] is { clients, opened_at }, both by source port. The kernel may use one source port for several destinations.
local routes = {}

local function route_to(node, node_port)
  routes[node] = routes[node] or {}
  routes[node][node_port] = routes[node][node_port] or { clients = {}, opened_at = {} }
  return routes[node][node_port]
end

-- A poll has no client address, so it only erases the entry of its port.
local function remember(txn)
  local port = txn.f:bc_src_port()
  if not port then return end
  local route = route_to(txn.f:srv_name(), txn.f:bc_dst_port())
  route.clients[port], route.opened_at[port] = txn.f:src(), core.now().sec
end

-- After a reload, the previous worker keeps its clients, but only the new worker gets requests.
local function adopt_previous_entries()
  local file = io.open(HANDOVER_FILE)
  if not file then return end
  local text = file:read("a")
  file:close()
  os.remove(HANDOVER_FILE)
  for node, node_port, port, client, opened_at in text:gmatch("(%S+) (%d+) (%d+) (%S+) (%d+)\n") do
    local route = route_to(node, tonumber(node_port))
    local key = tonumber(port)
    if not route.opened_at[key] then route.clients[key], route.opened_at[key] = client, tonumber(opened_at) end
  end
end

local function hand_over_at_reload()
  repeat
    adopt_previous_entries()
    core.sleep(1)
  until core.get_info().Stopping == 1
  local lines = {}
  for node, by_port in pairs(routes) do
    for node_port, route in pairs(by_port) do
      for port, client in pairs(route.clients) do
        lines[#lines + 1] = ("%s %d %d %s %d\n"):format(node, node_port, port, client, route.opened_at[port])
      end
    end
  end
  local file = assert(io.open(HANDOVER_FILE .. ".new", "w"))
  file:write(table.concat(lines))
  file:close()
  os.rename(HANDOVER_FILE .. ".new", HANDOVER_FILE)
end

-- The request has a line `NODE SOURCE-PORT` for each connection. The answer has `NODE SOURCE-PORT NODE-PORT CLIENT AGE-IN-SECONDS` for each known one.
local function answer(applet)
  -- Given a length, HAProxy 3.0 returns less than that of a long request.
  local request = applet.length > 0 and applet.length <= MAX_REQUEST_BYTES and applet:receive() or ""
  local lines, now = {}, core.now().sec
  for line in request:gmatch("[^\n]+") do
    local node, port = line:match("^(%S+) (%d+)$")
    local key = port and tonumber(port)
    for node_port, route in pairs(routes[node] or {}) do
      local client = route.clients[key]
      if client then lines[#lines + 1] = ("%s %d %d %s %d\n"):format(node, key, node_port, client, now - route.opened_at[key]) end
    end
  end
  local body = table.concat(lines)
  applet:set_status(200)
  applet:add_header("content-length", tostring(#body))
  applet:start_response()
  if #body > 0 then applet:send(body) end
end

core.register_action("remember_client", { "tcp-res" }, remember)
core.register_service("clients", "http", answer)
core.register_task(hand_over_at_reload)
