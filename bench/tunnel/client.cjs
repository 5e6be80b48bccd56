// The independent client of bench/tunnel.sh. It runs in a pod, and shares no code with the drills.
// usage: node --eval "$(cat client.cjs)" fill|write
const fs = require('node:fs');
const { setTimeout: pause } = require('node:timers/promises');
const Redis = require('ioredis');

const STOP_FILE = '/tmp/stop';
const isCluster = process.env.DEPLOYMENT === 'events';
const tags = isCluster ? ['{b}', '{c}', '{a}'] : ['{b}']; // one for each shard

// The values compress, because the test cluster's volumes count as memory.
const FILL = `
  local info = redis.call('INFO', 'memory')
  if info:match('used_memory:(%d+)') / info:match('maxmemory:(%d+)') > 0.95 then return 'full' end
  for i = 1, 2000 do redis.call('SETRANGE', KEYS[1] .. i, 900, 'x') end`;

function connect() {
  const password = process.env.REDISCLI_AUTH;
  const tls = { ca: fs.readFileSync('/tls/ca.crt') };
  const retry = () => 100;
  const options = { password, tls, connectTimeout: 2000, maxLoadingRetryTime: 100 };
  if (isCluster) {
    const dnsLookup = (name, done) => done(null, name); // the certificates name hosts
    const seeds = [{ host: 'events-seed.redis.svc.cluster.local', port: 6379 }];
    return new Redis.Cluster(seeds, { redisOptions: options, dnsLookup, clusterRetryStrategy: retry });
  }
  return new Redis({
    ...options,
    name: 'mymaster',
    sentinels: [{ host: 'sessions-sentinel.redis.svc.cluster.local', port: 26379 }],
    sentinelPassword: password,
    sentinelTLS: tls,
    enableTLSForSentinelMode: true,
    retryStrategy: retry,
    sentinelRetryStrategy: retry,
    reconnectOnError: error => error.message.startsWith('READONLY'),
  });
}

async function fill(redis, tag) {
  let batch = 0;
  while ((await redis.eval(FILL, 1, `${tag}:${batch}:`)) !== 'full') batch++;
}

// Prints the time of each acknowledged write, until the first after the stop file appears.
async function write(redis, tag) {
  for (;;) {
    if (await redis.incr(`${tag}:counter`).catch(() => false)) {
      console.log(tag, Date.now() / 1000);
      if (fs.existsSync(STOP_FILE)) return;
    }
    await pause(20);
  }
}

fs.rmSync(STOP_FILE, { force: true });
const client = connect().on('error', () => {}); // errors show as a gap
const work = process.argv[1] === 'fill' ? fill : write;
Promise.all(tags.map(tag => work(client, tag))).then(() => client.disconnect());
