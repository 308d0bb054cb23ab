import { catalog, kindDirectory } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { connectNodes, renameEdge } from "#src/core/design/commands/edge-commands.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { indexById } from "#src/core/util/collections.ts";
import { inSentence } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";

export interface NewComponent {
  readonly id: string;
  readonly kind: string;
  readonly name: string;
}

/** An edit that takes only the palette and the canvas. */
export type RepairStep =
  | { readonly type: "add"; readonly node: NewComponent }
  | { readonly type: "connect"; readonly sources: readonly string[]; readonly targets: readonly string[] }
  | { readonly type: "label"; readonly source: string; readonly target: string; readonly label: string }
  | { readonly type: "disconnect"; readonly source: string; readonly target: string };

/** The hint's text and the edit that checks it both come from the steps. */
export interface Repair {
  /** A sentence that says what the steps achieve. */
  readonly goal: string;
  readonly steps: readonly RepairStep[];
}

export function findConnection(design: Design, source: string, target: string): DesignEdge | undefined {
  return [...design.edges.values()].find((edge) => edge.source === source && edge.target === target);
}

/** Draws a repair with the editor's commands. Returns null if one of them is rejected. */
export function applyRepair(design: Design, { steps }: Repair): Design | null {
  let current = design;
  for (const edit of steps.flatMap(editsOf)) {
    const result = edit(current);
    if (!result.ok) return null;
    current = finishEdit(current, result.value);
  }
  return current;
}

type Edit = (design: Design) => CommandResult;

function editsOf(step: RepairStep): readonly Edit[] {
  if (step.type === "add")
    return [(design) => addNode(design, { node: { ...step.node, guessed: {} }, kinds: kindDirectory })];
  if (step.type === "connect")
    return step.sources.flatMap((source) => step.targets.map((target) => connect(source, target)));
  const idIn = (design: Design): string => findConnection(design, step.source, step.target)?.id ?? "";
  if (step.type === "label") return [(design) => renameEdge(design, { id: idIn(design), name: step.label })];
  return [(design) => removeItems(design, { ids: [idIn(design)] })];
}

function connect(source: string, target: string): Edit {
  return (design) => {
    const edge = { id: nextId(design, "connection"), source, target, guessed: {} };
    return connectNodes(design, { edge, kinds: kindDirectory });
  };
}

export function describeRepair(design: Design, { goal, steps }: Repair): string {
  const added = steps.flatMap((step) => (step.type === "add" ? step.node : []));
  const named = { nodes: indexById([...design.nodes.values(), ...added]) };
  // Steps of one type share a sentence.
  const sentences = [...Map.groupBy(steps, ({ type }) => type)].map(([type, group]) => {
    const phrases = group.map((step) => describeStep(named, step));
    return `${verbs[type]} ${type === "connect" ? phrases.join(", then ") : joinWithAnd(phrases)}.`;
  });
  return [goal, ...sentences].join(" ");
}

const verbs = { add: "Add", connect: "Connect", label: "Label", disconnect: "Delete" } as const;

function describeStep(named: Pick<Design, "nodes">, step: RepairStep): string {
  if (step.type === "add") {
    const { kind, name } = step.node;
    return `a new ${inSentence(catalog.get(kind)?.title ?? kind)} named “${name}”`;
  }
  const list = (ids: readonly string[]): string => joinWithAnd(nodeNames(named, ids));
  if (step.type === "connect") return `${list(step.sources)} to ${list(step.targets)}`;
  const connection = `the connection from ${nodeName(named, step.source)} to ${nodeName(named, step.target)}`;
  return step.type === "label" ? `${connection} “${step.label}”` : connection;
}
