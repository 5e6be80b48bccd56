-- Runs inside HAProxy, beside the clients' connections. It answers the metrics and the loaded certificates, and logs what
-- HAProxy only counts. health.cjs and gateway.cjs do the same for Node.js.

local LOG_SECONDS = 10
local BUSY_SAMPLES = 10
local PERIODS_PER_SECOND = 10
local SATURATED = 0.9
local OWN_CERTIFICATE = "gateway.crt"
local MORE_MEMORY = "Raise platform.resources.proxy.memory"
local MORE_CPU = "Raise platform.resources.proxy.cpu or cpuLimit, or add pods"
local BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/"

local max_connections = tonumber(os.getenv("MAX_CONNECTIONS"))
local busy_ratio = 0

-- Returns the certificates of a mounted file, and never a key. HAProxy reads the same files at the same start or reload.
local function certificates_in(name)
  local file <close> = io.open(os.getenv("SECRETS_DIR") .. "/" .. name)
  if not file then return nil end
  local certificates = ""
  for certificate in file:read("a"):gmatch("%-+BEGIN CERTIFICATE%-+[^-]+%-+END CERTIFICATE%-+") do
    certificates = certificates .. certificate .. "\n"
  end
  return certificates
end

local function decode_base64(text)
  local bytes, bits, count = {}, 0, 0
  for digit in text:gmatch("[%w+/]") do
    bits, count = bits << 6 | BASE64:find(digit, 1, true) - 1, count + 6
    if count >= 8 then
      count = count - 8
      bytes[#bytes + 1] = string.char(bits >> count & 255)
    end
  end
  return table.concat(bytes)
end

-- A certificate's validity is two times in a row. They have two digits for the year until 2049, and then four.
-- The issuer's name comes right before the validity, and the subject's right after it.
local function parse_certificate(body)
  local der = decode_base64(body)
  local head, digits, at = der:match("^(.-)\48.\23\13%d+Z[\23\24].(%d+)Z()")
  if not digits then return nil end
  local length, start = der:byte(at + 1), at + 2
  if length > 128 then length, start = string.unpack(">I" .. length - 128, der, start) end
  local year, month, day, hour, min, sec = digits:match("^(%d+)(%d%d)(%d%d)(%d%d)(%d%d)(%d%d)$")
  local expiry = os.time({ year = #year == 2 and 2000 + year or year, month = month, day = day, hour = hour, min = min, sec = sec })
  return { head = head, subject = der:sub(at, start + length - 1), expiry = expiry }
end

-- Returns the earliest expiry in the chain of the first certificate. A server sends each issuer after what it signed.
local function expiry_of(certificates)
  local last, expiry
  for body in (certificates or ""):gmatch("BEGIN CERTIFICATE%-+([^-]+)") do
    local certificate = parse_certificate(body)
    if certificate and (not last or last.head:sub(-#certificate.subject) == certificate.subject) then
      last, expiry = certificate, math.min(expiry or certificate.expiry, certificate.expiry)
    end
  end
  return expiry
end

local loaded = {}
for _, name in ipairs({ "tls.crt", "ca.crt", OWN_CERTIFICATE }) do loaded["/tls/" .. name] = certificates_in(name) end
local own_expiry = expiry_of(loaded["/tls/" .. OWN_CERTIFICATE])

-- The frontend refuses strangers with a connection rule and surplus clients with a session rule, so it counts them apart.
local function read_counters()
  local clients = core.frontends.clients:get_stats()
  local counters = { connections = clients.scur, not_allowed = clients.dcon, full = clients.dses, failures = {} }
  for name, backend in pairs(core.backends) do counters.failures[name] = backend:get_stats().econ end
  return counters
end

local function metric(name, values)
  local text = ("# TYPE redisinfra_gateway_%s %s\n"):format(name, name:match("_total$") and "counter" or "gauge")
  for labels, value in pairs(values) do text = text .. ("redisinfra_gateway_%s%s %s\n"):format(name, labels, value) end
  return text
end

local function metrics()
  local counters, failures = read_counters(), 0
  for _, count in pairs(counters.failures) do failures = failures + count end
  local refusals = { ['{reason="full"}'] = counters.full, ['{reason="not-allowed"}'] = counters.not_allowed }
  return metric("connections", { [""] = counters.connections })
    .. metric("start_time_seconds", { [""] = os.getenv("STARTED_AT") })
    .. metric("max_connections", { [""] = max_connections })
    .. metric("refused_connections_total", refusals)
    .. metric("node_failures_total", { [""] = failures })
    .. metric("busy_ratio", { [""] = ("%.2f"):format(busy_ratio) })
    .. (own_expiry and metric("certificate_expiry_timestamp_seconds", { [""] = own_expiry }) or "")
end

core.register_service("health", "http", function(applet)
  local body = applet.path == "/metrics" and metrics() or loaded[applet.path]
  applet:set_status(body and 200 or 404)
  applet:add_header("content-type", "text/plain; version=0.0.4")
  applet:add_header("content-length", #(body or ""))
  applet:start_response()
  applet:send(body or "")
end)

local logged_at = {}

-- Logs each code at most once in a while, because clients retry.
local function log(message, code)
  local now = core.now().sec
  if now - (logged_at[code] or 0) < LOG_SECONDS then return end
  logged_at[code] = now
  io.stdout:write(message, " [", code, "]\n"):flush()
end

local function log_changes(before, now)
  if now.not_allowed > before.not_allowed then
    local address = tostring(core.get_var("proc.stranger")):gsub("^::ffff:", "")
    log(("refused %s, which is not in networking.allow"):format(address), "external-refused")
  end
  if now.full > before.full then
    log(("refused a client beyond %d connections. %s"):format(max_connections, MORE_MEMORY), "gateway-full")
  end
  for name, count in pairs(now.failures) do
    if count > before.failures[name] then log(name .. ": cannot connect", "gateway-node-unreachable") end
  end
  if busy_ratio >= SATURATED then
    log(("busy %.0f%% of the time. %s"):format(100 * busy_ratio, MORE_CPU), "gateway-saturated")
  end
end

-- Returns the scheduler's periods, and those in which the container used up its CPU limit. throttling.cjs says why.
local function read_throttling()
  local file <close> = io.open("/sys/fs/cgroup/cpu.stat") or io.open("/sys/fs/cgroup/cpu/cpu.stat")
  local text = file and file:read("a") or ""
  return { periods = text:match("nr_periods (%d+)") or 0, throttled = text:match("nr_throttled (%d+)") or 0 }
end

local throttling = read_throttling()

local function sample_busy_percent()
  local before = throttling
  throttling = read_throttling()
  local periods = math.max(throttling.periods - before.periods, PERIODS_PER_SECOND)
  return math.max(100 - core.get_info().Idle_pct, 100 * (throttling.throttled - before.throttled) / periods)
end

core.register_task(function()
  local before, samples = read_counters(), {}
  for second = 0, math.maxinteger do
    core.sleep(1)
    samples[second % BUSY_SAMPLES] = sample_busy_percent()
    local busy_percent = 0
    for _, sample in pairs(samples) do busy_percent = busy_percent + sample / BUSY_SAMPLES end
    busy_ratio = busy_percent / 100

    local now = read_counters()
    log_changes(before, now)
    before = now
  end
end)
