// usage: node gateway.cjs SETTINGS_FILE
// Listens on a port for each node, and relays the connections of allowed clients. GatewayConfiguration.cs writes the file.
"use strict";
const dns = require("node:dns/promises");
const { once } = require("node:events");
const http = require("node:http");
const net = require("node:net");
const { Conversation } = require("./conversation.cjs");
const { Encryption } = require("./encryption.cjs");
const { Translator } = require("./translator.cjs");

const CONNECT_MS = 2_000;
const HALF_CLOSED_MS = 30_000;
const REFRESH_MS = 10_000;
const SOCKET_OPTIONS = { noDelay: true, keepAlive: true, keepAliveInitialDelay: 60_000 };

/** @typedef {import("./translator.cjs").Address} Address */
/** @typedef {{ inside: Address, outside: Address, service: string, isSentinel: boolean }} Route */
/**
 * @type {{ routes: Route[], isCluster: boolean, allow: string[], maxConnections: number, healthPort: number,
 *   tls: import("./encryption.cjs").TlsSettings | null }}
 */
const settings = JSON.parse(require("node:fs").readFileSync(process.argv[2], "utf8"));
const translator = new Translator(new Map(settings.routes.map(route => [route.inside.host, route.outside])));
const encryption = settings.tls && new Encryption(settings.tls);
const allowed = new net.BlockList();
/** @type {Map<string, { address: string, askedAt: number }>} */
const resolved = new Map();
/** @type {Set<string>} */
const recentCodes = new Set();
/** @type {Set<net.Socket>} The clients that have closed their side while their node has not, oldest first. */
const leaving = new Set();
let connections = 0;

/**
 * Logs each code at most once between two refreshes, because clients retry.
 * @param {string} message
 * @param {string} code
 */
function log(message, code) {
  if (!recentCodes.has(code)) console.log(`${message} [${code}]`);
  recentCodes.add(code);
}

/** @param {string} address */
function familyOf(address) {
  return net.isIPv6(address) ? "ipv6" : "ipv4";
}

/** @param {string} service */
async function lookUp(service) {
  const { address } = await dns.lookup(service);
  resolved.set(service, { address, askedAt: performance.now() });
  return address;
}

/**
 * A Service keeps its address, so a client need not wait for DNS, and the last answer serves during an outage.
 * @param {string} service
 */
async function addressOf(service) {
  const known = resolved.get(service);
  if (!known) return lookUp(service);
  if (performance.now() - known.askedAt > REFRESH_MS) {
    known.askedAt = performance.now();
    lookUp(service).catch(error => log(`${error}`, "gateway-node-unreachable"));
  }
  return known.address;
}

/** @param {Route} route */
async function connectToNode(route) {
  const host = await addressOf(route.service);
  const socket = net.connect({ ...SOCKET_OPTIONS, host, port: route.inside.port, timeout: CONNECT_MS });
  socket.once("timeout", () => socket.destroy(new Error("no answer")));
  await once(socket, "connect");
  socket.setTimeout(0);
  return encryption?.connect(socket, route.inside.host) ?? socket;
}

/**
 * Copies one direction, no faster than the receiver reads.
 * @param {net.Socket} sender
 * @param {net.Socket} receiver
 * @param {(chunk: Buffer) => Buffer} pass
 */
function relay(sender, receiver, pass) {
  receiver.on("drain", () => sender.resume());
  sender.on("data", chunk => {
    try {
      if (receiver.writable && !receiver.write(pass(chunk))) sender.pause();
    } catch (error) {
      sender.destroy(new Error(`cannot translate a message: ${error}`));
    }
  });
  sender.on("end", () => receiver.end().setTimeout(HALF_CLOSED_MS, () => receiver.destroy()));
  sender.on("close", hadError => (hadError ? receiver.destroy() : receiver.destroySoon()));
}

/**
 * @param {Route} route
 * @param {net.Socket} client
 */
async function serve(route, client) {
  /** @param {unknown} error */
  function fail(error) {
    log(`${route.inside.host}: ${error}`, "gateway-node-unreachable");
    client.destroy();
  }

  // A client may stop sending, and still wait for its replies.
  client.allowHalfOpen = true;
  client.on("error", () => client.destroy());
  const node = await connectToNode(route).catch(fail);
  if (!node) return;
  node.on("error", fail);
  if (!client.readable) {
    client.destroy();
    node.destroy();
    return;
  }

  client.once("end", () => leaving.add(client));
  client.once("close", () => leaving.delete(client));
  const namesNodes = route.isSentinel || settings.isCluster;
  const conversation = namesNodes ? new Conversation(translator, route.isSentinel) : null;
  relay(client, node, chunk => conversation?.passRequests(chunk) ?? chunk);
  relay(node, client, chunk => conversation?.passReplies(chunk) ?? chunk);
}

/** Returns whether there was one. Clients that retry a frozen node must not lock out those of the others. */
function dropOldestLeaving() {
  const [oldest] = leaving;
  oldest?.destroy(new Error("the gateway is full"));
  return leaving.delete(oldest);
}

/**
 * Returns whether the client may stay, and then counts it. Nothing has been read from it yet.
 * @param {net.Socket} client
 */
function admit(client) {
  const address = client.remoteAddress?.replace(/^::ffff:/, "");
  if (address === undefined) return false; // it has left already
  if (!allowed.check(address, familyOf(address))) {
    log(`refused ${address}, which is not in networking.allow`, "external-refused");
    return false;
  }
  if (connections >= settings.maxConnections && !dropOldestLeaving()) {
    log(`refused a client beyond ${connections} connections. Raise platform.resources.proxy.memory`, "gateway-full");
    return false;
  }
  connections++;
  client.once("close", () => connections--);
  return true;
}

/** @param {Route} route */
async function listen(route) {
  const secured = encryption?.createServer(client => serve(route, client));
  const server = net.createServer(SOCKET_OPTIONS, client => {
    if (!admit(client)) client.destroy();
    else if (secured) secured.emit("connection", client);
    else serve(route, client);
  });
  await once(server.listen(route.outside.port), "listening");
  server.on("error", error => log(`cannot accept a client: ${error}`, "gateway-full"));
  // A replica may get its first client during a DNS outage.
  lookUp(route.service).catch(error => log(`${error}`, "gateway-node-unreachable"));
}

function refresh() {
  recentCodes.clear();
  try {
    if (encryption?.reload()) log("loaded the new TLS files", "certificate-renewed");
  } catch (error) {
    log(`cannot load the new TLS files, so the old ones stay: ${error}`, "external-certificate");
  }
}

async function main() {
  // Process 1 of a container has no default handler.
  process.on("SIGTERM", () => process.exit());
  for (const network of settings.allow) {
    const [address, prefix] = network.split("/");
    allowed.addSubnet(address, Number(prefix), familyOf(address));
  }
  await Promise.all(settings.routes.map(listen));
  setInterval(refresh, REFRESH_MS);
  http.createServer((_, response) => response.end()).listen(settings.healthPort);
  console.log(`listening on ${settings.routes.length} ports`);
}

main();
