// usage: node timed.cjs ioredis|node-redis
// An application with TLS and a user. It prints "writes COUNT", and "outage MILLISECONDS" once, after its first long pause.
const { SENTINEL_ADDRS, SENTINEL_MASTER_NAME: name, REDIS_USER: username, REDIS_PASSWORD: password, REDIS_CA: ca } = process.env;
const sentinels = SENTINEL_ADDRS.split(",").map(address => address.split(":")).map(([host, port]) => ({ host, port: Number(port) }));
const logError = error => console.error(error.message);

function ioredis() {
  const Redis = require("ioredis");
  const connect = options => new Redis({
    sentinels, name, username, password, sentinelUsername: username, sentinelPassword: password, failoverDetector: true,
    tls: { ca }, sentinelTLS: { ca }, enableTLSForSentinelMode: true, connectTimeout: 1000, ...options,
  }).on("error", logError);
  connect({ connectionName: "listener" }).subscribe("app:news");
  return connect({ socketTimeout: 3000 });
}

function nodeRedis() {
  const options = { username, password, socket: { tls: true, ca, connectTimeout: 1000 } };
  return require("redis")
    .createSentinel({ name, sentinelRootNodes: sentinels, nodeClientOptions: options, sentinelClientOptions: options })
    .on("error", logError)
    .connect();
}

async function main(library) {
  const client = await (library === "ioredis" ? ioredis() : nodeRedis());
  let [writes, last, hasReported] = [0, undefined, false];
  function written() {
    const now = performance.now();
    if (now - last > 3000 && !hasReported) {
      hasReported = true;
      console.log("outage", Math.round(now - last));
    }
    last = now;
    console.log("writes", ++writes);
  }
  setInterval(() => client.incr(`app:${library}`).then(written, logError), 100);
}

main(process.argv[2]);
