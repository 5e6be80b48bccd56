// Follows one client's requests and replies, and translates the replies that describe the topology. Stored values
// pass unchanged, even if they look like such a reply, because a reply is known by its request.
"use strict";
const { Framer } = require("./resp.cjs");

const HEAD_BYTES = 48; // enough for a command and its subcommand
const MAX_HELD_BYTES = 4 * 1024 * 1024; // more than the topology of the largest cluster
const MAX_QUESTIONS = 4096; // far above real use, and about as much memory as a socket's queue
const [ERROR, PUSH] = Buffer.from("->");
const COMMAND = /^\*\d+\r\n\$\d+\r\n(\S*)(?:\r\n\$\d+\r\n(\w+))?/;
const INLINE_COMMAND = /^\s*([^\s*]\S*) *(\w*)/;
const SUBSCRIPTION = /^[ps]?(un)?subscribe$/;
const TOPOLOGY = new Set(["slots", "shards", "nodes", "replicas", "slaves"]);
const ANSWER_WITHOUT_ADDRESS = /^(-|\+QUEUED\r|\*0\r)/;

class Conversation {
  #translator;
  #isSentinel;
  #requestFramer = new Framer();
  #replyFramer = new Framer();
  #requestHead = "";
  #requests = 0; // only those that are certain to get a reply
  #replies = 0;
  /** @type {number[]} The numbers of the unanswered requests for the topology. */
  #questions = [];
  #maySkipReplies = false;
  #expectsSnapshot = false;
  #isInReply = false;
  #mayBeAnswer = false;
  /** @type {string | null} The start of the current reply, if it may need translating. */
  #held = null;

  /**
   * @param {import("./translator.cjs").Translator} translator
   * @param {boolean} isSentinel A sentinel stores no data, so all of its replies and events are translated.
   */
  constructor(translator, isSentinel) {
    this.#translator = translator;
    this.#isSentinel = isSentinel;
  }

  /**
   * Takes the client's next bytes, and returns them unchanged. Throws if the client makes it remember too much.
   * @param {Buffer} chunk
   */
  passRequests(chunk) {
    for (let position = 0; position < chunk.length && !this.#isSentinel;) {
      const end = this.#requestFramer.findEnd(chunk, position);
      const headEnd = position + HEAD_BYTES - this.#requestHead.length;
      this.#requestHead += chunk.toString("latin1", position, end < 0 ? headEnd : Math.min(end, headEnd));
      if (end < 0) break;
      this.#countRequest(this.#requestHead.toLowerCase());
      this.#requestHead = "";
      position = end;
    }
    return chunk;
  }

  /**
   * Takes the server's next bytes, and returns those for the client.
   * @param {Buffer} chunk
   */
  passReplies(chunk) {
    const parts = [];
    let copied = 0;
    for (let position = 0; position < chunk.length;) {
      if (this.#expectsSnapshot && !this.#isInReply) break; // a snapshot is not RESP
      if (!this.#isInReply) this.#beginReply(chunk[position]);
      const found = this.#replyFramer.findEnd(chunk, position);
      this.#isInReply = found < 0;
      const end = this.#isInReply ? chunk.length : found;
      if (this.#held !== null) {
        const released = this.#hold(this.#held + chunk.toString("latin1", position, end));
        parts.push(chunk.subarray(copied, position), Buffer.from(released, "latin1"));
        copied = end;
      }
      position = end;
    }
    return copied === 0 ? chunk : Buffer.concat([...parts, chunk.subarray(copied)]);
  }

  /** @param {string} head */
  #countRequest(head) {
    const words = COMMAND.exec(head) ?? INLINE_COMMAND.exec(head);
    if (!words) return; // the server ignores an empty request
    const [, command, subcommand] = words;
    if (command === "sync" || command === "psync") this.#expectsSnapshot = true;
    if (command === "client" && subcommand === "reply") this.#maySkipReplies = true;
    if (!this.#maySkipReplies && !SUBSCRIPTION.test(command)) this.#requests++;
    if (command === "cluster" && TOPOLOGY.has(subcommand)) this.#questions.push(this.#requests);
    if (this.#questions.length > MAX_QUESTIONS) throw new Error(`over ${MAX_QUESTIONS} requests for the topology are unanswered`);
  }

  /** @param {number} kind */
  #beginReply(kind) {
    if (kind !== PUSH) this.#replies++;
    this.#mayBeAnswer = kind !== PUSH && this.#questions.length > 0 && this.#replies >= this.#questions[0];
    this.#held = this.#isSentinel || this.#mayBeAnswer || kind === ERROR ? "" : null;
  }

  /**
   * Returns what the client gets now.
   * @param {string} reply What has arrived of the current reply.
   */
  #hold(reply) {
    this.#held = null;
    if (!this.#isInReply) return this.#review(reply);
    if (reply.length > MAX_HELD_BYTES) return reply;
    this.#held = reply;
    return "";
  }

  /** @param {string} reply */
  #review(reply) {
    const isRedirection = reply.startsWith("-MOVED ") || reply.startsWith("-ASK ");
    if (this.#isSentinel || isRedirection) return this.#translator.translateMessage(reply);
    if (!this.#mayBeAnswer) return reply;

    // After a subscription in RESP2, or CLIENT REPLY, the count is only a lower bound, and the answer may come later.
    const translated = this.#translator.translateTopology(reply);
    if (translated !== reply || ANSWER_WITHOUT_ADDRESS.test(reply)) {
      this.#replies = this.#questions[0];
      this.#questions.shift();
    }
    return translated;
  }
}

module.exports = { Conversation };
