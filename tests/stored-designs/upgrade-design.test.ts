import { readdirSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { applyProposal } from "#src/analysis/proposals/apply-proposal.ts";
import { applyChange, invertChange } from "#src/core/design/change.ts";
import type { Design } from "#src/core/design/document.ts";
import { currentVersion } from "#src/core/design/file/format-version.ts";
import { designToValue, printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile, readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { upgradeDesign } from "#src/core/design/file/upgrade-design.ts";
import { readFragment } from "#src/core/design/fragment.ts";
import { listCopiedProposals } from "#src/core/design/proposals/copied-proposals.ts";
import { required } from "#src/core/util/required.ts";
import type { Result } from "#src/core/util/result.ts";
import { parseEditingState } from "#src/editor/session/editing-state.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";

function unwrap<Value>(read: Result<Value, unknown>): Value {
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

const read = (version: number, fields: object) =>
  unwrap(readDesignValue({ format: "plimsoll", version, ...fields }, kindDirectory));
const settingsOf = (design: Design) => design.nodes.get("db")?.settings;

const postgresSpeed = { latencyMs: 0.5, concurrency: 8, capacityPerSecond: 32_000, writeWork: 5.7 };
const copied = {
  id: "db",
  name: "PostgreSQL",
  kind: "relational-database",
  settings: { ...postgresSpeed, standbys: 1 },
};
const upgraded = { productId: "postgresql", standbys: 1 };

test("each format has a stored design", () => {
  const files = readdirSync(new URL(".", import.meta.url)).filter((name) => name.endsWith(".plimsoll.json"));
  const versions = new Set(files.map((name) => Number(/^v(\d+)-/.exec(name)?.[1])));
  expect([...versions].sort()).toEqual(Array.from({ length: currentVersion }, (_, index) => index + 1));
});

describe("a speed that a preset copied from its product", () => {
  test("becomes the product in format 1, and is the user's in format 2", () => {
    expect(settingsOf(read(1, { nodes: [copied] }))).toEqual(upgraded);
    expect(settingsOf(read(2, { nodes: [copied] }))).toEqual(copied.settings);
  });

  test.each([
    ["its name isn't the product's", "Orders", copied.kind, postgresSpeed],
    ["one number differs", "PostgreSQL", copied.kind, { ...postgresSpeed, capacityPerSecond: 31_000 }],
    ["a product is set", "PostgreSQL", copied.kind, { ...postgresSpeed, productId: "mysql" }],
    ["the product has another speed", "Django", "service", { concurrency: 4, capacityPerSecond: 400, latencyMs: 10 }],
    [
      "the product has a CPU limit",
      "PHP-FPM",
      "web-server",
      { concurrency: 50, capacityPerSecond: 1000, latencyMs: 50 },
    ],
  ])("stays if %s", (_condition, name, kind, settings) => {
    expect(settingsOf(read(1, { nodes: [{ id: "db", name, kind, settings }] }))).toEqual(settings);
  });

  test("becomes the product of a managed service with any name, so that it's no limit", () => {
    const sla = { billing: "requests", promisedAvailability: 0.999 };
    const settings = { ...sla, concurrency: 2000, capacityPerSecond: 100_000, latencyMs: 20 };
    const design = read(1, { nodes: [{ id: "db", kind: "queue", settings }] });
    expect(settingsOf(design)).toEqual({ ...sla, productId: "managed-queue" });
  });

  test("changes only once", () => {
    const design = read(1, { nodes: [copied] });
    expect(upgradeDesign(design, { version: 1, kinds: kindDirectory })).toEqual(design);
  });

  test("is upgraded in a proposal", () => {
    const change = { nodes: { records: [{ id: "db", after: copied }] } };
    const design = read(1, { proposals: [{ id: "p", name: "P", change }] });
    expect(settingsOf(applyProposal(design, required(design.proposals.get("p"), "it")).design)).toEqual(upgraded);
  });

  test("is upgraded on the clipboard", () => {
    const text = JSON.stringify({ format: "plimsoll-fragment", version: 1, nodes: [copied] });
    expect(unwrap(readFragment(text, kindDirectory)).nodes[0]?.settings).toEqual(upgraded);
  });

  test("is upgraded in a text export without a version", () => {
    const text = writeTextSyntax(read(2, { nodes: [copied] }));
    expect(settingsOf(unwrap(openText("a.line.txt", text)))).toEqual(copied.settings);
    expect(settingsOf(unwrap(openText("a.line.txt", text.replace(/.*format version.*\n/, ""))))).toEqual(upgraded);
  });

  test("is upgraded in the undo history, so that undo and redo still work", () => {
    const edited = { ...copied, settings: { ...copied.settings, capacityPerSecond: 20_000 } };
    const saved = read(1, { nodes: [edited] });
    const done = [["Set capacity", { nodes: { records: [{ id: "db", before: copied, after: edited }] } }, [], []]];
    const removed = { items: [], restoration: { nodes: { records: [{ id: "db", after: copied }] } } };
    const text = JSON.stringify({ version: 1, design: 1, drafts: [], done, undone: [], removed });
    const { steps, removedItems } = parseEditingState(text, saved);
    const { change } = required(steps.done[0], "the step");
    const undone = applyChange(saved, invertChange(change));
    expect(settingsOf(undone)).toEqual(upgraded);
    expect(settingsOf(applyChange(undone, change))).toEqual(edited.settings);
    expect(removedItems?.restoration.nodes?.records[0]?.after?.settings).toEqual(upgraded);
  });
});

test("a guessed visibility timeout goes, and a typed one stays", () => {
  const queue = { id: "db", kind: "queue", settings: { visibilityTimeoutMs: 30_000 } };
  expect(settingsOf(read(1, { nodes: [{ ...queue, guessed: { visibilityTimeoutMs: "product" } }] }))).toEqual({});
  expect(settingsOf(read(1, { nodes: [{ ...queue, guessed: {} }] }))).toEqual(queue.settings);
});

test.each([
  [1, 50, { rateLimitPerSecond: "preset" }],
  [1, 60, undefined],
  [2, 50, undefined],
])("in format %i, a limit of %i/s on the PayPal preset has the guesses %j", (version, rateLimitPerSecond, guessed) => {
  const node = { id: "db", kind: "payment-provider", settings: { latencyMs: 800, rateLimitPerSecond } };
  expect(withCurrentProducts(read(version, { nodes: [node] })).nodes.get("db")).toEqual({ ...node, guessed });
});

test.each([
  [1, { id: "decision-12" }, true],
  [1, { id: "decision-2.g3" }, true],
  [1, { status: "superseded", text: "Added later" }, true],
  [1, { id: "decision-1" }, false],
  [1, { id: "decision-002" }, false],
  [1, { date: "March" }, false],
  [2, {}, false],
])("in format %i, a decision with %j has copies of proposals: %s", (version, fields, hasCopies) => {
  const decisions = [{ id: "decision", date: "2027-01-03", alternatives: [{ title: "Plan B" }], ...fields }];
  expect(listCopiedProposals(read(version, { decisions }))).toEqual(hasCopies ? ["Plan B"] : []);
});

test("a newer format is rejected in a file and in text", () => {
  const version = currentVersion + 1;
  const rejection = { ok: false, problem: [{ message: expect.stringContaining("requires a newer release") }] };
  expect(readDesignValue({ format: "plimsoll", version }, kindDirectory)).toMatchObject(rejection);
  expect(openText("a.line.txt", `design "A" {\n  - format version: ${version}\n}\n`)).toMatchObject(rejection);
});

describe("a guess in a printed file", () => {
  const design = unwrap(openText("a.line.txt", "users 100/s -> api -> postgres, redis"));
  const reread = (text: string) => unwrap(readDesignFile(text, kindDirectory));

  test("stays a guess if nobody edits it", () => {
    expect(designToValue(reread(printDesignFile(design)))).toEqual(designToValue(design));
  });

  test("becomes the user's value if it's edited", () => {
    const edited = reread(printDesignFile(design).replace('"productId": "postgresql"', '"productId": "mysql"'));
    const node = withCurrentProducts(edited).nodes.get("postgresql");
    expect(node?.settings?.["productId"]).toBe("mysql");
    expect(node?.guessed).toEqual({ kind: "name" });
  });
});
