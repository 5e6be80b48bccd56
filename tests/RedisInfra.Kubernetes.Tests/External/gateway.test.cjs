// The gateway in front of a real server. GatewayScriptTests provides the certificates, and a network of its own.
const assert = require("node:assert/strict");
const { spawn } = require("node:child_process");
const { once } = require("node:events");
const fs = require("node:fs");
const net = require("node:net");
const { buffer } = require("node:stream/consumers");
const { after, before, test } = require("node:test");
const { setTimeout: pause } = require("node:timers/promises");
const tls = require("node:tls");

const identity = name => ({ cert: fs.readFileSync(`${name}.crt`), key: fs.readFileSync(`${name}.key`) });
const children = [];

async function until(condition) {
  while (!(await condition())) await pause(50);
}

async function start(program, words, readyText) {
  const child = spawn(program, words, { stdio: ["ignore", "pipe", "inherit"] });
  children.push(child);
  let output = "";
  child.stdout.on("data", chunk => (output += chunk));
  await until(() => output.includes(readyText));
}

/** Starts a gateway, and returns a function that connects to it. */
async function startGateway({ isPlain, node = "a-0.nodes.test", tls: tlsSettings, ...settings } = {}) {
  const outside = { host: "a-0.example.test", port: 30000 + 2 * children.length };
  fs.writeFileSync("settings.json", JSON.stringify({
    routes: [{ inside: { host: node, port: isPlain ? 6379 : 6380 }, outside, service: "127.0.0.1" }],
    isCluster: true,
    allow: ["127.0.0.1/32"],
    maxConnections: 100,
    healthPort: outside.port + 1,
    tls: isPlain ? null : { directory: ".", minVersion: "TLSv1.2", clientCertificates: "none", ...tlsSettings },
    ...settings,
  }));
  await start(process.execPath, [require.resolve("gateway.cjs"), "settings.json"], "listening");
  const target = { host: "127.0.0.1", port: outside.port, servername: outside.host, ca: fs.readFileSync("ca.crt") };
  return options => (isPlain ? net : tls).connect({ ...target, ...options });
}

/** Sends the requests, and returns all replies, or nothing if the connection fails. */
function ask(socket, requests) {
  socket.write(`${requests}\r\nQUIT\r\n`, "latin1");
  return buffer(socket).then(bytes => bytes.toString("latin1").slice(0, -"+OK\r\n".length), () => "");
}

const askDirectly = requests => ask(net.connect(6379, "127.0.0.1"), requests);
const isServed = async socket => (await ask(socket, "PING")) === "+PONG\r\n";
const untilInfo = text => until(async () => (await askDirectly("INFO\r\nCLUSTER INFO")).includes(`${text}\r`));

before(async () => {
  const options = "--tls-port 6380 --tls-cert-file tls.crt --tls-key-file tls.key --tls-ca-cert-file ca.crt "
    + "--cluster-enabled yes --cluster-announce-hostname a-0.nodes.test --cluster-preferred-endpoint-type hostname";
  await start("redis-server", options.split(" "), "Ready to accept");
  await askDirectly("CLUSTER ADDSLOTSRANGE 0 16383");
  await untilInfo("cluster_state:ok");
});
after(() => children.forEach(child => child.kill("SIGKILL")));

for (const isPlain of [false, true]) {
  test(`a client that reads late gets every byte (plain: ${isPlain})`, async () => {
    const connect = await startGateway({ isPlain });
    const slots = await ask(connect(), "CLUSTER SLOTS");
    const value = `$3000000\r\n${require("node:crypto").randomBytes(3_000_000).toString("latin1")}\r\n`;
    const round = `*3\r\n$3\r\nSET\r\n$1\r\nk\r\n${value}GET k\r\n${"CLUSTER SLOTS\r\n".repeat(500)}`;
    const client = connect();
    await new Promise(sent => client.write(round.repeat(6), "latin1", sent));

    assert.match(slots, /a-0\.example\.test\r\n:300/);
    assert.ok((await ask(client, "")) === `+OK\r\n${value}${slots.repeat(500)}`.repeat(6));
  });

  test(`the end of a connection reaches the other side, and frees its place (plain: ${isPlain})`, async () => {
    for (const end of [client => client.destroy(), () => askDirectly("CLIENT KILL TYPE normal")]) {
      // A new gateway each time, because the last one may still count the client that it has just served.
      const connect = await startGateway({ isPlain, maxConnections: 1 });
      const client = connect().on("error", () => client.destroy()).resume();
      client.write("BLPOP jobs 0\r\n");
      await untilInfo("blocked_clients:1");
      assert.equal(await isServed(connect()), false);
      await end(client);
      await untilInfo("blocked_clients:0");
      await until(() => client.destroyed && isServed(connect()));
      await untilInfo("connected_clients:1");
    }
  });

  test(`a client that has given up on a frozen node makes room for another (plain: ${isPlain})`, async () => {
    const connect = await startGateway({ isPlain, maxConnections: 1 });
    const [server] = children;
    const impatient = connect().on("error", () => impatient.destroy());
    impatient.write("PING\r\n");
    await once(impatient, "data");
    server.kill("SIGSTOP");
    impatient.end("PING\r\n");

    let newcomer;
    await until(() => {
      if (impatient.destroyed) return true;
      if (!newcomer || newcomer.destroyed) newcomer = connect().on("error", () => {});
      return false;
    });
    server.kill("SIGCONT");
    assert.equal(await isServed(newcomer), true);
  });
}

test("a request that is followed by the end of its stream is answered", async () => {
  const connect = await startGateway({ isPlain: true });
  assert.equal(String(await buffer(connect().end("PING\r\n"))), "+PONG\r\n");
});

test("only the allowed networks and TLS versions get through", async () => {
  const connect = await startGateway({ tls: { minVersion: "TLSv1.3" } });
  const clients = [{}, { localAddress: "127.0.0.2" }, { maxVersion: "TLSv1.2" }].map(connect);
  assert.deepEqual(await Promise.all(clients.map(isServed)), [true, false, false]);
});

for (const clientCertificates of ["optional", "required"]) {
  test(`client certificates are checked (${clientCertificates})`, async () => {
    const connect = await startGateway({ tls: { clientCertificates } });
    const clients = [identity("tls"), identity("stranger"), {}].map(connect);
    assert.deepEqual(await Promise.all(clients.map(isServed)), [true, false, clientCertificates === "optional"]);
  });
}

test("a node with a certificate for another name gets no request", async () => {
  const connect = await startGateway({ node: "other.test" });
  assert.equal(await ask(connect(), "SET leaked 1"), "");
  assert.equal(await askDirectly("EXISTS leaked"), ":0\r\n");
});

test("a renewed certificate is loaded, and connections stay", async () => {
  const connect = await startGateway();
  const earlier = connect();
  await once(earlier, "secureConnect");
  for (const suffix of ["crt", "key"]) fs.copyFileSync(`renewed.${suffix}`, `tls.${suffix}`);

  await until(() => isServed(connect({ servername: "renewed.test" })));
  assert.equal(await isServed(earlier), true);
});
