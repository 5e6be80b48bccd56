--- # 00-namespace-redis.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Namespace
metadata:
  name: redis
  labels:
    app.kubernetes.io/managed-by: redisinfra
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/warn: restricted
--- # 02-serviceaccount-redis-data.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: data
  labels:
    app.kubernetes.io/component: account
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
automountServiceAccountToken: false
imagePullSecrets: []
--- # 03-configmap-redis-data-data.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: data-data
  labels:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
data:
  memory: |
    134217728 68265984 6710272 8388608 45 5:1048576:536870912 10:4194304:2147483648 5:1048576:1073741824
    maxmemory-clients normal replica
  node.env: |
    # Written by RedisInfra. Incomplete without its end line.
    NODE_NAME='data-node-0'
    NODE_KIND='data'
    FAILOVER='sentinel'
    HOST='data-node-0.data-nodes.redis.svc.cluster.local'
    PORT='6379'
    FIRST='data-node-0.data-nodes.redis.svc.cluster.local:6379'
    PEERS='data-node-0.data-nodes.redis.svc.cluster.local:6379 data-node-1.data-nodes.redis.svc.cluster.local:6379 data-node-2.data-nodes.redis.svc.cluster.local:6379'
    SENTINELS='data-sentinel-0.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-1.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-2.data-sentinels.redis.svc.cluster.local:26379'
    MASTER_NAME='mymaster'
    QUORUM='2'
    HANDOVER_SECONDS='10'
    LEAST_REPLICAS='1'
    KEEPS='aof'
    AUTH='yes'
    FAST_FAILOVER='no'
    PRIMARY_SERVICE='data-primary.redis.svc.cluster.local:6379'
    # end
  redis.conf: |
    # Written by RedisInfra. Incomplete without its end line.
    bind * -::*
    port 6379
    protected-mode yes
    daemonize no
    tcp-keepalive 60
    timeout 0
    latency-monitor-threshold 100
    slowlog-log-slower-than 10000
    slowlog-max-len 128
    shutdown-timeout 10
    proc-title-template "{title} {listen-addr} {server-mode} {config-file}"
    maxmemory 68265984
    maxmemory-policy noeviction
    lazyfree-lazy-eviction yes
    lazyfree-lazy-expire yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    save ""
    stop-writes-on-bgsave-error yes
    appendonly yes
    appendfsync everysec
    aof-use-rdb-preamble yes
    rdb-del-sync-files yes
    repl-backlog-size 6710272
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    replica-announce-ip @HOST@
    replica-announce-port 6379
    repl-diskless-sync-max-replicas 2
    client-output-buffer-limit normal 17066496 0 0 slave 13421568 6710784 60 pubsub 33554432 8388608 60
    min-replicas-to-write 1
    min-replicas-max-lag 10
    maxmemory-clients 34132992
    # end
  users: |
    default ~* &* +@all -@admin -@dangerous +info +role +client|list +sort +sort_ro
    operator ~* &* +@all
    replication &__sentinel__:hello +psync +replconf +ping +info +role +multi +exec +slaveof +replicaof +config|rewrite +publish +subscribe +client|setname +client|kill +script|kill
    monitor +ping +info +client|setname +slowlog|len +latency|latest +latency|histogram +cluster|info
--- # 03-configmap-redis-data-form.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: data-form
  annotations:
    redisinfra.io/owner: redisinfra/test
  labels:
    app.kubernetes.io/component: form
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
data:
  deployment.env: |
    DEPLOYMENT='data'
    FAILOVER='sentinel'
    NODES='data-node-0.data-nodes.redis.svc.cluster.local:6379 data-node-1.data-nodes.redis.svc.cluster.local:6379 data-node-2.data-nodes.redis.svc.cluster.local:6379'
    NODE_SHARDS=''
    SENTINELS='data-sentinel-0.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-1.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-2.data-sentinels.redis.svc.cluster.local:26379'
    MASTER_NAME='mymaster'
    QUORUM='2'
    HANDOVER_SECONDS='10'
    KEEPS='aof'
    FORM_SECONDS='60'
    AUTH='yes'
    PRIMARY_SERVICE='data-primary.redis.svc.cluster.local:6379'
  reconciler.sh: SCRIPT
  redis.conf: |
    tcp-keepalive 60
    timeout 0
    latency-monitor-threshold 100
    slowlog-log-slower-than 10000
    slowlog-max-len 128
    shutdown-timeout 10
    maxmemory-policy noeviction
    lazyfree-lazy-eviction yes
    lazyfree-lazy-expire yes
    lazyfree-lazy-server-del yes
    lazyfree-lazy-user-del yes
    save ""
    stop-writes-on-bgsave-error yes
    appendonly yes
    appendfsync everysec
    repl-backlog-size 6710272
    repl-diskless-sync yes
    repl-diskless-sync-delay 0
    repl-diskless-sync-max-replicas 2
    client-output-buffer-limit normal 17066496 0 0 slave 13421568 6710784 60 pubsub 33554432 8388608 60
    min-replicas-to-write 1
    min-replicas-max-lag 10
    maxmemory-clients 34132992
  sentinel.conf: |
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 15000
    sentinel parallel-syncs mymaster 1
