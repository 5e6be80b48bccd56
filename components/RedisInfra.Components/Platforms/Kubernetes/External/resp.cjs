// Finds the messages in a RESP stream, and decodes and encodes single replies.
"use strict";

const LF = 10;
const MAX_HEADER_BYTES = 32;
const STRINGS = new Set(["$", "=", "!"]);
const ELEMENTS_PER_COUNT = new Map([["*", 1], ["~", 1], [">", 1], ["%", 2], ["|", 2]]);

/** @typedef {{ kind: string, text: string, isString: boolean, elements: Value[] }} Value */

/**
 * Returns how many bytes or elements follow a line. An attribute also includes the value that it describes.
 * @param {string} line
 */
function contentAfter(line) {
  const kind = line[0];
  const count = Number.parseInt(line.slice(1), 10);
  if (!(count >= 0)) return { bytes: 0, elements: 0 };
  if (STRINGS.has(kind)) return { bytes: count + 2, elements: 0 };
  return { bytes: 0, elements: (ELEMENTS_PER_COUNT.get(kind) ?? 0) * count + (kind === "|" ? 1 : 0) };
}

/** Follows one direction of one connection. It keeps no value in memory. */
class Framer {
  #elementsDue = 1;
  #bytesDue = 0;
  #line = "";

  /**
   * Returns the position after the current message, or -1 if the message goes on in the next chunk.
   * @param {Buffer} chunk
   * @param {number} position
   */
  findEnd(chunk, position) {
    for (;;) {
      position += this.#bytesDue;
      this.#bytesDue = Math.max(0, position - chunk.length);
      if (this.#bytesDue > 0) return -1;
      if (this.#elementsDue === 0) {
        this.#elementsDue = 1;
        return position;
      }

      for (; position < chunk.length && chunk[position] !== LF; position++) {
        if (this.#line.length < MAX_HEADER_BYTES) this.#line += String.fromCharCode(chunk[position]);
      }
      if (position === chunk.length) return -1;
      const content = contentAfter(this.#line);
      this.#bytesDue = content.bytes;
      this.#elementsDue += content.elements - 1;
      this.#line = "";
      position++;
    }
  }
}

/** @param {string} reply A complete reply, with one character for each byte. */
function decode(reply) {
  let position = 0;

  /** @returns {Value} */
  function next() {
    const line = reply.slice(position, reply.indexOf("\r\n", position));
    const { bytes, elements } = contentAfter(line);
    const start = position + line.length + 2;
    position = start + bytes;
    const text = bytes > 0 ? reply.slice(start, position - 2) : line.slice(1);
    return { kind: line[0], text, isString: bytes > 0, elements: Array.from({ length: elements }, next) };
  }

  return next();
}

/**
 * @param {Value} value
 * @returns {string}
 */
function encode({ kind, text, isString, elements }) {
  const length = isString ? `${text.length}\r\n` : "";
  return `${kind}${length}${text}\r\n${elements.map(encode).join("")}`;
}

module.exports = { Framer, decode, encode };
