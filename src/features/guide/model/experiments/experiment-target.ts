import type { ResolvedEdge, ResolvedNode } from "#src/core/compile/resolved-design.ts";
import type { Design, DesignEdge, DesignNode, Journey, Settings } from "#src/core/design/document.ts";
import { confirmGuesses } from "#src/core/design/guesses.ts";
import { nextId } from "#src/core/design/ids.ts";
import { uniqueNodeName } from "#src/core/design/names.ts";
import type { ExperimentMetrics, OptimizationExperiment } from "#src/core/what-if/optimization-experiment.ts";

/** A node that an optimization can be tested on, with its connections and metrics. */
export interface ExperimentTarget {
  readonly design: Design;
  readonly resolvedNode: ResolvedNode;
  readonly instances: number;
  readonly edges: readonly ResolvedEdge[];
  /** The node's incoming synchronous edges. */
  readonly incomingCalls: readonly ResolvedEdge[];
  readonly readJourneys: readonly Journey[];
  readonly journey: OptimizationExperiment["journey"];
  readonly metrics: ExperimentMetrics;
}

/** Nodes and edges to add, or to replace by ID. */
export interface GraphChanges {
  readonly nodes: readonly DesignNode[];
  readonly edges: readonly DesignEdge[];
}

export function withSettings<Item extends DesignNode | DesignEdge>(item: Item, settings: Settings): Item {
  return { ...item, settings: { ...item.settings, ...settings } };
}

export function updateTargetSettings({ design, resolvedNode }: ExperimentTarget, settings: Settings): GraphChanges {
  // Edit the stored node, not the analyzed copy, whose automatically chosen instance count must not be saved.
  const node = design.nodes.get(resolvedNode.node.id) ?? resolvedNode.node;
  return { nodes: [confirmGuesses(withSettings(node, settings), Object.keys(settings))], edges: [] };
}

/** Creates a node whose ID and name are unique in the design and among `others`. */
export function createNode(
  target: ExperimentTarget,
  kind: string,
  name: string,
  settings: Settings,
  others: readonly DesignNode[] = [],
): DesignNode {
  const design = {
    ...target.design,
    nodes: new Map([...target.design.nodes, ...others.map((node) => [node.id, node] as const)]),
  };
  // A CDN is global, so it doesn't belong to a region.
  const parent = kind === "cdn" ? undefined : target.resolvedNode.node.parent;
  return {
    id: nextId(design, kind),
    kind,
    name: uniqueNodeName(design, name),
    settings,
    ...(parent !== undefined && { parent }),
  };
}

export function createEdges(
  { design }: ExperimentTarget,
  calls: readonly Omit<DesignEdge, "id">[],
): readonly DesignEdge[] {
  const taken = new Set<string>();
  return calls.map((call) => {
    const id = nextId(design, `${call.source}-to-${call.target}`.slice(0, 56), taken);
    taken.add(id);
    return { id, ...call };
  });
}

/** Inserts `added` between the node and its callers. The new edge uses the first caller's payload size. */
export function insertUpstream(target: ExperimentTarget, added: DesignNode): GraphChanges {
  const redirected = target.incomingCalls.map(({ edge: { route: _route, ...edge } }) => ({
    ...edge,
    target: added.id,
  }));
  const payloadBytes = redirected[0]?.settings?.["payloadBytes"];
  const forwardEdge = {
    source: added.id,
    target: target.resolvedNode.node.id,
    ...(payloadBytes !== undefined && { settings: { payloadBytes } }),
  };
  return { nodes: [added], edges: [...redirected, ...createEdges(target, [forwardEdge])] };
}
