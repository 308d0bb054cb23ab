import { expect, test } from "vitest";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { clearUnread } from "#src/analysis/editing/journeys/clear-unread.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { openFiles } from "#src/io/open-file.ts";
import { answerBlocks } from "#src/io/report/sections/verdict.ts";
import { whatIf } from "./api.ts";
import { editDesign } from "./edit-design.ts";
import { analysisOf } from "./results.ts";

function open(files: Readonly<Record<string, string>>, current?: Design): Design {
  const inputs = Object.entries(files).map(([path, text]) => ({ path, bytes: new TextEncoder().encode(text) }));
  const opened = openFiles(inputs, { ratePerSecond: 5, current });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value.design;
}

const sketch = (text: string): Design => open({ "a.line.txt": text });
const leadOf = (design: Design): string => formatLead(design, analysisOf(design));
const root = { "main.tf": 'resource "aws_instance" "web" {}\nmodule "db" { source = "./db" }' };
const lost = "admins 5/s -> api x2\ncustomers 5k/blink -> api";

test.each([
  ["Couldn't read db.", root],
  ["Couldn't read a rate on a line with Customers", { "a.line.txt": lost }],
  ["Couldn't read a rate on a line with Users", { "a.line.txt": "users 10/s -> api x1: 9k/s per user" }],
])("a saved design fails with “%s” until that's dismissed", (title, files) => {
  const design = open({ "a.plimsoll.json": printDesignFile(open(files)) });
  const report = analysisOf(design);
  expect(report.verdict.passed).toBe(false);
  expect(leadOf(design).slice(0, title.length)).toBe(title);
  expect(leadOf(design)).not.toContain("Handles");
  expect(answerBlocks({ design, report })[0]).toMatchObject({ label: "No verdict" });
  expect(analysisOf(clearUnread(design)).verdict.passed).toBe(true);
});

test.each(["customers -> api: 5k/s per user", "journey Buy: writes 5k/blink {\ncustomers -> api\n}"])(
  "marks the sender of the rate in %j",
  (text) => {
    expect(findUnread(sketch(`admins 5/s -> api\n${text}`))?.rates).toEqual(["customers"]);
  },
);

test("names an overload after the unread input", () => {
  expect(leadOf(sketch(lost.replace("5/s", "50k/s")))).toMatch(/^Couldn't read.*API is overloaded/);
});

test("only an import that has the module clears it", () => {
  const design = open(root);
  expect(findUnread(open(root, design))?.sources).toEqual(["db"]);
  expect(findUnread(open({ "a.mmd": "graph LR\nweb --> redis" }, design))?.sources).toEqual(["db"]);
  expect(findUnread(open({ ...root, "db/rds.tf": 'resource "aws_db_instance" "db" {}' }, design))).toBeNull();
});

test("a rate stays unread until it's set or its component is deleted", () => {
  const design = sketch(lost);
  const [id = ""] = findUnread(design)?.rates ?? [];
  expect(findUnread(editDesign(design, { text: "admins 9/s" }).design)?.rates).toEqual([id]);
  expect(findUnread(editDesign(design, { text: `"${id}" 9/s` }).design)).toBeNull();
  expect(findUnread(editDesign(design, { remove: [id] }).design)).toBeNull();
  const journeys = new Map(design.journeys).set("buy", { id: "buy", source: id, ratePerSecond: 9 });
  expect(findUnread(finishEdit(design, { ...design, journeys }))).toBeNull();
});

test("the text pane marks a rate until its line is retyped", () => {
  const { design } = editText(emptyDesign(), lost);
  expect(findUnread(editText(design, `${lost} -> postgres`).design)?.rates).toHaveLength(1);
  expect(findUnread(editText(design, lost.replace("blink", "s")).design)).toBeNull();
  expect(findUnread(editText(design, lost.replace(" 5k/blink", "")).design)).toBeNull();
});

test("a rate in the text pane clears a mark that the text doesn't show", () => {
  const design = sketch(lost);
  const typed = showText(design).text.replace(/^(.*Customers.*?) ->/m, "$1 9/s ->");
  expect(findUnread(design)).not.toBeNull();
  expect(findUnread(editText(design, typed).design)).toBeNull();
});

test("names a connected client that sends nothing", () => {
  expect(leadOf(sketch("admins 5/s -> api\ncustomers -> api"))).toContain("No traffic comes from Customers.");
  expect(leadOf(sketch("admins 5/s -> api\ncustomers"))).not.toContain("No traffic");
});

test("doesn't call a primary without writes a source of traffic", () => {
  const text = `users reads 50/s -> lb -> gateway -> api -> search -> Flights replica (read replica)
    api -> billing, profile, cart
    Flights DB (postgres) => Flights replica`;
  expect(leadOf(sketch(text))).not.toContain("No traffic comes from");
});

test.each(["fans 1/s -> api", "api -> db", "api 1/s", "fans 1/s -> api\nusers ..> api"])(
  "fails if a client's traffic goes nowhere beside %j",
  (rest) => {
    const design = sketch(`users 5k/s\n${rest}`);
    expect(leadOf(design)).toMatch(/^Traffic from Users goes nowhere\./);
    expect(leadOf(design)).not.toContain("Handles");
    expect(analysisOf(design).verdict).toMatchObject({ passed: false, unread: { unconnected: ["users"] } });
    expect(findUnread(editDesign(design, { text: "users -> orders service" }).design)).toBeNull();
  },
);

test.each(["users 5k/s", "users 5k/s\napi", "users\nfans 1/s -> api", "users 0/s\nfans 1/s -> api"])(
  "accepts the unconnected client in %j",
  (text) => {
    expect(findUnread(sketch(text))).toBeNull();
  },
);

test.each([{}, { spike: 2 }])("what-if with %j lists unread input", (options) => {
  const unreadOf = (design: Design) => whatIf(JSON.parse(printDesignFile(design)), options).unread;
  expect(unreadOf(open(root))).toEqual({ sources: ["db"], rates: [] });
  expect(unreadOf(clearUnread(open(root)))).toBeUndefined();
});
