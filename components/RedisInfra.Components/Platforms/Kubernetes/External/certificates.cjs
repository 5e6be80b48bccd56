// Reads the mounted TLS files, and makes the workers' TLS options from them.
"use strict";
const { X509Certificate, randomBytes } = require("node:crypto");
const fs = require("node:fs");
const tls = require("node:tls");

const OWN_CERTIFICATE = "gateway.crt";
const TICKET_KEY_BYTES = 48;
const CERTIFICATE = /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g;
// What `openssl x509 -addtrust serverAuth -addtrust clientAuth` appends to a certificate.
const TRUST = Buffer.from("MBYwFAYIKwYBBQUHAwEGCCsGAQUFBwMC", "base64");

/** @typedef {import("./settings.cjs").TlsSettings} TlsSettings */
/** @typedef {{ forClients: tls.SecureContextOptions, forNodes: tls.SecureContextOptions }} TlsOptions */

/**
 * Node.js takes the ciphers of TLS 1.2 and 1.3 in one list, and turns a version off if the list has none for it.
 * @param {TlsSettings} settings
 */
function cipherListOf({ ciphers, cipherSuites }) {
  const defaults = tls.DEFAULT_CIPHERS.split(":");
  const suites = cipherSuites ?? defaults.filter(name => name.startsWith("TLS_")).join(":");
  return `${suites}:${ciphers ?? defaults.filter(name => !name.startsWith("TLS_")).join(":")}`;
}

/**
 * Lets a chain end at an intermediate CA, as authorities.sh does. A TLS server ignores the option allowPartialTrustChain.
 * @param {string} authority
 */
function markAsTrusted(authority) {
  const marked = Buffer.concat([new X509Certificate(authority).raw, TRUST]);
  const lines = marked.toString("base64").replace(/.{1,64}/g, "$&\n");
  return `-----BEGIN TRUSTED CERTIFICATE-----\n${lines}-----END TRUSTED CERTIFICATE-----\n`;
}

/**
 * Throws if the files are damaged, or a key belongs to another certificate.
 * @param {TlsSettings} settings
 * @param {Map<string, string>} files
 * @returns {TlsOptions}
 */
function optionsOf(settings, files) {
  const authorities = files.get("ca.crt")?.match(CERTIFICATE);
  if (!authorities) throw new Error("ca.crt holds no certificate");
  const rules = { ca: authorities.map(markAsTrusted), minVersion: settings.minVersion, ciphers: cipherListOf(settings) };
  const forNodes = { ...rules, cert: files.get("tls.crt"), key: files.get("tls.key") };
  const own = { ...rules, cert: files.get(OWN_CERTIFICATE), key: files.get(`${OWN_CERTIFICATE}.key`) };
  // All workers share the ticket keys, so that a client can resume its session with any of them.
  const forClients = { ...(own.cert === undefined ? forNodes : own), ticketKeys: randomBytes(TICKET_KEY_BYTES) };
  for (const options of [forClients, forNodes]) tls.createSecureContext(options);
  return { forClients, forNodes };
}

/**
 * @param {X509Certificate} certificate
 * @param {X509Certificate[]} issuers
 * @returns {number} the earliest end in the certificate's longest-lived chain
 */
function endOf(certificate, issuers) {
  const ends = issuers.filter(ca => certificate.checkIssued(ca)).map(ca => endOf(ca, issuers.filter(other => other !== ca)));
  return Math.min(Date.parse(certificate.validTo), ends.length > 0 ? Math.max(...ends) : Infinity);
}

class Certificates {
  #settings;
  #files;

  /** @param {TlsSettings} settings */
  constructor(settings) {
    this.#settings = settings;
    this.#files = this.#read();
    this.options = optionsOf(settings, this.#files);
  }

  /** When the gateway's own certificate, or a CA in its chain, expires first, in seconds since 1970. */
  get ownExpiry() {
    const own = this.#files.get(OWN_CERTIFICATE);
    const [first, ...others] = own?.match(CERTIFICATE)?.map(pem => new X509Certificate(pem)) ?? [];
    return first && endOf(first, others) / 1000;
  }

  /** Returns whether the files had changed. The old ones stay if this throws. */
  reload() {
    const files = this.#read();
    if ([...files].every(([name, text]) => text === this.#files.get(name))) return false;
    this.options = optionsOf(this.#settings, files);
    this.#files = files;
    return true;
  }

  /**
   * Returns the certificates of a loaded file, and never a key.
   * @param {string} name
   */
  certificatesIn(name) {
    return this.#files.get(name)?.match(CERTIFICATE)?.map(certificate => `${certificate}\n`).join("");
  }

  #read() {
    const { directory, files } = this.#settings;
    return new Map(files.map(name => [name, fs.readFileSync(`${directory}/${name}`, "utf8")]));
  }
}

module.exports = { Certificates };
