import { isStoreRole } from "#src/core/component-api/visit-context.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { appendTo, hasKeys, maxOf, sumBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { applicableEdges, meanCalls } from "./call-plan.ts";
import { isPicked, splitsRequests } from "./call-scales.ts";
import type { JourneyData, ResolvedUse } from "./journey-data.ts";
import { type Operation, operationsAt } from "./read-write-operations.ts";
import type { ResolvedEdge, ResolvedNode } from "./resolved-design.ts";

type CallsAt = (node: ResolvedNode) => readonly ResolvedEdge[];

/** The rules that guess which of several services gets a request. */
const choiceRules: ReadonlySet<unknown> = new Set(["split", "journey-name", "keyword", "path", "earlier", "route"]);

/** Corrects the guesses that keep a journey from the stores that hold its entities. It never changes a user's value. */
export class HolderPaths {
  readonly #data: JourneyData;
  readonly #callsAt: CallsAt;
  /** Indices of the edges that the journey needs, although a guess keeps it off them. */
  readonly #opened = new Set<number>();
  /** For each use, the nodes from which the journey's calls lead to a holder. */
  readonly #leads: readonly ReadonlySet<ResolvedNode>[];

  /** @param callsAt Returns a node's calls before these corrections. */
  constructor(data: JourneyData, callsAt: CallsAt) {
    this.#data = data;
    this.#callsAt = callsAt;
    const goals = data.uses.map((use) => ({ use, holders: requiredHolders(data, use) }));
    for (const { use, holders } of goals) this.#openPath(use, holders);
    this.#leads = goals.map(({ use, holders }) => this.#nodesLeadingTo(use, holders));
  }

  /** Returns one caller's calls, corrected. */
  correct(calls: readonly ResolvedEdge[], visits: readonly Operation[]): readonly ResolvedEdge[] {
    const { id } = this.#data.journey;
    const opened = calls.map((call) => (this.#needsEveryRequest(call) ? withoutGuessedLimits(call, id) : call));
    const made = opened.filter((call) => isMade(call, id, visits));
    const choices = made.some(isPicked) ? guessedTargets(made) : guessedBranches(made, calls, id);
    const counts = this.#data.isMixed ? this.#countsInMix(choices) : this.#countsOf(choices);
    return opened.map((call) => {
      const count = counts.get(call) ?? meanCalls(call, id);
      return Math.abs(count - meanCalls(call, id)) < 1e-9 ? call : { ...call, calls: count };
    });
  }

  #needsEveryRequest({ index, edge, target }: ResolvedEdge): boolean {
    const isOccasional = edge.guessed?.["calls"] === "occasional" && this.#leads.some((nodes) => nodes.has(target));
    return (isOccasional && !this.#data.isMixed) || this.#opened.has(index);
  }

  /** A mix keeps all of its choices. They only make room for one that a use had to add. */
  #countsInMix(choices: readonly ResolvedEdge[]): ReadonlyMap<ResolvedEdge, number> {
    if (choices.some(isPicked) || !choices.some(({ index }) => this.#opened.has(index))) return new Map();
    const countOf = (call: ResolvedEdge): number => meanCalls(call, this.#data.journey.id);
    const total = Math.max(1, sumBy(choices, countOf));
    return new Map(choices.map((call) => [call, countOf(call) / total]));
  }

  /** Gives the requests of the choices that can't reach the data to those that can. */
  #countsOf(choices: readonly ResolvedEdge[]): ReadonlyMap<ResolvedEdge, number> {
    const data = this.#data;
    const usesOf = ({ target }: ResolvedEdge) => this.#leads.flatMap((nodes, use) => (nodes.has(target) ? use : []));
    const picksOne = choices.some(isPicked);
    const needed = picksOne ? maxOf(choices, (call) => usesOf(call).length, 1) : 1;
    const leading = choices.filter((call) => usesOf(call).length >= needed);
    const [first] = leading;
    if (first === undefined) return new Map();
    // Beside a holder, a store with unknown contents can be one of its shards.
    const isPossibleHolder = ({ target }: ResolvedEdge): boolean =>
      data.behind(first.target) !== null && data.behind(target)?.isUnrelated === false;
    const kept = choices.filter((call) => leading.includes(call) || isPossibleHolder(call));
    const counts = new Map(choices.flatMap((call) => (kept.includes(call) ? [] : [[call, 0] as const])));
    if (picksOne) return new Map(counts);
    const countOf = (call: ResolvedEdge): number => meanCalls(call, data.journey.id);
    const total = Math.min(1, sumBy(choices, countOf));
    // Choices that serve different uses aren't alternatives, so each set of them gets every request.
    const keyOf = (call: ResolvedEdge) => `${call.operation} ${usesOf(leading.includes(call) ? call : first)}`;
    const scaled = [...Map.groupBy(kept, keyOf).values()].flatMap((alike) =>
      alike.map((call) => [call, countOf(call) * Math.max(1, total / sumBy(alike, countOf))] as const),
    );
    return new Map([...counts, ...scaled]);
  }

  /** Finds the path to a holder that overrules the fewest guesses. */
  #openPath(use: ResolvedUse, holders: ReadonlySet<ResolvedNode>): void {
    const source = this.#data.graph.nodeById.get(this.#data.journey.source);
    if (source === undefined) return;
    const overruled = new Map<ResolvedNode, readonly number[]>([[source, []]]);
    let frontier = [source];
    while (frontier.length > 0) {
      const blocked: ResolvedEdge[] = [];
      for (const node of frontier) {
        const path = overruled.get(node) ?? [];
        if (holders.has(node)) {
          for (const index of path) this.#opened.add(index);
          return;
        }
        for (const call of this.#possibleCalls(node, use)) {
          if (!this.#isMade(call)) blocked.push(call);
          else if (!overruled.has(call.target)) {
            overruled.set(call.target, path);
            frontier.push(call.target);
          }
        }
      }
      frontier = blocked.flatMap(({ source: caller, target, index }) => {
        if (overruled.has(target)) return [];
        overruled.set(target, [...(overruled.get(caller) ?? []), index]);
        return target;
      });
    }
  }

  #nodesLeadingTo(use: ResolvedUse, holders: ReadonlySet<ResolvedNode>): ReadonlySet<ResolvedNode> {
    const { graph, journey } = this.#data;
    const source = graph.nodeById.get(journey.source);
    const callers = new Map<ResolvedNode, ResolvedNode[]>();
    reachableFrom(source === undefined ? [] : [source], (node) => {
      const targets = this.#possibleCalls(node, use).flatMap((call) => (this.#isMade(call) ? call.target : []));
      for (const target of targets) appendTo(callers, target, node);
      return targets;
    });
    return reachableFrom(holders, (node) => callers.get(node));
  }

  /** Returns the calls that could carry a use if no guess limited them. */
  #possibleCalls(node: ResolvedNode, { operation }: ResolvedUse): readonly ResolvedEdge[] {
    if (isStoreRole(node.kind.role)) return [];
    const data = this.#data;
    return this.#callsAt(node).filter((call) => {
      const behind = data.behind(call.target);
      if (operation === "read" && call.mode !== "synchronous") return false;
      if (behind !== null && (behind.isUnrelated || (call.operation ?? operation) !== operation)) return false;
      if (operation === "write" && bypassesIndexer(data, call)) return false;
      return call.condition !== "fallback" && this.#isMade(withoutGuessedLimits(call, data.journey.id));
    });
  }

  #isMade(call: ResolvedEdge): boolean {
    const { graph, journey } = this.#data;
    const current = this.#opened.has(call.index) ? withoutGuessedLimits(call, journey.id) : call;
    return isMade(current, journey.id, operationsAt(graph.design, journey, call.source.node.id));
  }
}

