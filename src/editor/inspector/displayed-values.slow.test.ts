import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { likelyRanges } from "#src/analysis/uncertainty/likely-ranges.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import type { Command, Design, JsonValue } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { type SolverReport, withSolverFields } from "#src/core/results/solver-report.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { client, designOf, serves } from "#tests/models/design-reports.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize, sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { nodeSettingsForm } from "./settings-form.ts";

function reportOf(design: Design): SolverReport {
  const variant = evaluateVariant({ design, catalog });
  if (variant === null) throw new Error("The design is invalid.");
  return withSolverFields(variant.report());
}

/** Opens a component's inspector on a design that its edits update. */
function inspect(state: { design: Design; readonly report: SolverReport }, id: string) {
  const node = withGuessedMachines(state.design, catalog).nodes.get(id);
  const kind = catalog.get(node?.kind ?? "");
  if (!node || !kind) throw new Error(`No component ${id}.`);
  function run<Args>(label: string, command: Command<Args>, args: Args): null {
    const edited = command(state.design, args);
    if (!edited.ok) throw new Error(`${label}: ${edited.problem.message}`);
    state.design = edited.value;
    return null;
  }
  const form = nodeSettingsForm({ run }, node, kind, state);
  return {
    /** Typing an auto count fixes it, and choosing a product applies a preset. */
    names: form.fields
      // Each entry in a sketch runs inference, so only the test of each type covers the advanced settings.
      .filter(({ name, advanced }) => !advanced || !node.guessed || enteredAlone.includes(name) || name in form.values)
      .map(({ name }) => name)
      .filter((name) => !["instances", "productId", "hosting", "machine"].includes(name))
      .filter((name) => name !== "partitions" || !node.guessed?.[name]),
    shown(name: string): JsonValue | undefined {
      const value = form.values[name] ?? (form.inferred?.get(name) ? null : (form.resolved?.[name] as JsonValue));
      return typeof value === "number" && name === "capacityPerSecond" ? roundToDigits(value, 4) : (value ?? undefined);
    },
    type(name: string, value: JsonValue | undefined): void {
      const field = form.fields.find((each) => each.name === name);
      if (field) form.onChange(field, value);
    },
  };
}

/** Results are shown to two digits, and latencies to 0.5 ms at best. */
function differences(before: SolverReport, after: SolverReport): readonly string[] {
  const [old, next] = [before, after].map(({ maxLoad, cost, journeys, nodes }) => ({
    maxLoad,
    cost: cost.monthlyTotal,
    ...Object.fromEntries(nodes.map(({ id, demandUtilization }) => [`${id} utilization`, demandUtilization])),
    ...Object.fromEntries(journeys.map(({ id, answeredRatio }) => [`${id} downtime`, 1 - answeredRatio])),
    ...Object.fromEntries(journeys.map(({ id, latencyMs }) => [`${id} ms`, latencyMs.p99])),
  })) as readonly Record<string, number | null>[];
  return Object.entries(old ?? {}).flatMap(([metric, value]) => {
    const tolerance = Math.max(0.01 * Number(value), metric.endsWith(" ms") ? 0.5 : 1e-9);
    return Math.abs(Number(next?.[metric]) - Number(value)) > tolerance
      ? `${metric}: ${value} to ${next?.[metric]}`
      : [];
  });
}

/** These store other settings too, which could hide the effect of entering those. */
const enteredAlone = ["capacityPerSecond", "latencyMs", "concurrency", "mtbfHours"];

function expectNoChange(design: Design, ids: readonly string[]): void {
  const report = reportOf(design);
  for (const alone of [...enteredAlone, null]) {
    const state = { design, report };
    for (const id of ids) {
      const { names, shown, type } = inspect(state, id);
      for (const name of names.filter((each) => (alone ? each === alone : !enteredAlone.includes(each))))
        if (shown(name) !== undefined && shown(name) !== "") type(name, shown(name));
    }
    expect.soft(differences(report, reportOf(finishEdit(design, state.design))), alone ?? "other settings").toEqual([]);
  }
}

