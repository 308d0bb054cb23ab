import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { ResolvedEdge } from "./resolved-design.ts";

export type Operation = NonNullable<Journey["operation"]>;

/** Returns the operation that a call performs at its target. Replication ignores the edge's `operation` setting. */
export function operationOver({ operation, mode }: ResolvedEdge, visitOperation: Operation): Operation {
  return mode === "replication" ? visitOperation : (operation ?? visitOperation);
}

/**
 * Returns the operations that a journey can perform at a node. An edge on the path can override the journey's
 * operation.
 */
export function operationsAt(design: Design, journey: Journey, nodeId: string): readonly Operation[] {
  return mixedJourneys(design)?.get(journey.id)?.visits.get(nodeId) ?? [journey.operation ?? "read"];
}

/** Whether a node receives only writes. Always false if no call sets an operation. */
export function receivesOnlyWrites(design: Design, nodeId: string): boolean {
  const operationsByJourney = [...(mixedJourneys(design)?.values() ?? [])];
  return (
    operationsByJourney.length > 0 &&
    operationsByJourney.every(({ visits }) => visits.get(nodeId)?.includes("read") !== true)
  );
}

/** Returns the IDs of the journeys for which a node can make reads. */
export function readersAt(design: Design, nodeId: string): readonly string[] {
  const mixed = mixedJourneys(design);
  const canRead = ({ id, operation, uses }: Journey): boolean =>
    operation !== "write" ||
    mixed?.get(id)?.reading.has(nodeId) === true ||
    uses?.some((use) => use.operation === "read") === true;
  return [...design.journeys.values()].filter(canRead).map(({ id }) => id);
}

/** The operations that a journey performs at each node, and the IDs of the nodes that make reads for it. */
interface JourneyOperations {
  readonly visits: ReadonlyMap<string, readonly Operation[]>;
  readonly reading: ReadonlySet<string>;
}

/** Returns the operations by journey ID, or null if no call sets an operation. */
const mixedJourneys = memoize((design: Design): ReadonlyMap<string, JourneyOperations> | null => {
  const isMixed =
    [...design.edges.values()].some(({ settings }) => settings?.["operation"] !== undefined) ||
    [...design.journeys.values()].some(({ route }) =>
      route?.some(({ calls }) => calls.some((call) => "operation" in call)),
    );
  return isMixed ? traceAllJourneys(design) : null;
});

function traceAllJourneys({ edges, journeys }: Design): ReadonlyMap<string, JourneyOperations> {
  const outgoing = Map.groupBy(edges.values(), (edge) => edge.source);
  return mapValues(journeys, (journey) => traceJourney(journey, outgoing));
}

function traceJourney(journey: Journey, outgoing: ReadonlyMap<string, readonly DesignEdge[]>): JourneyOperations {
  const visits = new Map<string, readonly Operation[]>();
  const reading = new Set<string>();
  const pending = [{ node: journey.source, visit: journey.operation ?? "read" }];
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    const { node, visit } = next;
    const seen = visits.get(node) ?? [];
    if (seen.includes(visit)) continue;
    visits.set(node, [...seen, visit]);
    const listed = listedCalls(journey, node);
    for (const edge of outgoing.get(node) ?? []) {
      const settings = edgeSettingsOf(edge);
      const isListed = listed !== null && settings.condition !== "fallback" && settings.mode !== "replication";
      const uses = isListed ? listed.filter((call) => call.edge === edge.id) : [settings];
      for (const { calls = 1, condition, operation = visit } of uses) {
        const isForOtherJourneys =
          typeof calls !== "number" && !(Object.hasOwn(calls, journey.id) && calls[journey.id]);
        if (isForOtherJourneys || condition === (visit === "read" ? "write" : "read")) continue;
        if (operation === "read") reading.add(node);
        pending.push({ node: edge.target, visit: operation });
      }
    }
  }
  return { visits, reading };
}
