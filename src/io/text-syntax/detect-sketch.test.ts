import { expect, test } from "vitest";
import { identifyFile } from "../files/identify-file.ts";
import { openFiles } from "../open-file.ts";

const example = "users 1k/s -> lb -> api x4 -> redis, postgres\n";
const fileOf = (path: string, text: string) => ({ path, bytes: new TextEncoder().encode(text) });

function open(...files: Parameters<typeof openFiles>[0]) {
  const opened = openFiles(files, {});
  if (!opened.ok) throw new Error(opened.problem.problems[0]?.message);
  return opened.value;
}

test.each("sketch.txt sketch - a.json a.plimsoll.json a.d2 a.mmd a.md compose.yaml a.svg a.png a.html".split(" "))(
  "opens a sketch named %s like a .line.txt file",
  (path) => {
    const { design, notes } = open(fileOf(path, example));
    expect([{ ...design, name: "a" }, notes]).toEqual([open(fileOf("a.line.txt", example)).design, []]);
  },
);

test.each([
  ["foo -> bar", 2],
  ["foo x2\nbar x3\nfoo -> bar", 2],
  ["users call api\napi reads from redis and writes to postgres", 4],
  ["eu-west {\n  lb\n  api x2\n  postgres\n}\nusers -> lb", 5],
  ["# One\n# Two\n# Three\n[Client] → [Postgres]", 2],
  ["Orders (service) x2\nZork (cache)", 2],
  ["\ufeffusers 1k/s -> api\r\napi -> db: SELECT * WHERE id = $1\r\n", 3],
])("detects the sketch %j", (text, nodeCount) => {
  expect(open(fileOf("-", text)).design.nodes.size).toBe(nodeCount);
});

test("skips the fence and prose around a sketch, and keeps line numbers", () => {
  const { design, notes } = open(fileOf("a.md", `Here is the flow:\n\`\`\`text\n${example}api ->\n\`\`\`\n`));
  expect(design.nodes.size).toBe(5);
  expect(notes).toMatchObject([{ message: "Skipped 1 line of prose.", line: 1 }, { line: 4 }]);
});

test.each([
  ["a.d2", "users -> api: 1k requests\napi -> db", "D2"],
  ["a.txt", "users -> db\ndb.shape: cylinder", "D2"],
  ["a.txt", "flowchart LR\n  users --> api", "Mermaid"],
  ["a.txt", "@startuml\nusers -> api\n@enduml", "PlantUML"],
])("leaves %s with %j to %s", (path, text, title) => {
  expect(identifyFile(fileOf(path, text)).format?.title).toBe(title);
});

test.each([
  "Our team uses Slack.\nMaria calls the vendor on Monday.",
  "We met on Monday - nobody came.\nNext time -> Friday\nBring cake\nAnd tea",
  "To change it, you first have to open Settings -> Privacy.",
  "redis\ncelery\ndjango",
  "digraph G {\n  a -> b;\n  b -> c;\n}",
  "node->next = head;\nlist->size += 1;",
  "const double = (x) => x * 2;",
  "connect(db)",
  '{"flow": "users -> api"}',
  "<p>users -> api</p>",
  "PASSWORD=a->b",
])("rejects %j", (text) => {
  expect(() => open(fileOf("notes.txt", text))).toThrow(
    /isn't in a supported format|doesn't contain a design|is a Graphviz DOT graph/,
  );
});

test("opens a sketch in a folder only if the folder has no design", () => {
  const inFolder = (path: string, text: string) => ({ ...fileOf(path, text), isFromFolder: true });
  const files = [inFolder("README.md", "Hello."), inFolder("sketch.txt", example)];
  expect(open(...files).design.name).toBe("sketch");
  expect(open(...files, inFolder("shop.line.txt", "a -> b")).design.name).toBe("shop");
});
