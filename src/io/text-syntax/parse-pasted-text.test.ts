import { expect, test } from "vitest";
import { parsePastedText } from "./parse-pasted-text.ts";

test.each([
  ["an arrow", "web -> api", 2],
  ["text with arrows on half of its lines", "web -> api\npg\n# later", 3],
  ["a design with notes", "API # No seat is sold twice\nAPI -> PostgreSQL\n# Seat maps are images", 3],
  ["an arrow with a note", "api -> pg # No seat is sold twice", 2],
  ["a list of components", "client\nload balancer\n3 x api", 3],
  ["a bulleted list", "- Redis\n- Kafka\n* Search API", 3],
  ["a numbered list", "1. Web\n2. API", 2],
  ["a code block", "```text\nweb -> api\n```", 2],
  ["arrows between sentences", "Here is the flow:\nweb -> api\napi -> pg\nWould you like a cache?", 4],
])("parsePastedText parses %s", (_name, text, nodeCount) => {
  expect(parsePastedText(text)?.nodes).toHaveLength(nodeCount);
});

test.each([
  "",
  "redis",
  "No seat is sold twice",
  "Questions\n- How many users?\n- What must never fail?",
  "The API must answer within 200 ms, and more.\nThe database holds ten years.",
  "{ web }\napi\npg",
  "npm run build --force",
  "We met on Monday - nobody came.\nNext time -> Friday\nBring cake\nAnd tea",
])("parsePastedText treats %j as plain text", (text) => {
  expect(parsePastedText(text)).toBeNull();
});

test.each(["[Client] → [Postgres]", "**Client** -> `Postgres`", "| Client | -> <Postgres>", "_Client_ -> *Postgres*"])(
  "parsePastedText removes the markup from the names in %j",
  (text) => {
    expect(parsePastedText(text)?.nodes.map(({ name }) => name)).toEqual(["Client", "Postgres"]);
  },
);
