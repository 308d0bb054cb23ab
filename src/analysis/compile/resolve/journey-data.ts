import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import type { Journey } from "#src/core/design/document.ts";
import type { Entity } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { isClientTraffic } from "#src/core/design/names.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { type DesignGraph, entitiesAt, type Holders, holderNodes } from "./holder-nodes.ts";
import type { Operation } from "./read-write-operations.ts";
import { outgoingEdges, type ResolvedNode } from "./resolved-design.ts";
import { isRouted } from "./routing-fractions.ts";

export interface ResolvedUse {
  readonly entity: Entity;
  readonly operation: Operation;
  readonly by: string | undefined;
  readonly holders: Holders;
}

/** The data behind a call that can reach only stores and caches. */
interface DataTarget {
  /** The stores and caches, without the routers on the way. */
  readonly nodes: readonly ResolvedNode[];
  /** The uses that one of them can serve. */
  readonly uses: readonly ResolvedUse[];
  /** True if each of them holds only other entities. */
  readonly isUnrelated: boolean;
}

/** A journey's uses, and where the design holds their entities. */
export class JourneyData {
  readonly graph: DesignGraph;
  readonly journey: Journey;
  readonly uses: readonly ResolvedUse[];
  /** True for a client's reads or writes, and for a row of them. Only some of those requests are for the uses. */
  readonly isMixed: boolean;
  /** The nodes that the journey's client can wait for, unlike those behind a broker or a store. */
  readonly awaited: ReadonlySet<ResolvedNode>;
  readonly #targets = new Map<ResolvedNode, DataTarget | null>();

  constructor(graph: DesignGraph, journey: Journey) {
    this.graph = graph;
    this.journey = journey;
    this.isMixed = isClientTraffic(graph.design, journey) || journeyIdOf(journey.id) !== journey.id;
    this.uses = (journey.uses ?? []).flatMap((use) => {
      const entity = graph.design.entities.get(use.entity);
      if (entity === undefined) return [];
      return { entity, operation: operationOfUse(journey, use), by: use.by, holders: holderNodes(graph, entity.id) };
    });
    const source = graph.nodeById.get(journey.source);
    this.awaited = reachableFrom(source === undefined ? [] : [source], (node) =>
      isStoreRole(node.kind.role) ? [] : this.#syncTargets(node),
    );
  }

  /** Returns null if a call to the node can reach anything but stores and caches. */
  behind(target: ResolvedNode): DataTarget | null {
    return this.#targets.getOrInsertComputed(target, () => {
      const reached = reachableFrom([target], (node) => (forwards(node) ? this.#syncTargets(node) : []));
      const nodes = [...reached].filter(({ kind }) => kind.role !== "router");
      if (nodes.length === 0 || !nodes.every(({ kind }) => isStoreRole(kind.role) || kind.role === "cache"))
        return null;
      const uses = this.uses.filter(({ holders }) => nodes.some((node) => holders.has(node)));
      return { nodes, uses, isUnrelated: uses.length === 0 && nodes.every((node) => this.hasKnownContents(node)) };
    });
  }

  /** Returns the nodes that a write to one of these can go on to. */
  downstreamOf(nodes: readonly ResolvedNode[]): ReadonlySet<ResolvedNode> {
    const targetsOf = (node: ResolvedNode): readonly ResolvedNode[] =>
      outgoingEdges(this.graph, node).flatMap(({ operation, condition, target }) =>
        (operation ?? condition) === "read" || condition === "fallback" ? [] : target,
      );
    return reachableFrom(nodes.flatMap(targetsOf), targetsOf);
  }

  /** Returns the uses whose entity is in a node, or anywhere behind it. */
  usesBehind(node: ResolvedNode): readonly ResolvedUse[] {
    const reached = reachableFrom([node], (each) => outgoingEdges(this.graph, each).map(({ target }) => target));
    return this.uses.filter(({ holders }) => [...holders.keys()].some((holder) => reached.has(holder)));
  }

  hasKnownContents(node: ResolvedNode): boolean {
    return entitiesAt(this.graph, node).length > 0;
  }

  #syncTargets(node: ResolvedNode): readonly ResolvedNode[] {
    return outgoingEdges(this.graph, node).flatMap((edge) => (isRouted(edge) ? edge.target : []));
  }
}

export function hasUses({ uses }: Journey): boolean {
  return uses !== undefined && uses.length > 0;
}

/** Whether a node passes on the request that it gets, and makes none of its own. */
export function forwards({ kind }: ResolvedNode): boolean {
  return kind.role === "router" || kind.role === "cache";
}
