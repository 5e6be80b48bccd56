// Checks what the real servers' replies look like behind the gateway, in both protocols and beyond its buffer's size.
const assert = require("assert");
const Redis = require("ioredis");
const env = process.env;

const QUESTIONS = env.SENTINEL_ADDRS
  ? ["master", "replicas", "sentinels", "get-master-addr-by-name"].map(word => ["sentinel", word, env.SENTINEL_MASTER_NAME])
  : ["slots", "shards", "nodes"].map(word => ["cluster", word]);

async function checkTopology(protocol) {
  const [host, port] = (env.SENTINEL_ADDRS ?? env.REDIS_ADDRS).split(",")[0].split(":");
  const login = { username: env.REDIS_USERNAME, password: env.REDIS_PASSWORD, tls: { ca: env.REDIS_CA } };
  const node = new Redis({ host, port, protocol, ...login, enableReadyCheck: false, retryStrategy: null });
  const questions = Array(100).fill(QUESTIONS).flat();
  for (const reply of await Promise.all(questions.map(question => node.call(...question)))) {
    assert.match(JSON.stringify(reply), /example\.test/);
    assert.doesNotMatch(JSON.stringify(reply), /cluster\.local|198\.18\.|[:,"]2?6379[,"@\]]/);
  }
}

async function checkValues() {
  const redis = require("redis-connection.cjs").connect();
  const lookalike = `-MOVED 1 ${process.argv[2]}\r\n`;
  for (const value of [Buffer.from(lookalike.repeat(1000)), require("crypto").randomBytes(3_000_000)]) {
    await redis.set("shop:value", value);
    assert.ok(value.equals(await redis.getBuffer("shop:value")), "a value has changed");
  }
}

Promise.all([checkTopology(2), checkTopology(3), checkValues()]).then(() => process.exit());
