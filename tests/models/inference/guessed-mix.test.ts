import { describe, expect, it } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { findSingleRates, withMixes } from "#src/analysis/inference/rules/read-write-split.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

function ratesOf({ journeys }: Design): readonly string[] {
  return [...journeys.values()].map(({ operation = "read", ratePerSecond }) => `${operation} ${ratePerSecond}`);
}

function edit(design: Design, text: string): { readonly rates: readonly string[]; readonly notes: string } {
  const plan = planText(parseTextSyntax(text, design), { design });
  const outcome = upsertRecords(design, { records: plan.drawn, kinds });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return { rates: ratesOf(finishEdit(design, outcome.value)), notes: plan.warnings.map((each) => each.text).join() };
}

describe("the mix of a total rate", () => {
  it.each(["postgres", "redis, postgres", "dynamodb", "pgbouncer -> postgres"])(
    "has writes if it reaches %s",
    (data) => {
      expect(ratesOf(sketchFrom(`users 1k/s -> api -> ${data}`))).toEqual(["read 900", "write 100"]);
    },
  );

  it.each([
    ["viewers 1k/s -> api -> postgres, export queue", "api-to-export-queue"],
    [
      "riders 1k/s -> api -> postgres, unlock service\nunlock service -> command queue",
      "unlock-service-to-command-queue",
    ],
  ])("sends only its writes to the queue in %j", (text, edgeId) => {
    expect(callRates(sketchFrom(text))[edgeId]).toBe(100);
  });

  it("has only reads for an audience if another client fills the queue", () => {
    const design = sketchFrom("viewers 1k/s -> api -> postgres, export queue\neditors writes 5/s -> api");
    expect(ratesOf(design)).toEqual(["read 1000", "write 5"]);
  });

  it.each(["redis", "s3", "geo"])("has only reads if it ends at %s", (target) => {
    expect(ratesOf(sketchFrom(`users 1k/s -> api -> ${target}`))).toEqual(["read 1000"]);
  });

  it.each([
    ["writes 1k/s", ["read 0", "write 1000"], /sends 1,000\sreq\/s in total, which leaves 0\sreq\/s for reads/],
    ["writes 300/s", ["read 700", "write 300"], /leaves 700\sreq\/s for reads/],
    ["reads 2k/s", ["read 2000", "write 0"], /sends 2,000\sreq\/s in total/],
    ["writes 100/s", ["read 900", "write 100"], /^$/],
    ["reads 50/s writes 5/s", ["read 50", "write 5"], /^$/],
  ])("gives the guessed side what's left of the total after “users %s”", (typed, rates, note) => {
    const edited = edit(sketchFrom("users 1k/s -> api -> postgres, stripe"), `users ${typed}`);
    expect(edited).toEqual({ rates, notes: expect.stringMatching(note) });
  });
});

describe("a stored guess of only reads", () => {
  function stored(): Design {
    const design = sketchFrom("users 1k/s -> api -> postgres");
    const { journeys, rates } = findSingleRates(design);
    return { ...design, journeys: withMixes(journeys, new Map(rates.map((rate) => [rate, "reads"]))) };
  }

  it("stays if the design opens", () => {
    expect(ratesOf(openSession(stored()).state().design)).toEqual(["read 1000"]);
  });

  it.each([
    ["api x4", ["read 1000"]],
    ["api -> redis", ["read 1000"]],
    ["users 2k/s", ["read 2000"]],
    ["staff writes 5/s -> billing -> stripe", ["read 1000", "write 5"]],
  ])("stays after “%s”", (text, rates) => {
    expect(edit(stored(), text).rates).toEqual(rates);
  });

  it("gains writes with a call that only writes make", () => {
    expect(edit(stored(), "api -> stripe").rates).toEqual(["read 900", "write 100"]);
  });
});
