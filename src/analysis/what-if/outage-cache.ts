import { outgoingEdges, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { ScenarioState } from "#src/analysis/compile/scenario.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { isDerivedId } from "#src/core/design/replica-set-id.ts";
import { appendTo, isObject } from "#src/core/util/collections.ts";
import { noImpact } from "./assess-outage.ts";
import type { Baseline } from "./baseline.ts";
import type { Outage } from "./outage.ts";
import type { Consequence, Interruption, JourneyConsequence } from "./outage-impact-types.ts";
import { journeyGroupsOf, targetedNodes } from "./scenario-analysis.ts";

/** Describes part of a design without IDs or names, for use as a cache key. Equal `text` means identical behavior. */
interface CanonicalForm {
  readonly text: string;
  /** The node, edge, and journey IDs, in the order that `text` describes them. */
  readonly ids: readonly string[];
}

/** Caches outage results so that outages that differ only in IDs and names are solved once. */
export class OutageCache {
  solved = 0;
  readonly #baseline: Baseline;
  readonly #shapes = new Map<Design, CanonicalForm>();
  readonly #results = new Map<string, { readonly consequence: Consequence | null; readonly ids: readonly string[] }>();
  readonly #representatives: ReadonlyMap<string, string>;

  constructor(baseline: Baseline) {
    this.#baseline = baseline;
    this.#representatives = findRepresentatives(baseline);
  }

  recall(outage: Outage, solve: () => Consequence | null): Consequence | null {
    // The cache key omits scenarios, replica sets, added capacity, zone counts, and failed shards.
    const { resolved, state } = this.#baseline.analysis.compiled;
    const hasReplicaSets = isDerivedId(resolved.nodes.at(-1)?.node.id ?? "");
    if (
      outage.scope === "scenario" ||
      hasReplicaSets ||
      state.relief !== undefined ||
      resolved.placements !== undefined ||
      state.failedInstances !== undefined
    ) {
      this.solved += 1;
      return solve();
    }
    const groups = journeyGroupsOf(this.#baseline.analysis);
    const touched = targetedNodes(this.#baseline.analysis, [outage]);
    // An outage of nodes that no journey visits has no impact.
    if (!touched.some((node) => groups.isVisited(node))) return noImpact(this.#baseline, outage);
    const subgraph = groups.subdesignFor(touched);
    const shape = this.#shapes.getOrInsertComputed(subgraph, () => canonicalize(subgraph, state));
    const representative = this.#representatives.get(outage.target) ?? outage.target;
    const key = `${outage.scope} ${shape.ids.indexOf(representative)} ${shape.text}`;
    const known = this.#results.get(key);
    if (known === undefined) {
      const consequence = solve();
      this.solved += 1;
      // Interchangeable nodes share one cache entry, so store the result under the first one's ID.
      this.#results.set(key, { consequence, ids: swapIds(shape.ids, outage.target, representative) });
      return consequence;
    }
    const ids = swapIds(shape.ids, outage.target, representative);
    const names = new Map(known.ids.map((id, index) => [id, ids[index] ?? id]));
    return known.consequence === null ? null : remapIds(known.consequence, outage, (id) => names.get(id) ?? id);
  }
}

function canonicalize(design: Design, { down, errorRatio, cutEdges }: ScenarioState): CanonicalForm {
  const nodes = new Map([...design.nodes.keys()].map((id, index) => [id, index]));
  const journeys = new Map([...design.journeys.keys()].map((id, index) => [id, index]));
  const edges = new Map([...design.edges.keys()].map((id, index) => [id, index]));
  const text = JSON.stringify([
    [...design.nodes.values()].map(({ id, kind, settings = {}, parent }) => [
      kind,
      settings,
      nodes.get(parent ?? ""),
      down.has(id),
      errorRatio.get(id),
    ]),
    [...design.edges.values()].map((edge) => [
      nodes.get(edge.source),
      nodes.get(edge.target),
      canonicalSettings(edge, nodes, journeys),
      cutEdges.has(edge.id),
    ]),
    [...design.entities.values()],
    // Entities refer to their holders by ID.
    design.entities.size > 0 && [...design.nodes.keys()],
    [...design.journeys.values()].map(({ id: _, name: _name, source, route, ...rest }) => [
      nodes.get(source),
      rest,
      route?.map(({ caller, calls }) => [
        nodes.get(caller),
        calls.map(({ edge, of, label: _label, ...call }) => [edges.get(edge), nodes.get(of ?? ""), call]),
      ]),
    ]),
  ]);
  return { text, ids: [...design.nodes.keys(), ...design.edges.keys(), ...design.journeys.keys()] };
}

/** Replaces the node and journey IDs in an edge's settings (`of`, `calls`, and `work`) with indexes. */
function canonicalSettings(
  { settings = {} }: DesignEdge,
  nodes: ReadonlyMap<string, number>,
  journeys: ReadonlyMap<string, number>,
): unknown {
  const { of, calls, work, ...rest } = settings;
  const byIndex = (amounts: typeof calls) =>
    isObject(amounts)
      ? Object.entries(amounts)
          .map(([id, amount]) => [journeys.get(id) ?? -1, amount])
          .filter(([index]) => index !== -1)
      : amounts;
  return [rest, typeof of === "string" ? nodes.get(of) : of, byIndex(calls), byIndex(work)];
}

/**
 * Maps each interchangeable router target to the first target with the same settings, parent, and calls. Hash-routed
 * targets aren't interchangeable, because each owns different keys.
 */
function findRepresentatives({ analysis, nodes }: Baseline): ReadonlyMap<string, string> {
  const { resolved } = analysis.compiled;
  const callers = new Map<ResolvedNode, unknown[]>();
  const isInterchangeable = new Map<ResolvedNode, boolean>();
  for (const { source, target, edge, calls } of resolved.edges) {
    appendTo(callers, target, [source.index, edge.settings ?? {}, calls]);
    const chooses = source.kind.role === "router" && source.kind.routing(source.rawSettings) !== "hash";
    isInterchangeable.set(
      target,
      chooses && source.expectations.callsAllTargets !== true && isInterchangeable.get(target) !== false,
    );
  }
  const first = new Map<string, string>();
  const found = new Map<string, string>();
  for (const node of resolved.nodes) {
    if (isInterchangeable.get(node) !== true) continue;
    const { demandPerSecond = 0, demandUtilization = 0 } = nodes.get(node.node.id) ?? {};
    const key = JSON.stringify([
      node.kind.id,
      node.node.settings ?? {},
      node.node.parent,
      callers.get(node),
      outgoingEdges(resolved, node).map(({ target, edge, journeyCalls = [] }) => [
        target.index,
        edge.settings ?? {},
        [...journeyCalls].map(([id, calls]) => [id, calls.map(({ copyGroup: _, ...call }) => call)]),
      ]),
      demandPerSecond.toPrecision(10),
      demandUtilization.toPrecision(10),
    ]);
    const representative = first.getOrInsertComputed(key, () => node.node.id);
    found.set(node.node.id, representative);
  }
  return found;
}

function swapIds(ids: readonly string[], one: string, other: string): readonly string[] {
  return one === other ? ids : ids.map((id) => (id === one ? other : id === other ? one : id));
}

function remapIds(consequence: Consequence, outage: Outage, mapId: (id: string) => string): Consequence {
  const withNode = <Item extends { readonly node: string }>(item: Item): Item => ({ ...item, node: mapId(item.node) });
  const { fullestNext, interruption, transition, slowest, aftermath } = consequence;
  const withJourney = (journey: JourneyConsequence): JourneyConsequence => ({ ...journey, id: mapId(journey.id) });
  const withJourneys = (each: Interruption): Interruption => ({
    ...each,
    journeys: each.journeys.map(withJourney),
    ...(each.phases && { phases: each.phases.map(withJourneys) }),
  });
  return {
    ...consequence,
    loss: outage,
    journeys: consequence.journeys.map(withJourney),
    interruption: interruption && withJourneys(interruption),
    ...(transition && { transition: withJourneys(transition) }),
    slowest: slowest === null ? null : { ...slowest, journey: mapId(slowest.journey) },
    saturated: consequence.saturated.map((each) => ({
      ...withNode(each),
      ...(each.blockedBy && { blockedBy: mapId(each.blockedBy) }),
    })),
    moreLoaded: consequence.moreLoaded.map(withNode),
    fallbacks: consequence.fallbacks.map(withNode),
    goneWithout: consequence.goneWithout.map(withNode),
    dropped: consequence.dropped.map(withNode),
    fullestNext: fullestNext === null ? null : withNode(fullestNext),
    aftermath: aftermath === null ? null : withNode(aftermath),
    backlogs: consequence.backlogs.map(withNode),
    dataLosses: consequence.dataLosses.map(withNode),
  };
}
