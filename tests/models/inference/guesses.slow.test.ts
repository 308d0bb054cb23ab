import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { edgeAppearance } from "#src/analysis/appearance/edge-appearance.ts";
import { acceptGuesses, replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { type Guess, guessId } from "#src/analysis/assumptions/guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { analyzeGuesses, formatGuesses } from "#src/analysis/assumptions/report-guesses.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { edgeAssumptions } from "#src/analysis/metrics/definitions/edge-assumptions.ts";
import { analyze } from "#src/api/api.ts";
import { reportContextOf } from "#src/api/results.ts";
import { solvedStateOf } from "#src/api/solved-state.ts";
import { allowGuesses, hasOptedOutRecords } from "#src/core/design/commands/allow-guesses.ts";
import type { Command, Design, Table } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { sketchFrom } from "../../support/sketches.ts";

const both = "users reads 900/s writes 100/s";
const shop = "users 1000/s -> api -> redis, mysql, stripe";

const sketch = (text: string): Design => sketchFrom(text.replaceAll("; ", "\n"));
const plain = (text: string): string => text.replace(/\s/gu, " ");

function reportOf(design: Design): AnalysisReport {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  // At low load, no component limits downstream traffic.
  return reportAt(analysis.value, 0.01, { pathsOf: [], isBrief: true, mayBePending: true });
}

const guessesOf = (design: Design): readonly Guess[] => listGuesses(design, reportOf(design));

function guessFor(design: Design, subject: RegExp, type: Guess["type"] = "connection"): Guess {
  const found = guessesOf(design).find((guess) => guess.type === type && subject.test(guess.subject));
  if (found === undefined) throw new Error(`No ${subject} in ${guessesOf(design).map((guess) => guess.subject)}`);
  return found;
}

/** Runs an edit command and then traffic inference, as the editor does. */
function run<Args>(design: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return inferTraffic(outcome.value);
}

function choose(design: Design, guess: Guess, label: string): Design {
  const alternative = guess.alternatives.find((each) => plain(each.label) === label);
  if (alternative === undefined) throw new Error(`No ${label} in ${guess.alternatives.map((each) => each.label)}`);
  return run(design, replaceGuess, { ...guess, values: alternative.values });
}

/** Calls per second at peak load, by edge. */
function trafficOf(design: Design): Readonly<Record<string, number>> {
  return Object.fromEntries(
    reportOf(design).edges.map(({ id, callsPerSecond }) => [id, Number((callsPerSecond * 100).toPrecision(3))]),
  );
}

const sketches = [
  shop,
  `${both} -> lb -> search service, upload service`,
  `${both} -> lb -> cart service, profile service, review service`,
  `${both} -> api -> shard 1, shard 2, shard 3`,
  `${both} -> api -> geo service -> api`,
  `${both} -> api -> mysql -> kafka -> loader -> snowflake`,
  `${both} -> api -> auth0, datadog, click stream`,
  `${both} -> api -> redis, mysql: select rows`,
  `${both} -> api -> mysql => read replica; api -> read replica`,
  `${both} -> cdn, api; api -> session cache, postgres`,
  "sensors 500/s -> kafka -> frobnicator -> mysql",
].map((text) => [text, sketch(text)] as const);

describe("the list of guesses", () => {
  it("names the rate split, the cache miss, and the side effect of a shop", () => {
    const rows = guessesOf(sketch(shop)).filter(({ type }) => type === "rate" || type === "connection");
    expect(rows.map(({ label }) => plain(label))).toEqual(["90% reads, 10% writes", "on cache miss", "writes only"]);
    expect(rows[1]?.reason).toMatch(/^Guessed because API also calls the cache Redis\.$/i);
  });

  it("omits pushes to clients and a CDN's calls to its origin", () => {
    const design = sketch("users reads 10/s -> cdn -> api -> users");
    expect(guessesOf(design).filter(({ type }) => type === "connection")).toEqual([]);
  });

  it("is empty for records that have opted out", () => {
    expect(guessesOf(optOut(sketch(shop)))).toEqual([]);
  });

  it("starts with the guess that can change the verdict", () => {
    const design = sketch("users reads 190/s writes 10/s -> api -> redis, mysql, stripe");
    const state = solvedStateOf(design, {});
    const [first, ...rest] = analyzeGuesses(state, state.report);
    expect(first).toMatchObject({ label: "writes only", changesVerdict: true });
    expect(rest.find(({ label }) => label === "on cache miss")?.changesVerdict).toBe(false);
  });

  it("appears in the library's result, in text, and in reports", () => {
    const design = sketch(shop);
    const { guesses } = analyze(JSON.parse(printDesignFile(design)));
    expect(guesses).toContainEqual(expect.objectContaining({ rules: ["side-effect"], values: { condition: "write" } }));
    const state = solvedStateOf(design, {});
    const lines = formatGuesses(analyzeGuesses(state, state.report), 2, "Use --all.");
    expect(lines).toContain("  1 more. Use --all.");
    const report = buildReport(reportContextOf(design, { date: "2026-01-01" }), { isFull: true });
    expect(JSON.stringify(report)).toContain("has a side effect");
  });
});

describe.each(sketches)("deciding the guesses of %s", (_, design) => {
  const guesses = guessesOf(design);

  it("keeps all traffic if one is confirmed", () => {
    const before = trafficOf(design);
    for (const guess of guesses) {
      const after = run(design, acceptGuesses, { guesses: [guess] });
      expect(trafficOf(after), guessId(guess)).toEqual(before);
      expect(guessesOf(after).map(guessId)).not.toContain(guessId(guess));
    }
  });

  it("keeps all traffic and leaves no guess if all are confirmed", () => {
    expect(guesses).not.toEqual([]);
    const after = run(design, acceptGuesses, { guesses });
    expect(trafficOf(after)).toEqual(trafficOf(design));
    expect(guessesOf(after)).toEqual([]);
  });

  it("doesn't guess again after an alternative is chosen", () => {
    for (const guess of guesses) {
      for (const { label } of guess.alternatives)
        expect(guessesOf(choose(design, guess, plain(label))).map(guessId), label).not.toContain(guessId(guess));
    }
  });
});

describe("alternatives", () => {
  it.each([
    [shop, /Stripe/, "every request", 1000],
    [shop, /MySQL/, "every request", 1000],
    [shop, /MySQL/, "writes only", 100],
    [`${both} -> api -> mysql, stripe`, /Stripe/, "reads only", 900],
    [`${both} -> api -> mysql, datadog`, /Datadog/i, "every request", 1000],
    ["users writes 100/s -> api -> snowflake", /Snowflake/i, "not batched", 100],
  ])("in %s, sends %s %s", (text, subject, label, expected) => {
    const design = sketch(text);
    const guess = guessFor(design, subject);
    expect(trafficOf(choose(design, guess, label))[guess.record]).toBe(expected);
  });

  it.each([
    ["all reads", [["read", 1000]]],
    ["all writes", [["write", 1000]]],
  ])("makes a single rate %s", (label, expected) => {
    const design = sketch(shop);
    const { journeys } = choose(design, guessFor(design, /users/i, "rate"), label);
    expect([...journeys.values()].map((each) => [each.operation ?? "read", each.ratePerSecond])).toEqual(expected);
  });

  it("shows a guess as a guess, and the decided condition as a label", () => {
    const design = sketch(shop);
    const guess = guessFor(design, /Stripe/);
    const [before, after] = [design, choose(design, guess, "every request")].map((each) =>
      each.edges.get(guess.record),
    );
    expect(before && conditionSource(before)).toBe("guessed from the diagram");
    expect(after && conditionSource(after)).toBe("set in this design");
    expect(after && edgeAppearance(design, after, () => undefined, undefined).label).toBe("every request");
  });
});

const conditionSource = (edge: Parameters<typeof edgeAssumptions>[0]) =>
  edgeAssumptions(edge).find(({ setting }) => setting === "Condition")?.source;

function optOut(design: Design): Design {
  const strip = <Item extends { guessed?: unknown }>(table: Table<Item>): Table<Item> =>
    new Map([...table].map(([id, { guessed: _, ...item }]) => [id, item as Item]));
  return { ...design, nodes: strip(design.nodes), edges: strip(design.edges), journeys: strip(design.journeys) };
}

describe("Infer traffic", () => {
  const stored = (): Design => {
    const design = optOut(sketch("users reads 1000/s -> api x3 -> mysql, stripe"));
    const edges = [...design.edges].map(([id, edge]) => [id, { ...edge, settings: { timeoutMs: 200 } }] as const);
    const journeys = [...design.journeys].map(([id, { name: _, ...journey }]) => [id, journey] as const);
    return { ...design, edges: new Map(edges), journeys: new Map(journeys) };
  };

  it("guesses absent values and keeps the user's values and total rate", () => {
    const before = stored();
    const after = run(before, allowGuesses, null);
    expect([hasOptedOutRecords(before), hasOptedOutRecords(after)]).toEqual([true, false]);
    expect(guessFor(after, /Stripe/).label).toBe("writes only");
    expect([...after.journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([900, 100]);
    for (const table of ["nodes", "edges"] as const)
      expect([...after[table].values()].map(userSettings)).toEqual([...before[table].values()].map(userSettings));
    expect([...after.nodes.values()].map(({ kind }) => kind)).toEqual(
      [...before.nodes.values()].map(({ kind }) => kind),
    );
  });

  it("doesn't split a named journey", () => {
    const after = run(optOut(sketch("users reads 1000/s -> api -> mysql, stripe")), allowGuesses, null);
    expect([...after.journeys.values()].map(({ ratePerSecond }) => ratePerSecond)).toEqual([1000]);
  });
});
