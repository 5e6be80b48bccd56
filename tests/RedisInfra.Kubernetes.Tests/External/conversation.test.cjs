// Which bytes the gateway translates. Each case runs with every size of chunk, because TCP may split them anywhere.
const assert = require("node:assert/strict");
const { test } = require("node:test");
const { Conversation } = require("conversation.cjs");
const { Translator } = require("translator.cjs");

const entryOf = (pod, port) => [`${pod}.svc`, { host: `${pod}.example.test`, port }];
const translator = new Translator(new Map([entryOf("a-0", 30010), entryOf("a-1", 30011), entryOf("b-shard-0-0", 30110)]), 6);
const bulk = text => `$${text.length}\r\n${text}\r\n`;
const list = (...words) => `*${words.length}\r\n${words.map(bulk).join("")}`;
const chunksOf = (text, size) => (text.match(new RegExp(`[^]{1,${size}}`, "g")) ?? []).map(part => Buffer.from(part, "latin1"));

function check(name, isSentinel, requests, replies, expected) {
  test(name, () => {
    for (let size = 1; size <= Math.max(requests.length, replies.length); size++) {
      const conversation = new Conversation(translator, isSentinel);
      for (const chunk of chunksOf(requests, size)) conversation.passRequests(chunk);
      const output = chunksOf(replies, size).map(chunk => conversation.passReplies(chunk));
      assert.equal(Buffer.concat(output).toString("latin1"), expected);
    }
  });
}

const ASK = list("CLUSTER", "Nodes");
const GET = list("GET", "copy");
const INSIDE = bulk("id fd00::7:6379@16379,a-0.svc myself,master - 0 0 1 connected 0-5460\n");
const OUTSIDE = bulk("id a-0.example.test:30010@16379,a-0.example.test myself,master - 0 0 1 connected 0-5460\n");
const MOVED = "-MOVED 7 a-1.svc:6379\r\n";

// The earlier replies and a stored copy of the topology stay as they are, and the answer between them is translated.
function checkAfter(name, requests, replies) {
  check(name, false, requests + ASK + GET, replies + INSIDE + INSIDE, replies + OUTSIDE + INSIDE);
}

checkAfter("a stored copy", GET, INSIDE);
checkAfter("a stored redirection", GET, bulk(MOVED));
checkAfter("a request inside a value", list("SET", "copy", ASK) + GET, "+OK\r\n" + INSIDE);
checkAfter("a refused question", ASK + GET, "-NOAUTH Authentication required.\r\n" + INSIDE);
checkAfter("empty and missing values", GET.repeat(5), "$-1\r\n*-1\r\n*0\r\n$0\r\n\r\n" + INSIDE);
checkAfter("maps and attributes", GET.repeat(3), "%1\r\n+a\r\n~1\r\n_\r\n|1\r\n+a\r\n:1\r\n,1.5\r\n" + INSIDE);
checkAfter("inline and empty requests", "PING\r\n\r\n*0\r\nget copy\n", "+PONG\r\n" + INSIDE);
checkAfter("pushes", list("SUBSCRIBE", "c") + GET, `>1\r\n${INSIDE}`.repeat(2) + INSIDE);
checkAfter("a subscription in RESP2", list("SUBSCRIBE", "c") + list("UNSUBSCRIBE"), list("subscribe", "\xff", "").repeat(2));
checkAfter("skipped replies", list("CLIENT", "REPLY", "SKIP") + GET, "");
check("a skipped question", false, list("CLIENT", "REPLY", "SKIP") + ASK + GET, bulk("a-0.svc:6379"), bulk("a-0.svc:6379"));
check("a redirection", false, GET, MOVED, "-MOVED 7 a-1.example.test:30011\r\n");
check("a migrating slot", false, GET, "-ASK 7 a-0.svc:6379\r\n", "-ASK 7 a-0.example.test:30010\r\n");
check("a shard that was added later", false, GET, "-MOVED 7 b-shard-3-1.svc:6379\r\n", "-MOVED 7 b-shard-3-1.example.test:30129\r\n");
check("a shard of another deployment", false, GET, "-MOVED 7 c-shard-3-1.svc:6379\r\n", "-MOVED 7 c-shard-3-1.svc:6379\r\n");
check("a snapshot", false, list("SYNC"), "$EOF:x\r\n" + MOVED, "$EOF:x\r\n" + MOVED);

for (const [name, start] of Object.entries({ "a snapshot": list("SYNC"), "skipped replies": list("CLIENT", "REPLY", "OFF"), "unread replies": "" })) {
  test(`endless questions after ${name}`, () => {
    const conversation = new Conversation(translator, false);
    conversation.passRequests(Buffer.from(start + ASK.repeat(4096)));
    assert.throws(() => conversation.passRequests(Buffer.from(ASK)), /over 4096 requests/);
  });
}

test("endless questions that are answered", () => {
  const conversation = new Conversation(translator, false);
  for (let round = 0; round < 5; round++) {
    conversation.passRequests(Buffer.from(ASK.repeat(1000)));
    assert.equal(conversation.passReplies(Buffer.from(INSIDE.repeat(1000))).toString(), OUTSIDE.repeat(1000));
  }
});

check("the primary", true, "", list("a-0.svc", "6379"), list("a-0.example.test", "30010"));
check("a replica", true, "",
  list("ip", "a-1.svc", "port", "6379", "master-host", "a-0.svc", "master-port", "6379", "offset", "6379"),
  list("ip", "a-1.example.test", "port", "30011", "master-host", "a-0.example.test", "master-port", "30010", "offset", "6379"));
check("an event", true, "",
  list("message", "+switch-master", "data a-0.svc 6379 a-1.svc 6379"),
  list("message", "+switch-master", "data a-0.example.test 30010 a-1.example.test 30011"));
check("a stranger", true, "", list("xa-0.svc:6379"), list("xa-0.svc:6379"));
