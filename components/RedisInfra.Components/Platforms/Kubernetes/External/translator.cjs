// Replaces the nodes' in-cluster addresses in one reply with their external ones.
"use strict";
const { decode, encode } = require("./resp.cjs");

/** @typedef {import("./resp.cjs").Value} Value */
/** @typedef {{ host: string, port: number }} Address */

// The fields that can name a node, each with the fields that then hold that node's host and port.
const RECORDS = [
  { name: "hostname", hosts: ["hostname", "endpoint", "ip"], ports: ["port", "tls-port"] },
  { name: "ip", hosts: ["ip"], ports: ["port"] },
  { name: "master-host", hosts: ["master-host"], ports: ["master-port"] },
];

/**
 * @param {Value[]} list Alternating names and values.
 * @param {string[]} names
 */
function fieldsOf(list, names) {
  return list.filter((_, index) => index % 2 === 1 && names.includes(list[index - 1].text));
}

class Translator {
  #addresses;

  /** @param {Map<string, Address>} addresses The external addresses, by in-cluster host name. */
  constructor(addresses) {
    this.#addresses = addresses;
  }

  /** @param {string} reply */
  translate(reply) {
    const value = decode(reply);
    this.#translateValue(value);
    return encode(value);
  }

  /** @param {Value} value */
  #translateValue(value) {
    value.text = this.#translateText(value.text);
    if (value.elements.length > 1) this.#translateList(value.elements);
    for (const element of value.elements) this.#translateValue(element);
  }

  /** @param {string} text */
  #translateText(text) {
    // CLUSTER NODES has IP:PORT@BUS,HOST. Some clients read only the IP address, so the name replaces that too.
    const named = text.replace(/ [\da-f.:]+@(\d+),([\w.-]+)/g, (whole, bus, host) => {
      const node = this.#addresses.get(host);
      return node ? ` ${node.host}:${node.port}@${bus},${node.host}` : whole;
    });
    // Redirections and INFO have HOST:PORT, and a sentinel's events have HOST PORT.
    return named.replace(/(?<![\w.-])([\w.-]+)([: ])\d+/g, (whole, host, separator) => {
      const node = this.#addresses.get(host);
      return node ? `${node.host}${separator}${node.port}` : whole;
    });
  }

  /** @param {Value[]} list */
  #translateList(list) {
    // CLUSTER SLOTS and GET-MASTER-ADDR-BY-NAME have a host and a port. The former adds an ID and further addresses.
    const [host, port, , further] = list;
    this.#replace(host, [host, ...fieldsOf(further?.elements ?? [], ["ip"])], [port]);
    for (const { name, hosts, ports } of RECORDS) {
      for (const field of fieldsOf(list, [name])) this.#replace(field, fieldsOf(list, hosts), fieldsOf(list, ports));
    }
  }

  /**
   * @param {Value} name
   * @param {Value[]} hosts
   * @param {Value[]} ports
   */
  #replace(name, hosts, ports) {
    const node = this.#addresses.get(name.text);
    if (!node) return;
    for (const host of hosts) host.text = node.host;
    for (const port of ports) port.text = String(node.port);
  }
}

module.exports = { Translator };
