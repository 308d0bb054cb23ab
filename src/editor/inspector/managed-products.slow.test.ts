import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { acceptGuesses } from "#src/analysis/assumptions/decide-guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { presetForName } from "#src/analysis/inference/names/preset-for-name.ts";
import { isVendorScaled } from "#src/analysis/metrics/text/resource-text.ts";
import { evaluateVariant } from "#src/analysis/what-if/variant.ts";
import { nameEntries } from "#src/core/component-api/names/name-table.ts";
import type { Design } from "#src/core/design/document.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { mainSettingsOf } from "./setting-groups.ts";
import { nodeSettingsForm, setNodeSetting } from "./settings-form.ts";

/** One name for each managed product. Names with the same type and settings are the same product. */
const namesByProduct = new Map(
  nameEntries.toReversed().flatMap(({ kind: id, spelling, scope }) => {
    const [kind, settings] = [required(catalog.get(id), id), presetForName(spelling, id) ?? {}];
    const isManaged = kind.reliability(settings).sla !== undefined && scope !== "preset-only";
    return isManaged ? [[JSON.stringify([id, settings]), spelling] as const] : [];
  }),
);

const reportOf = (design: Design) => required(evaluateVariant({ design, catalog }), "variant").report();

function resultsOf(design: Design | null): readonly (string | undefined)[] {
  const { maxLoad, cost, journeys, outages } = reportOf(required(design, "design"));
  const values = [maxLoad, cost.monthlyTotal, journeys[0]?.latencyMs.p99, 1 - outages.requestAvailability];
  return values.map((value) => value?.toPrecision(6));
}

test.each([...namesByProduct.values(), "managed cache"])("%s keeps its results if a value is confirmed", (name) => {
  const design = sketchFrom(`users 2/s -> ${name}`);
  const node = required([...design.nodes.values()].at(-1), "node");
  const kind = required(catalog.get(node.kind), "type");
  const [report, before] = [reportOf(design), resultsOf(design)];
  const form = nodeSettingsForm({ run: () => null }, node, kind, { design, report });
  const { work, slaAvailability } = required(report.nodes.at(-1), "node");
  const resultsAfter = (edited: Design | null) => resultsOf(edited && finishEdit(design, edited));

  const guesses = listGuesses(design, report).filter(({ record }) => record === node.id);
  expect.soft(resultsAfter(valueOrNull(acceptGuesses(design, { guesses }))), "all guesses").toEqual(before);
  for (const { name: key } of form.fields) {
    const value = key === "promisedAvailability" ? slaAvailability : form.guessed?.[key] && form.values[key];
    if (value === undefined) continue;
    expect
      .soft(resultsAfter(valueOrNull(setNodeSetting(design, { id: node.id, key, value, work }))), key)
      .toEqual(before);
  }

  if (!kind.isUnlimited(node.settings) && !isVendorScaled(node)) return;
  const main = mainSettingsOf(kind, node.settings);
  const titles = form.fields.filter((field) => main.includes(field.name)).map(({ title }) => title);
  expect
    .soft([isVendorScaled(node), titles.join()])
    .toEqual([true, expect.not.stringMatching(/per instance|Instances/)]);
  if (kind.isUnlimited(node.settings)) expect.soft(main).not.toContain("capacityPerSecond");
});