export function isMade(call: ResolvedEdge, journeyId: string, visits: readonly Operation[]): boolean {
  return visits.some((operation) => applicableEdges([call], { journeyId, operation }).length > 0);
}

/** Returns the holders of which a use must reach one. A write needs a database that no other holder fills. */
function requiredHolders(data: JourneyData, { holders, operation }: ResolvedUse): ReadonlySet<ResolvedNode> {
  const narrow = (nodes: readonly ResolvedNode[], isPreferred: (node: ResolvedNode) => boolean) =>
    nodes.some(isPreferred) ? nodes.filter(isPreferred) : nodes;
  const durable = narrow([...holders.keys()], ({ kind }) => isStoreRole(kind.role));
  if (operation === "read") return new Set(durable);
  const filled = data.downstreamOf(durable);
  const sources = narrow(durable, (node) => !filled.has(node));
  return new Set(narrow(sources, ({ kind }) => !kind.tags.includes("derived")));
}

/** An index that has an indexer is a copy, even if its source is gone. A service's own call to it is for searches. */
function bypassesIndexer(data: JourneyData, { source, target }: ResolvedEdge): boolean {
  if (!target.kind.tags.includes("derived") || !data.awaited.has(source)) return false;
  const brokers = [...data.graph.nodeById.values()].filter(({ kind }) => kind.role === "broker");
  return data.downstreamOf(brokers).has(target);
}

function withoutGuessedLimits(call: ResolvedEdge, journeyId: string): ResolvedEdge {
  const { edge, condition, callIndex } = call;
  if (callIndex !== undefined) return call;
  const isForOneOperation = (condition === "read" || condition === "write") && isGuessed(edge, "condition");
  const count = meanCalls(call, journeyId);
  const isRare = count === 0 || edge.guessed?.["calls"] === "occasional";
  const { calls = 1 } = userSettings(edge) as Partial<Pick<ResolvedEdge, "calls">>;
  // A connection that a journey block draws is for routes only, which says nothing against this journey.
  const userCalls = typeof calls === "object" && !hasKeys(calls) ? 1 : calls;
  return { ...call, calls: isRare ? userCalls : count, ...(isForOneOperation && { condition: "always" }) };
}

/** Returns the targets of a router or queue that neither the user nor a route gave their requests. */
function guessedTargets(made: readonly ResolvedEdge[]): readonly ResolvedEdge[] {
  const targets = made.filter((call) => isPicked(call) && call.condition !== "fallback");
  const hasUserSplit = targets.some(({ edge, callIndex }) => {
    const { weight, calls, ratePerSecond } = userSettings(edge);
    return callIndex !== undefined || (weight ?? calls ?? ratePerSecond) !== undefined;
  });
  return hasUserSplit ? [] : targets;
}

/** Returns the calls among which a guess divides the requests of a client or a service. */
function guessedBranches(
  made: readonly ResolvedEdge[],
  all: readonly ResolvedEdge[],
  journeyId: string,
): readonly ResolvedEdge[] {
  const onlyChooses = all[0]?.source.kind.role === "source" || splitsRequests(all);
  return made.filter((call) => {
    const rule = call.callIndex === undefined && call.edge.guessed?.["calls"];
    return choiceRules.has(rule) && (onlyChooses || rule === "split" || meanCalls(call, journeyId) < 1);
  });
}
