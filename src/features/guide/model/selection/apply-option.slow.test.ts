import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { addJourney } from "#src/core/design/commands/journey-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { allSelections } from "#tests/support/guide/all-selections.ts";
import {
  addOptionNodes,
  applyOptionToNode,
  buildOptionFragment,
  findNodesForOption,
  getOptionBlueprint,
} from "./apply-option.ts";
import { optionBlueprints } from "./option-blueprints.ts";
import { readQuestionnaire } from "./questionnaires.ts";
import type { Answers, Option, Selection } from "./selection.ts";

const store = readQuestionnaire("store");

function expectOk<Value>(outcome: { readonly ok: true; readonly value: Value } | { readonly ok: false }): Value {
  if (!outcome.ok) throw new Error(JSON.stringify(outcome));
  return outcome.value;
}

/** A design with one service that sends traffic, so that nodes added downstream of it receive requests. */
const start: Design = expectOk(
  addJourney(
    expectOk(addNode(emptyDesign(), { node: { id: "app", kind: "service", name: "App" }, kinds: kindDirectory })),
    { journey: { id: "read", source: "app", ratePerSecond: 1 } },
  ),
);

const everyOption = allSelections.flatMap((selection) =>
  selection.options
    .filter((option) => getOptionBlueprint(selection, option).nodes.length > 0)
    .map((option) => [`${selection.id}: ${option.id}`, selection, option] as const),
);

/**
 * Returns test inputs that together select every questionnaire answer: all at once for a multi-select question, or else
 * one at a time.
 */
function answerSets({ criteria }: Selection): readonly Answers[] {
  return criteria.flatMap((criterion) =>
    criterion.isMultiple
      ? [{ [criterion.id]: criterion.answers.map(({ id }) => id) }]
      : criterion.answers.map(({ id }) => ({ [criterion.id]: [id] })),
  );
}

describe.each(everyOption)("%s", (_, selection, option) => {
  const blueprint = getOptionBlueprint(selection, option);

  test("is added downstream of a caller with valid settings, and receives its requests", () => {
    const fragments = [{}, ...answerSets(selection)].map((answers) => buildOptionFragment(option, blueprint, answers));
    // Most answers don't affect this option, and so give the same fragment.
    for (const fragment of keyBy(fragments, (each) => JSON.stringify(each)).values()) {
      for (const { kind, settings } of fragment.nodes) expect(catalog.get(kind)?.check(settings ?? {})).toEqual([]);
      const design = expectOk(addOptionNodes(start, { fragment, source: "app" }));
      const analysis = prepareAnalysis(design, catalog);
      if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
      const call = [...design.edges.values()].find(({ source }) => source === "app");
      const reported = reportAt(analysis.value, 1).edges.find(({ id }) => id === call?.id);
      expect(reported?.callsPerSecond).toBeCloseTo(1, 6);
    }
  });

  test("changes only its defining settings on an existing component", () => {
    if (blueprint.definingSettings === undefined) return;
    const withOption = expectOk(
      addOptionNodes(start, { fragment: buildOptionFragment(option, blueprint, {}), source: null }),
    );
    const [node] = findNodesForOption(withOption, blueprint);
    if (node === undefined) throw new Error("No node matches the option");
    const configured = {
      ...withOption,
      nodes: new Map(withOption.nodes).set(node.id, { ...node, settings: { instances: 7 } }),
    };
    const applied = expectOk(applyOptionToNode(configured, { id: node.id, blueprint, answers: {} }));
    expect(applied.nodes.get(node.id)?.settings).toEqual({ instances: 7, ...blueprint.definingSettings });
  });
});

test("option blueprints refer only to existing options, presets, and answers", () => {
  for (const [id, blueprints] of Object.entries(optionBlueprints)) {
    const selection = allSelections.find((known) => known.id === id);
    const answers = selection?.criteria.flatMap((criterion) =>
      criterion.answers.map((answer) => `${criterion.id}.${answer.id}`),
    );
    expect(selection?.options.map((option) => option.id).sort()).toEqual(Object.keys(blueprints).sort());
    for (const { nodes, settingsByAnswer = {} } of Object.values(blueprints)) {
      for (const answer of Object.keys(settingsByAnswer)) expect(answers).toContain(answer);
      for (const { kind, preset } of nodes) {
        if (preset === undefined) continue;
        expect(catalog.get(kind)?.presets.map(({ title }) => title)).toContain(preset);
      }
    }
  }
});

test("answers adjust the settings: a standby is added only if data loss is unacceptable", () => {
  const settingsOf = (id: string, answers: Answers) => {
    const option = store.options.find((known) => known.id === id) as Option;
    return buildOptionFragment(option, getOptionBlueprint(store, option), answers).nodes[0]?.settings;
  };
  expect(settingsOf("relational", { loss: ["never"] })).toMatchObject({
    standbys: 1,
    replication: "synchronous-standby",
  });
  expect(settingsOf("relational", {})).not.toHaveProperty("standbys");
  expect(settingsOf("memory", { loss: ["bearable"] })).toMatchObject({ standbys: 0 });
});

test("new components are placed to the right of the diagram without overlapping", () => {
  const [option] = store.options as readonly [Option, ...Option[]];
  const fragment = buildOptionFragment(option, getOptionBlueprint(store, option), {});
  const once = expectOk(addOptionNodes(start, { fragment, source: null }));
  const twice = expectOk(addOptionNodes(once, { fragment, source: null }));
  const xPositions = [...twice.nodes.values()].slice(1).map(({ position }) => position?.x ?? 0);
  expect(xPositions).toEqual([266, 532]);
});
