import { catalog, kindDirectory } from "#library/catalog.ts";
import { productOfPreset } from "#src/analysis/appearance/products-of.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { setSettings } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { Fragment } from "#src/core/design/fragment.ts";
import { rightOf } from "#src/core/design/geometry/box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { nextId } from "#src/core/design/ids.ts";
import { canvasItemCount } from "#src/core/design/queries.ts";
import { definedFields, hasKeys, indexById } from "#src/core/util/collections.ts";
import { type BlueprintNode, type OptionBlueprint, optionBlueprints } from "./option-blueprints.ts";
import type { Answers, Option, Selection } from "./selection.ts";

/** Returns the nodes, edges, and settings that implement a questionnaire option. Throws if none are defined. */
export function getOptionBlueprint(selection: Selection, option: Option): OptionBlueprint {
  const blueprint = optionBlueprints[selection.id]?.[option.id];
  if (blueprint === undefined) throw new Error(`Option ${option.id} of selection ${selection.id} has no blueprint`);
  return blueprint;
}

/** Builds and lays out the nodes and edges for a questionnaire option, with settings that match the user's answers. */
export function buildOptionFragment(option: Option, blueprint: OptionBlueprint, answers: Answers): Fragment {
  const ids = blueprint.nodes.map(({ kind }, index) => `${kind}-${index + 1}`);
  const idAt = (index: number) => ids[index] ?? "";
  const nodes = blueprint.nodes.map((blueprintNode, index): DesignNode => {
    const settings = { ...settingsOf(blueprintNode), ...(index === 0 ? settingsForAnswers(blueprint, answers) : {}) };
    const kind = catalog.get(blueprintNode.kind);
    const product = kind && productOfPreset(blueprintNode.preset ?? "", kind);
    return {
      id: idAt(index),
      kind: blueprintNode.kind,
      name:
        blueprintNode.name ?? (blueprintNode.preset === undefined ? option.title : productName(blueprintNode.preset)),
      ...definedFields({ product }),
      ...(blueprintNode.parentIndex === undefined ? {} : { parent: idAt(blueprintNode.parentIndex) }),
      ...(hasKeys(settings) ? { settings } : {}),
    };
  });
  const edges = (blueprint.edges ?? []).map(([from, to, settings], index) => ({
    id: `call-${index + 1}`,
    source: idAt(from),
    target: idAt(to),
    ...definedFields({ settings }),
  }));
  const draft: Design = {
    ...emptyDesign(""),
    nodes: indexById(nodes),
    edges: indexById(edges),
  };
  const { design } = sceneOf(draft, kindDirectory.isContainer);
  return { nodes: [...design.nodes.values()], edges, annotations: [] };
}

function settingsOf({ kind, preset, settings }: BlueprintNode): Settings {
  const matchingPreset = catalog.get(kind)?.presets.find(({ title }) => title === preset);
  // The cast is safe because the component conformance tests verify that presets are valid JSON settings.
  return { ...(matchingPreset?.settings as Settings | undefined), ...settings };
}

/** Merges the settings that the user's answers imply with the option's own settings, which take precedence. */
function settingsForAnswers({ definingSettings, settingsByAnswer = {} }: OptionBlueprint, answers: Answers): Settings {
  const answerKeys = Object.entries(answers).flatMap(([criterion, ids]) => ids.map((id) => `${criterion}.${id}`));
  return Object.assign({}, ...answerKeys.map((answer) => settingsByAnswer[answer] ?? {}), definingSettings);
}

/** The gap between the existing diagram and new nodes, in canvas units. */
const gap = 72;

/** Adds the new nodes to the right of the diagram and connects `source` to the first one. */
export const addOptionNodes: Command<{ readonly fragment: Fragment; readonly source: string | null }> = (
  design,
  { fragment, source },
) => {
  const { bounds, nodeBoxes } = sceneOf(design, kindDirectory.isContainer);
  const isEmpty = canvasItemCount(design) === 0;
  const offset = {
    x: isEmpty ? 0 : rightOf(bounds) + gap,
    y: (source === null ? undefined : nodeBoxes.get(source)?.y) ?? bounds.y,
  };
  const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(design, prefix, reserved);
  const placed = pasteFragment(design, { fragment, newId, offset, kinds: kindDirectory });
  if (!placed.ok || source === null) return placed;
  const target = [...placed.value.nodes.keys()].find((id) => !design.nodes.has(id));
  if (target === undefined) return placed;
  const id = nextId(placed.value, `${source}-to-${target}`.slice(0, 56));
  return addEdge(placed.value, { edge: { id, source, target } });
};

/** Returns the existing nodes that can switch to this technology option by changing only their settings. */
export function findNodesForOption(
  design: Design,
  { nodes, definingSettings }: OptionBlueprint,
): readonly DesignNode[] {
  const kind = nodes[0]?.kind;
  return definingSettings === undefined ? [] : [...design.nodes.values()].filter((node) => node.kind === kind);
}

/** Applies a technology option's settings to an existing node and preserves its other settings. */
export const applyOptionToNode: Command<{
  readonly id: string;
  readonly blueprint: OptionBlueprint;
  readonly answers: Answers;
}> = (design, { id, blueprint, answers }) => {
  const settings = { ...design.nodes.get(id)?.settings, ...settingsForAnswers(blueprint, answers) };
  return setSettings(design, { id, settings, kinds: kindDirectory });
};