--- # 03-configmap-redis-data-proxy.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: data-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
data:
  authorities.sh: |
    # shellcheck shell=sh
    # Lets OpenSSL end a chain at an intermediate CA, which Redis, redis-cli and HAProxy cannot be told to do. It serves pods, whose CA bundle comes from a
    # Secret. The other platforms get a finished bundle from OpenSslAuthorities.cs.

    # mark_authorities: writes the CAs of ca.crt to AUTHORITIES, marked as trusted. Does nothing if that variable is unset, or the file is up to date.
    mark_authorities() {
      local bundle="$SECRETS_DIR/ca.crt" new
      [ -n "${AUTHORITIES-}" ] || return 0
      # shellcheck disable=SC3013 # every supported shell has -nt and -ot
      [ "$bundle" -nt "$AUTHORITIES" ] || [ "$bundle" -ot "$AUTHORITIES" ] || [ ! -f "$AUTHORITIES" ] || return 0
      new=$(mktemp "$AUTHORITIES.XXXXXX") || return 0
      # The time is taken first, so that a bundle that changes meanwhile is read again.
      touch -r "$bundle" "$new.time" && marked_authorities "$bundle" >"$new" && touch -r "$new.time" "$new" && mv -f "$new" "$AUTHORITIES"
      rm -f "$new" "$new.time"
    }

    # marked_authorities FILE: prints each certificate as `openssl x509 -addtrust serverAuth -addtrust clientAuth` would, and then the file itself.
    marked_authorities() {
      local line encoded=''
      { tr -d '\r' <"$1" && echo; } | while read -r line; do
        case $line in
          '-----BEGIN '*) encoded='' ;;
          '-----END CERTIFICATE-----')
            echo '-----BEGIN TRUSTED CERTIFICATE-----'
            { echo "$encoded" | base64 -d && echo MBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMC | base64 -d; } | base64
            echo '-----END TRUSTED CERTIFICATE-----'
            ;;
          *) encoded=$encoded$line ;;
        esac
      done
      cat "$1"
    }
  choose-primary.lua: |
    -- The rules that choose the one node behind the primary Service. They are the same in every proxy, so proxies that see the same nodes agree.
    --
    -- A node is { name, responsive, report }. `report` is its last answer, if any, and `responsive` says whether that answer is recent.
    -- A data node reports { is_primary, replid, previous_replid, replicas, offset }, and a sentinel reports { primary }, the name of a data node.

    local function claims_primary(node)
      return node.report ~= nil and node.report.is_primary
    end

    -- Returns the data node that a majority of all sentinels names, or nil.
    local function named_by_majority(nodes, sentinels)
      for _, node in ipairs(nodes) do
        local votes = 0
        for _, sentinel in ipairs(sentinels) do
          if sentinel.responsive and sentinel.report.primary == node.name then votes = votes + 1 end
        end
        if 2 * votes > #sentinels then return node end
      end
    end

    -- Returns the primary if every data node answers and all the others are replicas, or nil.
    local function undisputed_primary(nodes)
      local found
      for _, node in ipairs(nodes) do
        if not node.responsive or (found and claims_primary(node)) then return nil end
        if claims_primary(node) then found = node end
      end
      return found
    end

    -- A proxy that is cut off together with the old primary sees neither a majority of the sentinels nor all data nodes, and so chooses nothing.
    local function choose_with_sentinels(nodes, sentinels, current)
      local named = named_by_majority(nodes, sentinels)
      -- A primary that runs a slow command keeps its clients until the sentinels replace it.
      if named and claims_primary(named) and (named.responsive or named == current) then return named end
      return undisputed_primary(nodes)
    end

    -- Whether one of this primary's replicas has been promoted.
    local function was_replaced(node, nodes)
      for _, other in ipairs(nodes) do
        if claims_primary(other) and other.report.previous_replid == node.report.replid then return true end
      end
      return false
    end

    local function outranks(report, other)
      if report.replicas ~= other.replicas then return report.replicas > other.replicas end
      return report.offset > other.offset
    end

    local function choose_without_sentinels(nodes, current)
      local best
      for _, node in ipairs(nodes) do
        local eligible = claims_primary(node) and not was_replaced(node, nodes)
        if eligible and node.responsive and (not best or outranks(node.report, best.report)) then best = node end
      end
      if best then return best end
      if current and claims_primary(current) and not was_replaced(current, nodes) then return current end
    end

    -- Returns the node that gets all clients, or nil if none may have any. `current` is the previous result.
    return function(nodes, sentinels, current)
      if #sentinels > 0 then return choose_with_sentinels(nodes, sentinels, current) end
      return choose_without_sentinels(nodes, current)
    end
  follow-primary.lua: |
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
  haproxy.cfg: |
    global
      nbthread 1
      maxconn 10100
      no strict-limits
      setenv DATA_NODES "data-node-0 data-node-1 data-node-2"
      setenv SENTINELS "data-sentinel-0 data-sentinel-1 data-sentinel-2"
      setenv SILENCE_MS 5000
      setenv CONNECT_MS 1500
      setenv REDIS_USER replication
      setenv PASSWORD_FILE /etc/redis-node-passwords/replication
      setenv POLL_NAME redisinfra-proxy:8404
      lua-load /etc/redis-proxy/follow-primary.lua
      lua-load /etc/redis-proxy/name-clients.lua

    resolvers cluster
      parse-resolv-conf
      timeout resolve 10s
      hold timeout 24d
      hold refused 24d
      hold other 24d

    defaults
      mode tcp
      timeout connect 2s
      timeout client 24d
      timeout server 24d
      timeout client-fin 30s
      timeout server-fin 30s
      option tcpka
      clitcpka-idle 60s
      srvtcpka-idle 60s
      default-server resolvers cluster init-addr libc,none

    frontend clients
      bind "${ANY_ADDRESS}:6379" v4v6
      maxconn 10000
      tcp-request inspect-delay 300ms
      tcp-request content accept if { lua.primary -m len 1: }
      tcp-request content reject if WAIT_END
      use_backend %[lua.route]

    frontend health
      bind "${ANY_ADDRESS}:8404" v4v6
      mode http
      timeout client 10s
      monitor-uri /live
      http-request use-service lua.ready if { path /ready }
      http-request use-service lua.clients if { path /clients }

    backend data-node-0
      retries 0
      timeout connect 1500
      tcp-response content lua.connected
      tcp-response content lua.remember_client
      server data-node-0 data-node-0-direct.redis.svc.cluster.local:6379

    backend data-node-1
      retries 0
      timeout connect 1500
      tcp-response content lua.connected
      tcp-response content lua.remember_client
      server data-node-1 data-node-1-direct.redis.svc.cluster.local:6379

    backend data-node-2
      retries 0
      timeout connect 1500
      tcp-response content lua.connected
      tcp-response content lua.remember_client
      server data-node-2 data-node-2-direct.redis.svc.cluster.local:6379

    listen poll-data-node-0
      bind unix@/run/redis-proxy/data-node-0
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-node-0 data-node-0-direct.redis.svc.cluster.local:6379

    listen poll-data-node-1
      bind unix@/run/redis-proxy/data-node-1
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-node-1 data-node-1-direct.redis.svc.cluster.local:6379

    listen poll-data-node-2
      bind unix@/run/redis-proxy/data-node-2
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-node-2 data-node-2-direct.redis.svc.cluster.local:6379

    listen poll-data-sentinel-0
      bind unix@/run/redis-proxy/data-sentinel-0
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-sentinel-0 data-sentinel-0-direct.redis.svc.cluster.local:26379

    listen poll-data-sentinel-1
      bind unix@/run/redis-proxy/data-sentinel-1
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-sentinel-1 data-sentinel-1-direct.redis.svc.cluster.local:26379

    listen poll-data-sentinel-2
      bind unix@/run/redis-proxy/data-sentinel-2
      retries 0
      option abortonclose
      tcp-response content lua.remember_client
      server data-sentinel-2 data-sentinel-2-direct.redis.svc.cluster.local:26379
  name-clients.lua: |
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
  proxy.sh: |
    #!/bin/sh
    # Runs the proxy of the primary Service. $PROXY_DIR holds its configuration, $SECRETS_DIR the TLS files, and $RUN_DIR is writable.
    set -eu
    umask 077
    # shellcheck source=components/RedisInfra.Topology/Scripts/Common/authorities.sh
    . "$PROXY_DIR/authorities.sh"
    [ ! -f "$SECRETS_DIR/ca.crt" ] || AUTHORITIES=$RUN_DIR/authorities.crt

    # tls_checksum: prints a checksum of the mounted CA and certificate.
    tls_checksum() { cat "$SECRETS_DIR"/*.crt | cksum; }

    # join_certificate: writes the client certificate and its key to one file, as HAProxy needs them. There is none unless the nodes ask for one.
    join_certificate() {
      [ ! -f "$SECRETS_DIR/tls.crt" ] || { cat "$SECRETS_DIR/tls.crt" && echo && cat "$SECRETS_DIR/tls.key"; } >"$RUN_DIR/certificate.pem"
    }

    # reload_when_renewed PID CHECKSUM: reloads HAProxy whenever the TLS files change. The previous worker keeps its clients. The runtime API would need
    # no reload, but HAProxy 3.0.11 crashes when both a CA file and a certificate are replaced through it repeatedly.
    reload_when_renewed() {
      local loaded mounted
      loaded=$2
      while sleep 10; do
        mounted=$(tls_checksum)
        [ "$mounted" != "$loaded" ] || continue
        echo "reloading HAProxy for the new TLS files [certificate-renewed]"
        if mark_authorities && join_certificate && kill -USR2 "$1"; then loaded=$mounted; fi
      done
    }

    # An IPv6 socket accepts both families, but a kernel without IPv6 has none.
    if [ -e /proc/net/if_inet6 ]; then export ANY_ADDRESS=::; else export ANY_ADDRESS=0.0.0.0; fi

    # For the gateway's metrics. HAProxy's own start time changes with each reload.
    STARTED_AT=$(date +%s)
    export STARTED_AT

    checksum=''
    [ ! -f "$SECRETS_DIR/ca.crt" ] || checksum=$(tls_checksum)
    mark_authorities
    join_certificate
    haproxy -W -db -f "$PROXY_DIR/haproxy.cfg" &
    haproxy=$!
    # The official image stops with SIGUSR1, on which HAProxy would wait for idle clients.
    trap 'kill "$haproxy"; exit 0' TERM INT USR1
    if [ -n "$checksum" ]; then reload_when_renewed "$haproxy" "$checksum" & fi
    wait "$haproxy"
--- # 03-configmap-redis-data-sentinel.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: ConfigMap
metadata:
  name: data-sentinel
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
data:
  node.env: |
    # Written by RedisInfra. Incomplete without its end line.
    NODE_NAME='data-sentinel-0'
    NODE_KIND='sentinel'
    FAILOVER='sentinel'
    HOST='data-sentinel-0.data-sentinels.redis.svc.cluster.local'
    PORT='26379'
    FIRST='data-node-0.data-nodes.redis.svc.cluster.local:6379'
    PEERS='data-node-0.data-nodes.redis.svc.cluster.local:6379 data-node-1.data-nodes.redis.svc.cluster.local:6379 data-node-2.data-nodes.redis.svc.cluster.local:6379'
    SENTINELS='data-sentinel-0.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-1.data-sentinels.redis.svc.cluster.local:26379 data-sentinel-2.data-sentinels.redis.svc.cluster.local:26379'
    MASTER_NAME='mymaster'
    QUORUM='2'
    HANDOVER_SECONDS='10'
    LEAST_REPLICAS='1'
    KEEPS='aof'
    AUTH='yes'
    FAST_FAILOVER='no'
    PRIMARY_SERVICE='data-primary.redis.svc.cluster.local:6379'
    # end
  sentinel.conf: |
    # Written by RedisInfra. Incomplete without its end line.
    bind * -::*
    port 26379
    protected-mode yes
    daemonize no
    proc-title-template "{title} {listen-addr} {server-mode} {config-file}"
    sentinel resolve-hostnames yes
    sentinel announce-hostnames yes
    sentinel announce-ip @HOST@
    sentinel announce-port 26379
    sentinel deny-scripts-reconfig yes
    sentinel down-after-milliseconds mymaster 5000
    sentinel failover-timeout mymaster 15000
    sentinel parallel-syncs mymaster 1
    # end
  users: |
    default &* +@connection -@dangerous +subscribe +psubscribe +unsubscribe +punsubscribe +role +info +command +sentinel|get-master-addr-by-name +sentinel|master +sentinel|masters +sentinel|replicas +sentinel|slaves +sentinel|sentinels +sentinel|ckquorum +sentinel|myid
    operator ~* &* +@all
    replication &__sentinel__:hello +ping +info +publish +subscribe +client|setname +sentinel|is-master-down-by-addr
    monitor +ping +info +client|setname +sentinel|masters +sentinel|sentinels +sentinel|slaves +sentinel|replicas +sentinel|ckquorum
--- # 05-networkpolicy-redis-data.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: data
  labels:
    app.kubernetes.io/component: policy
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
    - from:
        - podSelector:
            matchLabels:
              redisinfra.io/client: data
      ports:
        - port: redis
          protocol: TCP
        - port: sentinel
          protocol: TCP
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 9121
          protocol: TCP
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
  policyTypes:
    - Ingress
    - Egress
--- # 06-poddisruptionbudget-redis-data-data.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: data-data
  labels:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: data
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
--- # 06-poddisruptionbudget-redis-data-proxy.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: data-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
  unhealthyPodEvictionPolicy: AlwaysAllow
--- # 06-poddisruptionbudget-redis-data-sentinel.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: data-sentinel
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
--- # 07-service-redis-data-exporter.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-exporter
  labels:
    app.kubernetes.io/component: exporter
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: metrics
      port: 9121
      protocol: TCP
      targetPort: metrics
  selector:
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    redisinfra.io/exporter: "true"
--- # 07-service-redis-data-node-0-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-node-0-direct
  labels:
    app.kubernetes.io/component: node-0-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-node-0
--- # 07-service-redis-data-node-1-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-node-1-direct
  labels:
    app.kubernetes.io/component: node-1-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-node-1
--- # 07-service-redis-data-node-2-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-node-2-direct
  labels:
    app.kubernetes.io/component: node-2-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-node-2
--- # 07-service-redis-data-nodes.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-nodes
  labels:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  clusterIP: None
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
--- # 07-service-redis-data-primary.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-primary
  labels:
    app.kubernetes.io/component: primary
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
--- # 07-service-redis-data-replicas.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-replicas
  labels:
    app.kubernetes.io/component: replicas
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: redis
      port: 6379
      protocol: TCP
      targetPort: redis
  selector:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
--- # 07-service-redis-data-sentinel-0-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-sentinel-0-direct
  labels:
    app.kubernetes.io/component: sentinel-0-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: sentinel
      port: 26379
      protocol: TCP
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-sentinel-0
--- # 07-service-redis-data-sentinel-1-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-sentinel-1-direct
  labels:
    app.kubernetes.io/component: sentinel-1-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: sentinel
      port: 26379
      protocol: TCP
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-sentinel-1
--- # 07-service-redis-data-sentinel-2-direct.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-sentinel-2-direct
  labels:
    app.kubernetes.io/component: sentinel-2-direct
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: sentinel
      port: 26379
      protocol: TCP
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
    statefulset.kubernetes.io/pod-name: data-sentinel-2
--- # 07-service-redis-data-sentinel.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-sentinel
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  ports:
    - name: sentinel
      port: 26379
      protocol: TCP
      targetPort: sentinel
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
--- # 07-service-redis-data-sentinels.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: v1
kind: Service
metadata:
  name: data-sentinels
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  clusterIP: None
  ports:
    - name: sentinel
      port: 26379
      protocol: TCP
      targetPort: sentinel
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/name: redis
--- # 08-statefulset-redis-data-node.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: data-node
  labels:
    app.kubernetes.io/component: data
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  minReadySeconds: 5
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/component: data
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
  serviceName: data-nodes
  template:
    metadata:
      annotations:
        prometheus.io/port: "9121"
        prometheus.io/scrape: "true"
        redisinfra.io/restart: "58bbe19a661694f0"
      labels:
        app.kubernetes.io/component: data
        app.kubernetes.io/instance: data
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: data
        redisinfra.io/exporter: "true"
        redisinfra.io/member: "true"
        redisinfra.io/topology: sentinel
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: data
                    app.kubernetes.io/instance: data
                    app.kubernetes.io/name: redis
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - name: redis
          command:
            - sh
            - "/opt/redis-node/pod.sh"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_DOMAIN
              value: data-nodes.redis.svc.cluster.local
            - name: ANNOUNCE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: NODE_HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_HOME
              value: "/run/redis-node"
            - name: DATA_DIR
              value: "/data"
            - name: CONFIG
              value: "/etc/redis-node"
            - name: PASSWORDS
              value: "/etc/redis-node-passwords"
            - name: STOP_SECONDS
              value: "30"
            - name: TEND
              value: "yes"
            - name: DNS_SECONDS
              value: "45"
            - name: HOSTS_FILE
              value: "/etc/hosts"
            - name: LOCALDOMAIN
              value: "."
          image: "docker.io/library/redis:8.8.6"
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - "/opt/redis-node/node.sh"
                  - stop
                  - "--hook"
                  - "/proc/1/fd/2"
          livenessProbe:
            failureThreshold: 4
            periodSeconds: 45
            tcpSocket:
              port: redis
            timeoutSeconds: 20
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          readinessProbe:
            exec:
              command:
                - sh
                - "/opt/redis-node/node.sh"
                - ready
            failureThreshold: 2
            periodSeconds: 15
            timeoutSeconds: 60
          resources:
            limits:
              memory: "128Mi"
            requests:
              cpu: "100m"
              memory: "128Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - "/opt/redis-node/node.sh"
                - ready
            failureThreshold: 28800
            periodSeconds: 3
            timeoutSeconds: 60
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: scripts
              mountPath: "/opt/redis-node"
              readOnly: true
            - name: configuration
              mountPath: "/etc/redis-node"
              readOnly: true
            - name: home
              mountPath: "/run/redis-node"
              readOnly: false
            - name: home
              mountPath: "/etc/hosts"
              subPath: hosts
            - name: data
              mountPath: "/data"
              readOnly: false
            - name: passwords
              mountPath: "/etc/redis-node-passwords"
              readOnly: true
        - name: exporter
          args:
            - "-web.listen-address=:9121"
            - "-redis.addr=redis://localhost:6379"
            - "-config-command=-"
            - "-redis.user=monitor"
            - "-redis.password-file=/etc/redis-exporter/exporter.json"
          image: "docker.io/oliver006/redis_exporter:v1.101.1"
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: metrics
            periodSeconds: 20
            timeoutSeconds: 5
          ports:
            - name: metrics
              containerPort: 9121
              protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/-/reload"
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits:
              memory: "64Mi"
            requests:
              cpu: "20m"
              memory: "64Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 40
            httpGet:
              path: "/health"
              port: metrics
            periodSeconds: 3
            timeoutSeconds: 3
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: exporter
              mountPath: "/etc/redis-exporter"
              readOnly: true
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "1"
          - name: ndots
            value: "4"
      enableServiceLinks: false
      initContainers:
        - name: hosts
          command:
            - cp
            - "/etc/hosts"
            - "/run/redis-node/hosts"
          image: "docker.io/library/redis:8.8.6"
          imagePullPolicy: IfNotPresent
          resources:
            limits:
              memory: "128Mi"
            requests:
              cpu: "100m"
              memory: "128Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: home
              mountPath: "/run/redis-node"
              readOnly: false
      nodeSelector: {}
      restartPolicy: Always
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: data
      terminationGracePeriodSeconds: 100
      tolerations: []
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: data
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: data
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: scripts
          configMap:
            name: data-scripts
            defaultMode: 365
        - name: configuration
          configMap:
            name: data-data
        - name: home
          emptyDir:
            medium: Memory
            sizeLimit: "4Mi"
        - name: passwords
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: data-auth
                  items:
                    - key: redis-password
                      path: default
              - secret:
                  name: data-internal
                  items:
                    - key: operator
                      path: operator
              - secret:
                  name: data-internal
                  items:
                    - key: replication
                      path: replication
              - secret:
                  name: data-internal
                  items:
                    - key: monitor
                      path: monitor
              - secret:
                  name: data-internal
                  items:
                    - key: accepted
                      path: accepted
                  optional: true
        - name: exporter
          secret:
            defaultMode: 288
            items:
              - key: exporter.json
                path: exporter.json
            secretName: data-internal
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: "8Gi"
--- # 08-statefulset-redis-data-sentinel.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: data-sentinel
  labels:
    app.kubernetes.io/component: sentinel
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  minReadySeconds: 5
  podManagementPolicy: Parallel
  replicas: 3
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/component: sentinel
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
  serviceName: data-sentinels
  template:
    metadata:
      annotations:
        prometheus.io/port: "9121"
        prometheus.io/scrape: "true"
        redisinfra.io/restart: "02da559e280de37d"
      labels:
        app.kubernetes.io/component: sentinel
        app.kubernetes.io/instance: data
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: data
        redisinfra.io/exporter: "true"
        redisinfra.io/topology: sentinel
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: sentinel
                    app.kubernetes.io/instance: data
                    app.kubernetes.io/name: redis
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - name: sentinel
          command:
            - sh
            - "/opt/redis-node/pod.sh"
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_DOMAIN
              value: data-sentinels.redis.svc.cluster.local
            - name: ANNOUNCE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: NODE_HOST
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NODE_HOME
              value: "/run/redis-node"
            - name: DATA_DIR
              value: "/data"
            - name: CONFIG
              value: "/etc/redis-node"
            - name: PASSWORDS
              value: "/etc/redis-node-passwords"
            - name: STOP_SECONDS
              value: "30"
            - name: TEND
              value: "yes"
            - name: DNS_SECONDS
              value: "45"
            - name: HOSTS_FILE
              value: "/etc/hosts"
            - name: LOCALDOMAIN
              value: "."
          image: "docker.io/library/redis:8.8.6"
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - "/opt/redis-node/node.sh"
                  - stop
                  - "--hook"
                  - "/proc/1/fd/2"
          livenessProbe:
            failureThreshold: 4
            periodSeconds: 45
            tcpSocket:
              port: sentinel
            timeoutSeconds: 20
          ports:
            - name: sentinel
              containerPort: 26379
              protocol: TCP
          readinessProbe:
            exec:
              command:
                - sh
                - "/opt/redis-node/node.sh"
                - ready
            failureThreshold: 2
            periodSeconds: 15
            timeoutSeconds: 60
          resources:
            limits:
              memory: "64Mi"
            requests:
              cpu: "50m"
              memory: "64Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            exec:
              command:
                - sh
                - "/opt/redis-node/node.sh"
                - ready
            failureThreshold: 28800
            periodSeconds: 3
            timeoutSeconds: 60
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: scripts
              mountPath: "/opt/redis-node"
              readOnly: true
            - name: configuration
              mountPath: "/etc/redis-node"
              readOnly: true
            - name: home
              mountPath: "/run/redis-node"
              readOnly: false
            - name: home
              mountPath: "/etc/hosts"
              subPath: hosts
            - name: data
              mountPath: "/data"
              readOnly: false
            - name: passwords
              mountPath: "/etc/redis-node-passwords"
              readOnly: true
        - name: exporter
          args:
            - "-web.listen-address=:9121"
            - "-redis.addr=redis://localhost:26379"
            - "-config-command=-"
            - "-redis.user=monitor"
            - "-redis.password-file=/etc/redis-exporter/exporter.json"
          image: "docker.io/oliver006/redis_exporter:v1.101.1"
          imagePullPolicy: IfNotPresent
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/health"
              port: metrics
            periodSeconds: 20
            timeoutSeconds: 5
          ports:
            - name: metrics
              containerPort: 9121
              protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/-/reload"
              port: metrics
            periodSeconds: 10
            timeoutSeconds: 5
          resources:
            limits:
              memory: "64Mi"
            requests:
              cpu: "20m"
              memory: "64Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          startupProbe:
            failureThreshold: 40
            httpGet:
              path: "/health"
              port: metrics
            periodSeconds: 3
            timeoutSeconds: 3
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: exporter
              mountPath: "/etc/redis-exporter"
              readOnly: true
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "1"
          - name: ndots
            value: "4"
      enableServiceLinks: false
      initContainers:
        - name: hosts
          command:
            - cp
            - "/etc/hosts"
            - "/run/redis-node/hosts"
          image: "docker.io/library/redis:8.8.6"
          imagePullPolicy: IfNotPresent
          resources:
            limits:
              memory: "64Mi"
            requests:
              cpu: "50m"
              memory: "64Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: home
              mountPath: "/run/redis-node"
              readOnly: false
      nodeSelector: {}
      restartPolicy: Always
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: data
      terminationGracePeriodSeconds: 55
      tolerations: []
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: sentinel
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: sentinel
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: scripts
          configMap:
            name: data-scripts
            defaultMode: 365
        - name: configuration
          configMap:
            name: data-sentinel
        - name: home
          emptyDir:
            medium: Memory
            sizeLimit: "4Mi"
        - name: passwords
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: data-auth
                  items:
                    - key: redis-password
                      path: default
              - secret:
                  name: data-internal
                  items:
                    - key: operator
                      path: operator
              - secret:
                  name: data-internal
                  items:
                    - key: replication
                      path: replication
              - secret:
                  name: data-internal
                  items:
                    - key: monitor
                      path: monitor
              - secret:
                  name: data-internal
                  items:
                    - key: accepted
                      path: accepted
                  optional: true
        - name: exporter
          secret:
            defaultMode: 288
            items:
              - key: exporter.json
                path: exporter.json
            secretName: data-internal
  updateStrategy:
    rollingUpdate:
      partition: 0
    type: RollingUpdate
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: "1Gi"
--- # 09-deployment-redis-data-proxy.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: data-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  minReadySeconds: 2
  progressDeadlineSeconds: 1140
  replicas: 2
  revisionHistoryLimit: 5
  selector:
    matchLabels:
      app.kubernetes.io/component: proxy
      app.kubernetes.io/instance: data
      app.kubernetes.io/name: redis
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  template:
    metadata:
      annotations:
        redisinfra.io/restart: "36876d4ca8c54785"
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: data
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: data
        redisinfra.io/primary-proxy: "true"
        redisinfra.io/topology: sentinel
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - podAffinityTerm:
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/component: proxy
                    app.kubernetes.io/instance: data
                    app.kubernetes.io/name: redis
                topologyKey: kubernetes.io/hostname
              weight: 100
      automountServiceAccountToken: false
      containers:
        - name: proxy
          command:
            - sh
            - "/etc/redis-proxy/proxy.sh"
          env:
            - name: PROXY_DIR
              value: "/etc/redis-proxy"
            - name: RUN_DIR
              value: "/run/redis-proxy"
            - name: SECRETS_DIR
              value: "/etc/redis-node-passwords"
            - name: LOCALDOMAIN
              value: "."
          image: "docker.io/library/haproxy:3.0.35"
          imagePullPolicy: IfNotPresent
          lifecycle:
            preStop:
              exec:
                command:
                  - sleep
                  - "5"
          livenessProbe:
            failureThreshold: 3
            httpGet:
              path: "/live"
              port: health
            initialDelaySeconds: 15
            periodSeconds: 5
            terminationGracePeriodSeconds: 2
            timeoutSeconds: 5
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
            - name: health
              containerPort: 8404
              protocol: TCP
          readinessProbe:
            failureThreshold: 3
            httpGet:
              path: "/ready"
              port: health
            periodSeconds: 2
            timeoutSeconds: 5
          resources:
            limits:
              memory: "128Mi"
            requests:
              cpu: "100m"
              memory: "128Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: configuration
              mountPath: "/etc/redis-proxy"
              readOnly: true
            - name: run
              mountPath: "/run/redis-proxy"
              readOnly: false
            - name: passwords
              mountPath: "/etc/redis-node-passwords"
              readOnly: true
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "1"
          - name: ndots
            value: "4"
      enableServiceLinks: false
      nodeSelector: {}
      restartPolicy: Always
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: data
      tolerations: []
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: data
              app.kubernetes.io/name: redis
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      volumes:
        - name: configuration
          configMap:
            name: data-proxy
        - name: run
          emptyDir:
            medium: Memory
            sizeLimit: "4Mi"
        - name: passwords
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: data-internal
                  items:
                    - key: replication
                      path: replication
--- # 13-job-redis-data-form-HASH.yaml
# Rendered by redisinfra: change the stack, not this file.
apiVersion: batch/v1
kind: Job
metadata:
  name: data-form-HASH
  annotations:
    redisinfra.io/checksum: HASH
  labels:
    app.kubernetes.io/component: form
    app.kubernetes.io/instance: data
    app.kubernetes.io/managed-by: redisinfra
    app.kubernetes.io/name: redis
    app.kubernetes.io/part-of: data
    redisinfra.io/topology: sentinel
  namespace: redis
spec:
  activeDeadlineSeconds: 21600
  backoffLimit: 8
  template:
    metadata:
      annotations:
        redisinfra.io/revision: HASH
      labels:
        app.kubernetes.io/component: form
        app.kubernetes.io/instance: data
        app.kubernetes.io/managed-by: redisinfra
        app.kubernetes.io/name: redis
        app.kubernetes.io/part-of: data
        redisinfra.io/topology: sentinel
    spec:
      automountServiceAccountToken: false
      containers:
        - name: form
          command:
            - sh
            - "/opt/redis-node/push.sh"
          env:
            - name: NODE_HOME
              value: "/tmp"
            - name: CONF_DIR
              value: "/etc/redis-node"
            - name: SECRETS_DIR
              value: "/etc/redis-node-passwords"
            - name: LOCALDOMAIN
              value: "."
          image: "docker.io/library/redis:8.8.6"
          imagePullPolicy: IfNotPresent
          resources:
            limits:
              memory: "64Mi"
            requests:
              cpu: "50m"
              memory: "64Mi"
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: scripts
              mountPath: "/opt/redis-node"
              readOnly: true
            - name: configuration
              mountPath: "/etc/redis-node"
              readOnly: true
            - name: tmp
              mountPath: "/tmp"
              readOnly: false
            - name: passwords
              mountPath: "/etc/redis-node-passwords"
              readOnly: true
      dnsConfig:
        options:
          - name: timeout
            value: "1"
          - name: attempts
            value: "1"
          - name: ndots
            value: "4"
      enableServiceLinks: false
      nodeSelector: {}
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 999
        runAsNonRoot: true
        runAsUser: 999
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: data
      tolerations: []
      volumes:
        - name: scripts
          configMap:
            name: data-scripts
            defaultMode: 365
        - name: configuration
          configMap:
            name: data-form
        - name: tmp
          emptyDir:
            sizeLimit: "256Mi"
        - name: passwords
          projected:
            defaultMode: 288
            sources:
              - secret:
                  name: data-auth
                  items:
                    - key: redis-password
                      path: default
              - secret:
                  name: data-internal
                  items:
                    - key: operator
                      path: operator
              - secret:
                  name: data-internal
                  items:
                    - key: replication
                      path: replication
              - secret:
                  name: data-internal
                  items:
                    - key: monitor
                      path: monitor
              - secret:
                  name: data-internal
                  items:
                    - key: accepted
                      path: accepted
                  optional: true