describe("entering a displayed setting changes no result", () => {
  test.each(sampleOf(realisticDesigns, 19))("in $id", ({ open }) => {
    expectNoChange(withCurrentProducts(open()), [...open().nodes.keys()]);
  });

  test.each([
    ["guessed machines", "users 15/s -> rails api -> postgres; postgres -> replica"],
    ["batched writes", "users 2k reads/s 9k writes/s -> api; api -> postgres: batch 50"],
    ["small messages", "users writes 9k/s -> api; api -> kafka: 200 B"],
    ["a network limit", "users reads 300/s -> api; api -> redis: 2 MB"],
    ["a model server", "users 1/s -> vllm x1 (llama 7B, A10G)"],
  ])("with %s", (_, text) => {
    expectNoChange(sketchFrom(text), [...sketchFrom(text).nodes.keys()]);
  });

  test.each([...catalog.values()].filter(({ isContainer, role }) => !isContainer && role !== "source"))(
    "for the type $id",
    ({ id, presets }) => {
      for (const settings of bySize({ small: [{}], full: [{}, ...presets.map((preset) => preset.settings)] })) {
        const design = designOf({
          journeys: [
            { id: "read", source: "client", ratePerSecond: 3 },
            { id: "write", source: "client", ratePerSecond: 1, operation: "write" },
          ],
          nodes: [client, ["it", id, settings], ["next", "service", serves(1, 100)]],
          edges: [
            ["client", "it"],
            ["it", "next"],
          ],
        });
        expectNoChange(design, ["it"]);
      }
    },
  );
});

test("entering a capacity that the disk limits changes only the latency, by the wait for disk reads", () => {
  const design = sketchFrom("users 2k reads/s 200 writes/s -> api -> postgres (2 TB)");
  const state = { design, report: reportOf(design) };
  const { shown, type } = inspect(state, "postgresql");
  type("capacityPerSecond", shown("capacityPerSecond"));
  const after = reportOf(finishEdit(design, state.design));
  const { work, limitingResource } = itemById(state.report.nodes, "postgresql") ?? {};
  expect(limitingResource).toBe("Disk IOPS");
  expect(differences(state.report, after).filter((text) => !text.includes(" ms:"))).toEqual([]);
  const [old, next] = [state.report, after].map(({ journeys }) => Number(journeys[0]?.latencyMs.p99));
  expect(Number(old) - Number(next)).toBeCloseTo(Number(work?.delayMs), 1);
});

test("a database has one capacity in its field, its metrics, and the least certain input", () => {
  const file = new URL("../../../tests/support/realistic/billing-31-unsized.plimsoll.json", import.meta.url);
  const opened = readDesignFile(readFileSync(file, "utf8"), kindDirectory);
  if (!opened.ok) throw new Error("The design didn't open.");
  const [id, key, solved] = ["usage-postgres", "capacityPerSecond", solve(opened.value)];
  const capacityIn = ({ nodes }: SolverReport): number => Number(itemById(nodes, id)?.capacityPerSecond);
  const input = likelyRanges(solved).inputs.find((each) => each.id === id && each.setting === key);
  const state = { design: solved.design, report: solved.report };
  expect([inspect(state, id).shown(key), input?.value]).toEqual(
    [1, 1].fill(roundToDigits(capacityIn(state.report), 4)),
  );
  expect(input?.storedAs).toMatchObject({ writeWork: 5.7 });

  // Each keystroke commits before the report catches up.
  for (const typed of [1, 12, 120, 1200, 12_000]) inspect(state, id).type(key, typed);
  const typed = { design: finishEdit(solved.design, state.design), report: reportOf(state.design) };
  expect(capacityIn(typed.report)).toBeCloseTo(12_000, 1);
  expect(inspect(typed, id).shown(key)).toBe(12_000);
  inspect(typed, id).type(key, undefined);
  expect(typed.design.nodes.get(id)?.settings).toEqual(solved.design.nodes.get(id)?.settings);
});
