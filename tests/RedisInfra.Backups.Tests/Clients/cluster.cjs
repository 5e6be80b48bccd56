// Uses a cluster as a cluster-aware application does, and prints a number after each round.
const { Cluster } = require('ioredis');

const { hostname, port, password } = new URL(process.env.REDIS_URL);
const cluster = new Cluster([{ host: hostname, port }], { redisOptions: { password } });
let number = 0;
setInterval(async () => {
  const tag = `{${++number}}`;
  await cluster.multi().mset(`${tag}a`, 1, `${tag}b`, 2).del(`${tag}a`, `${tag}b`).exec();
  console.log('rounds', number);
}, 100);
