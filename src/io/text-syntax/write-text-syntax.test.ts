import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { applyTextSyntax, modelOf } from "#tests/support/io/text-syntax.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import manual from "../../../docs/reference/text-syntax.md?raw";
import { fieldsOf, readFact, type Subject } from "./declarations/record-facts.ts";
import releasedTitles from "./declarations/released-titles.test.json" with { type: "json" };
import { openText } from "./open-text.ts";
import { parsePastedText } from "./parse-pasted-text.ts";
import { describeOmissions, writeSelectionAsText, writeTextSyntax } from "./write-text-syntax.ts";

function designOf(fields: object): Design {
  const read = readDesignValue({ format: "plimsoll", version: 1, name: "Shop", ...fields }, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

/** No rule makes these guesses, so they can only come from the text. */
const shop = `design "Shop" {
  - peak-to-average ratio: 2

  Users [guess name: client]
  API (service, x4) [no guesses]
  Orders DB
    [guess position: relational database]
    [guess earlier-rule: base latency: 7ms]
  Mailer (worker) [guesses off]

  Users -> API [no guesses]
  API -> Orders DB: timeout 2s [guess path: calls per request: {"Browse": 3, "Buy": 0}]
  API ~> Mailer [guess earlier-rule: 40% of requests]

  journey Browse: from Users, reads, 900/s, p99 < 200ms [no guesses]
  journey Buy: from Users, writes, 1M/day peak { [no guesses]
    API -> Orders DB: "Save order", x2
    API -> Mailer
    Mailer -> nothing
  }

  API # Stateless
}
`;

const withoutInference = designOf({
  requirements: { dailyActiveUsers: 1e6, requestsPerUserPerDay: 10 },
  prices: { list: "aws", own: { "machine-cpu": 20 } },
  nodes: [
    { id: "u", kind: "client", name: "Users" },
    { id: "eu", kind: "region" },
    { id: "a", kind: "service", name: "API x4", parent: "eu", traits: { polling: false }, monthlyCost: 40 },
    { id: "c1", kind: "cache", name: "Cache", settings: { hitRatio: 0.5 }, ranges: { hitRatio: [0.2, 0.9] } },
    { id: "c2", kind: "cache", name: "Cache", product: "Redis", reason: "It's hot, and it's small. ".repeat(9) },
  ],
  edges: [
    { id: "u-to-a", source: "u", target: "a", name: "10%", literalName: true },
    { id: "first", source: "a", target: "c1", settings: { order: 1, work: { j: 2 } } },
    { id: "a-to-c1", source: "a", target: "c1", settings: { order: 1, circuitBreaker: { openMs: 900 } } },
    { id: "a-to-c2", source: "a", target: "c2", settings: { condition: "miss", of: "c1", calls: {} } },
    { id: "a-to-u", source: "a", target: "u", drawnOnly: true },
  ],
  journeys: [
    { id: "j", source: "u", route: [{ caller: "a", calls: [{ edge: "a-to-c1", parallel: 1 }] }] },
    { id: "k", name: "Staff", source: "u", users: 20, thinkTimeMs: 5000, priority: "low", keywords: ["a, b"] },
    {
      id: "t",
      name: "Staff",
      source: "u",
      arrivals: { pattern: "trace", periodMs: 1e4, timesMs: Array.from({ length: 99 }, (_, index) => 99 * index) },
    },
  ],
});

describe("a text export", () => {
  test("opens with its stored guesses, and is written the same again", () => {
    const design = sketchFrom(shop);
    expect(design.nodes.get("orders-db")).toMatchObject({
      kind: "relational-database",
      settings: { latencyMs: 7 },
      guessed: { kind: "position", latencyMs: "earlier-rule" },
    });
    expect(design.nodes.get("mailer")).toEqual({ id: "mailer", kind: "worker", name: "Mailer" });
    expect(design.edges.get("api-to-orders-db")).toMatchObject({
      settings: { calls: { browse: 3, buy: 0 }, timeoutMs: 2000 },
      guessed: { calls: "path" },
    });
    expect(writeTextSyntax(design)).toBe(shop.replace("{\n", "{\n  - format version: 2\n"));
  });

  test.each(["-", "shop.txt", "shop.line.txt"])("keeps a design without inference, in the file %s", (name) => {
    const text = writeTextSyntax(withoutInference);
    expect(text.split("\n").filter((line) => line.length > 100)).toEqual([]);
    const read = openFile(name, new TextEncoder().encode(text.replaceAll("\n", "\r\n")), kindDirectory);
    expect(read.ok && [modelOf(read.value), read.notes]).toEqual([modelOf(withoutInference), undefined]);
  });

  test("in the manual opens without warnings, and is written the same again", () => {
    const [, text = ""] = /```text\n(design "[^`]*)```/.exec(manual) ?? [];
    expect(openText("a", text)).toMatchObject({ notes: [] });
    expect(writeTextSyntax(sketchFrom(text))).toBe(text);
  });

  test("names what it leaves out", () => {
    const design = designOf({
      scenarios: [{ id: "a" }, { id: "b" }],
      decisions: [{ id: "c", accepts: { rule: "cache.down", at: [] } }, { id: "d" }],
    });
    const sentence = "The text export leaves out 2 what-if scenarios and 1 accepted risk.";
    expect([describeOmissions(design), describeOmissions(withoutInference)]).toEqual([sentence, null]);
    expect(writeTextSyntax(design)).toContain(`# ${sentence}\n`);
  });

  test("can still read the title of every released setting", () => {
    const lists = [
      ...(["design", "edges", "journeys", "calls"] satisfies Subject[]).map((subject) => fieldsOf(subject)),
      ...[...catalog.keys()].map((kind) => fieldsOf("nodes", kind)),
    ];
    const isReadable = ([path, title]: readonly string[]): boolean =>
      lists.some((fields) => {
        const value = fields.find(({ name }) => name === path)?.choices?.find((each) => each.value)?.value ?? '""';
        return fields.some(({ name }) => name === path) && readFact(`${title}: ${value}`, fields)?.[0] === path;
      });
    expect(releasedTitles.map((line) => line.split(" = ")).filter((pair) => !isReadable(pair))).toEqual([]);
  });
});

