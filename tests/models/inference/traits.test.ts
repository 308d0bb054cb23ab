import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { acceptGuesses, replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { isTraitGuess } from "#src/analysis/assumptions/guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { changesTraits, hasTrait } from "#src/analysis/inference/traits/traits.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import { pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { setTraits } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { copyFragment, printFragment, readFragment } from "#src/core/design/fragment.ts";
import type { Result } from "#src/core/util/result.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { questionOf } from "#tests/support/interview/questions.ts";
import { scoreDesign } from "#tests/support/interview/sketches.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function unwrap<Value>(result: Result<Value, unknown>): Value {
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

const outgrows = "structure.data-outgrows-memory";
const withRedis = (name: string): Design => sketchFrom(`users writes 50/s -> api -> ${name} (redis)`);
const risksOf = (design: Design) =>
  fullReportAt(unwrap(prepareAnalysis(design, catalog)), catalog, 1).risks.map(({ rule }) => rule);
const traitGuessesOf = (design: Design) => listGuesses(design, null).filter(({ type }) => isTraitGuess(type));
const sessions = withRedis("sessions");
const id = [...sessions.nodes.keys()].at(-1) ?? "";
const rename = (design: Design, name: string): Design => inferTraffic(unwrap(renameNode(design, { id, name })));

test.each([
  ["boundedKeys", ["View counters", "sessionCache", "locks01"], ["Accounts", "Blocks", "Frankfurt"]],
  ["inMemory", ["KeyDB", "redis01", "memcache", "In-memory index"], ["Key DB", "Redistribution"]],
  ["expiringLog", ["Orders (MariaDB)", "crdb"], ["Postgres", "Mariana"]],
  ["changeCapture", ["Kafka Connect", "Change streams"], ["Connections", "Exchange"]],
  ["deduplicates", ["Idempotency keys"], ["Ledger without dedup"]],
  ["fleet", ["API servers", "Link services EU", "App nodes", "Web pool"], ["Link service US", "Orders", "Jobs API"]],
] as const)("guesses %s from whole words", (trait, matching, others) => {
  expect([...matching, ...others].filter((name) => hasTrait({ id: "a", kind: "service", name }, trait))).toEqual(
    matching,
  );
});

test("guesses from the product, and from the ID only if a component has no name", () => {
  expect(hasTrait({ id: "a", kind: "key-value-store", product: "Valkey" }, "inMemory")).toBe(true);
  expect(hasTrait({ id: "sessions", kind: "cache" }, "boundedKeys")).toBe(true);
  expect(hasTrait({ id: "sessions", kind: "cache", name: "Profiles" }, "boundedKeys")).toBe(false);
});

test("a Redis has the same risks whether it's named accounts or profiles", () => {
  const risks = risksOf(withRedis("accounts"));
  expect(risks).toContain(outgrows);
  expect(risks).toEqual(risksOf(withRedis("profiles")));
});

test("the judge scores a service in the US and in the EU alike, and a fleet higher", async () => {
  const question = await questionOf("url-shortener");
  const spec = await loadSpec(question);
  const metBy = (name: string): readonly string[] =>
    scoreDesign(
      adoptJourneys(sketchFrom(`users -> ${name} -> redis, dynamodb`), spec),
      question,
      spec,
    ).conditions.flatMap((condition) => (condition.result.holds ? condition.id : []));
  const met = metBy("link service us");
  expect(met).toEqual(metBy("link service eu"));
  expect(metBy("link servers").length).toBeGreaterThan(met.length);
});

test("a correction changes the risks, and survives a rename, saving, and pasting", () => {
  const [guess] = traitGuessesOf(sessions);
  expect(guess).toMatchObject({ label: "bounded key set", reason: expect.stringContaining("“session”") });
  expect(risksOf(sessions)).not.toContain(outgrows);
  const corrected = unwrap(
    replaceGuess(sessions, { type: "traits", record: id, values: guess?.alternatives[0]?.values ?? {} }),
  );
  const saved = unwrap(readDesignFile(printDesignFile(rename(corrected, "Redis tokens")), kinds));
  expect(risksOf(saved)).toContain(outgrows);
  expect(traitGuessesOf(saved)).toEqual([]);
  const fragment = unwrap(readFragment(printFragment(copyFragment(saved, [id])), kinds));
  const pasted = unwrap(pasteFragment(saved, { fragment, newId: () => "copy", offset: { x: 0, y: 0 }, kinds }));
  expect(pasted.nodes.get("copy")?.traits).toEqual({ boundedKeys: false });
  expect(applyChange(corrected, invertChange(diffDesigns(sessions, corrected)))).toEqual(sessions);
  expect(unwrap(setTraits(corrected, { of: "nodes", id, traits: { boundedKeys: undefined } }))).toEqual(sessions);
});

test("lists and confirms the traits of a hand-written file", () => {
  const file = {
    format: "plimsoll",
    version: 1,
    nodes: [
      { id: "users", kind: "client" },
      { id: "ledger", kind: "relational-database" },
    ],
    edges: [{ source: "users", target: "ledger", name: "idempotent" }],
    journeys: [{ id: "checkout", source: "users", operation: "write" }],
  };
  const design = unwrap(readDesignFile(JSON.stringify(file), kinds));
  const guesses = traitGuessesOf(design);
  const { nodes, edges, journeys } = unwrap(acceptGuesses(design, { guesses }));
  expect([...nodes.values(), ...edges.values(), ...journeys.values()].flatMap(({ traits }) => traits ?? [])).toEqual([
    { confirmedWrites: true },
    { deduplicates: true },
    { confirmedWrites: true },
  ]);
});

test.each([{ boundedKeys: "yes" }, { boundKeys: true }, { failsOpen: true }])(
  "rejects the component traits %j",
  (traits) => {
    expect(setTraits(sessions, { of: "nodes", id, traits }).ok).toBe(false);
  },
);

test("a rename outdates results only if it changes a trait", () => {
  const before = rename(sessions, "Redis sessions");
  expect(changesTraits(diffDesigns(before, rename(before, "Redis tokens")))).toBe(false);
  expect(changesTraits(diffDesigns(before, rename(before, "Redis profiles")))).toBe(true);
});
