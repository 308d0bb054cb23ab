import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import { addTo, mapValues, sum } from "#src/core/util/collections.ts";
import type { CompiledDesign } from "../compile-design.ts";

/** Consumers that divide a broker's messages among them. Every group gets its own copy of a message. */
export interface ConsumerGroup {
  readonly broker: string;
  readonly id: number;
}

export interface QueuedWork {
  readonly count: number;
  /** Undefined for requests. */
  readonly group: ConsumerGroup | undefined;
}

/** By consumer ID. A consumer of several brokers has one queue, which counts toward the first. */
export function consumerGroupsOf({ model, resolved }: CompiledDesign): ReadonlyMap<string, ConsumerGroup> {
  const firstAlternative = new Map<number, number>();
  for (const { program, node } of model.routines) {
    if (resolved.nodes[node]?.kind.role !== "broker") continue;
    forEachStep(program, (split) => {
      if (split.op !== "route") return;
      const edges: number[] = [];
      forEachStep(split, (step) => {
        for (const { call } of callsOf(step)) edges.push(model.calls[call]?.edge ?? -1);
      });
      for (const edge of edges) firstAlternative.getOrInsertComputed(edge, () => Math.min(...edges));
    });
  }
  const groups = new Map<string, ConsumerGroup>();
  for (const { source, target, index, condition } of resolved.edges) {
    if (source.kind.role !== "broker" || condition === "fallback" || groups.has(target.node.id)) continue;
    groups.set(target.node.id, { broker: source.node.id, id: firstAlternative.get(index) ?? index });
  }
  return groups;
}

/** A broker stores each message once, so its backlog is the largest lag among its consumer groups. */
export function backlogByBroker(queues: readonly QueuedWork[]): ReadonlyMap<string, number> {
  const lags = new Map<string, Map<number, number>>();
  for (const { count, group } of queues) {
    if (group === undefined) continue;
    const byGroup = lags.getOrInsertComputed(group.broker, () => new Map<number, number>());
    addTo(byGroup, group.id, count);
  }
  return mapValues(lags, (byGroup) => Math.max(...byGroup.values()));
}

/** Counts the queued requests and messages, for both the timeline and the simulator. */
export function totalBacklog(queues: readonly QueuedWork[]): number {
  const requests = queues.flatMap(({ count, group }) => (group === undefined ? count : []));
  return sum([...requests, ...backlogByBroker(queues).values()]);
}