describe("an edited export", () => {
  const inserted = (line: string): string => shop.replace("\n\n  journey", `\n  ${line}\n\n  journey`);

  test.each([`${shop}API -> Stripe`, inserted("API -> Stripe")])(
    "infers a new line, and keeps the other guesses",
    (text) => {
      const { nodes, edges } = sketchFrom(text);
      expect(nodes.get("stripe")).toMatchObject({ kind: "payment-provider", guessed: { kind: "name" } });
      expect(edges.get("api-to-stripe")?.source).toBe("api");
      expect([nodes.get("orders-db")?.settings, edges.get("api-to-mailer")?.guessed]).toEqual([
        { latencyMs: 7 },
        { calls: "earlier-rule" },
      ]);
    },
  );

  test("prefers an appended total to the guessed reads and writes", () => {
    const text = writeTextSyntax(sketchFrom("users 1k/s -> api -> db, stripe: on write"));
    const { journeys } = sketchFrom(`${text}users 3k/s`);
    expect([...journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([2700, 300]);
  });

  test.each([
    `${shop}API -> Mailer: 5%`,
    inserted("API -> Mailer: 5%"),
    shop.replace("Mailer [guess", "Mailer: 5% [guess"),
    shop.replace("Mailer [guess", "Mailer: x0.05 [guess"),
  ])("prefers an explicit value to a stored guess", (text) => {
    const { edges } = sketchFrom(text);
    expect([edges.size, edges.get("api-to-mailer")?.settings?.["calls"]]).toEqual([3, 0.05]);
    expect(edges.get("api-to-mailer")?.guessed).not.toHaveProperty("calls");
  });

  test("prefers an explicit type to a guessed one", () => {
    const node = sketchFrom(shop.replace("  Orders DB\n", "  Orders DB (document store)\n")).nodes.get("orders-db");
    expect([node?.kind, node?.guessed?.["kind"], node?.settings?.["latencyMs"]]).toEqual([
      "document-store",
      undefined,
      undefined,
    ]);
  });

  test("reads the other phrases, and warns about an unknown one on its line", () => {
    const text = shop.replace("x4", "x4, m7g.large, max queue lenght: 5").replace("900/s", "2M/day");
    const read = openText("a", text);
    if (!read.ok) throw new Error(read.problem[0]?.message);
    expect(read.value.nodes.get("api")?.settings).toEqual({ instances: 4, machine: "m7g.large" });
    expect(read.value.journeys.get("browse")?.ratePerSecond).toBeGreaterThan(23);
    expect(read.notes).toMatchObject([{ line: 5, message: expect.stringContaining("Did you mean") }]);
  });

  test.each([
    [shop.slice(0, shop.indexOf("  journey Buy")), 1, "The design block is incomplete."],
    [shop.replace("x4", "x0"), 5, expect.stringContaining("0")],
    [shop.replace("from Users, reads", "from Guests, reads"), 15, "The design block doesn't declare “Guests”."],
    [
      shop.replace("    API -> Mailer", "    Users -> Mailer"),
      18,
      "The design block doesn't declare “Users -> Mailer”.",
    ],
    [shop.replace("    API -> Mailer", "    API -> Mailer -> API"), 18, "This call can't be read."],
    [shop.replace("  Mailer (", "  A (region, in B)\n  B (region, in A)\n  Mailer ("), 9, expect.any(String)],
    [shop.replace("40% of requests]", "40% of requests"), 13, "This guess can't be read."],
    [shop.replace("(service, x4) [no guesses]", "(servise)\n    - x4"), 5, expect.stringContaining("declares nothing")],
  ])("gives an error with its line", (text, line, message) => {
    expect(openText("a", text)).toMatchObject({ ok: false, problem: [{ line, message }] });
  });
});

describe("text copied from the canvas", () => {
  const copied = writeSelectionAsText(sketchFrom(shop), ["api", "orders-db"]);

  test("has the explicit values and every type", () => {
    expect(copied).toBe(`design "Shop" {
  - format version: 2

  API (service, x4)
  Orders DB (relational database)

  API -> Orders DB: timeout 2s

  API # Stateless
}
`);
    expect(parsePastedText(`\`\`\`\n${copied}\`\`\``)?.declarations?.error).toBeNull();
  });

  test("updates the components with the same names, and keeps their other values", () => {
    const before = applyTextSyntax("web -> API x2 40 ms -> Orders DB: 3 retries");
    const { design } = applyTextSyntax(copied, before);
    expect([design.nodes.size, design.edges.size]).toEqual([3, 2]);
    expect(design.nodes.get("api")).toMatchObject({
      position: before.design.nodes.get("api")?.position,
      settings: { instances: 4, latencyMs: 40 },
    });
    expect(design.edges.get("api-to-orders-db")?.settings).toMatchObject({ retries: 3, timeoutMs: 2000 });
  });
});

test.each(["Backup every night", "Report (hourly)", "Poller every 5s"])("keeps the name %j", (name) => {
  const { design } = applyTextSyntax(`"${name}" (worker) -> s3`);
  for (const isBrief of [false, true]) {
    const { nodes, journeys } = applyTextSyntax(writeTextSyntax(design, { isBrief })).design;
    expect([[...nodes.values()].map((node) => node.name), journeys.size]).toEqual([[name, "Amazon S3"], 0]);
  }
});

test("opens an export in which a connected component and a journey have lost their guesses", () => {
  const text = `design "Shop" {
    Users [guess name: client]
    API (service) [no guesses]
    Search (service) [no guesses]
    Worker (worker)
    Users -> API [guess side-effect: on write]
    Users -> Search [no guesses]
    API -> Worker [no guesses]
    journey Browse: from Users, reads, 900/s [no guesses]
    journey Buy: from Users, writes, 10/s
  }`;
  expect([...sketchFrom(text).edges.keys()]).toHaveLength(3);
});
