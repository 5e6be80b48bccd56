// The gateway's TLS towards clients and nodes, with the rules and the certificate of the nodes themselves.
"use strict";
const fs = require("node:fs");
const tls = require("node:tls");

const HANDSHAKE_MS = 10_000;

/**
 * @typedef {object} TlsSettings
 * @property {string} directory
 * @property {tls.SecureVersion} minVersion
 * @property {"none" | "optional" | "required"} clientCertificates
 * @property {string | null} ciphers
 * @property {string | null} cipherSuites
 */

/**
 * Node.js takes the ciphers of TLS 1.2 and 1.3 in one list, and turns a version off if the list has none for it.
 * @param {TlsSettings} settings
 */
function cipherListOf({ ciphers, cipherSuites }) {
  const defaults = tls.DEFAULT_CIPHERS.split(":");
  const suites = cipherSuites ?? defaults.filter(name => name.startsWith("TLS_")).join(":");
  return `${suites}:${ciphers ?? defaults.filter(name => !name.startsWith("TLS_")).join(":")}`;
}

class Encryption {
  #settings;
  #options;
  #context;
  /** @type {tls.Server[]} */
  #servers = [];

  /** @param {TlsSettings} settings */
  constructor(settings) {
    this.#settings = settings;
    this.#options = this.#readOptions();
    this.#context = tls.createSecureContext(this.#options);
  }

  /** Returns whether the files had changed. Open connections stay, and so does the old certificate if this throws. */
  reload() {
    const options = this.#readOptions();
    if (JSON.stringify(options) === JSON.stringify(this.#options)) return false;
    this.#context = tls.createSecureContext(options);
    this.#options = options;
    for (const server of this.#servers) server.setSecureContext(options);
    return true;
  }

  /**
   * Returns a server that does not listen. The caller emits its connections.
   * @param {(client: tls.TLSSocket) => void} serve
   */
  createServer(serve) {
    const server = tls.createServer({
      ...this.#options,
      handshakeTimeout: HANDSHAKE_MS,
      requestCert: this.#settings.clientCertificates !== "none",
      rejectUnauthorized: this.#settings.clientCertificates === "required",
    });
    server.on("tlsClientError", (_, client) => client.destroy());
    server.on("secureConnection", client => {
      const hasInvalidCertificate = !client.authorized && client.getPeerX509Certificate() !== undefined;
      if (hasInvalidCertificate) client.destroy();
      else serve(client);
    });
    this.#servers.push(server);
    return server;
  }

  /**
   * @param {import("node:net").Socket} socket
   * @param {string} servername The name that the node's certificate must have.
   */
  connect(socket, servername) {
    return tls.connect({ socket, servername, secureContext: this.#context });
  }

  #readOptions() {
    const { directory, minVersion } = this.#settings;
    const [cert, key, ca] = ["tls.crt", "tls.key", "ca.crt"].map(name => fs.readFileSync(`${directory}/${name}`, "utf8"));
    return { cert, key, ca, minVersion, ciphers: cipherListOf(this.#settings) };
  }
}

module.exports = { Encryption };
