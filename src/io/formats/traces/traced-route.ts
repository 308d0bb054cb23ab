import type { Route, RouteCall } from "#src/core/design/route.ts";
import { ascending, sumBy, unique } from "#src/core/util/collections.ts";
import type { TracedJourney } from "./group-journeys.ts";
import { groupParallel, roundMeasurement } from "./measured-settings.ts";
import { operationName, verbOf } from "./operations.ts";
import type { Call, Visit } from "./split-visits.ts";
import { type Ordered, recordOrder } from "./tally-visits.ts";

/** A caller's calls to one target with one label. */
interface Step extends Ordered {
  readonly first: Call;
  readonly label: string;
}

/** More labels than this for one target are probably IDs, so those calls become one step with no label. */
const maxLabelsPerTarget = 8;

export const connectionKey = (source: string, target: string): string => `${source} -> ${target}`;

/** Returns each caller's calls in their usual order for this journey. It uses component and connection keys as IDs. */
export function tracedRoute(journey: TracedJourney): Route {
  return [...Map.groupBy(journey.requests.flat(), ({ component }) => component.key)].flatMap(([caller, visits]) => {
    const calls = groupParallel(stepsOf(visits)).flatMap((group, order) =>
      group.map(({ first: { target, operation }, label, uses }): RouteCall => {
        const count = roundMeasurement(
          sumBy(uses, (use) => use.calls * use.weight) / sumBy(visits, (each) => each.weight),
        );
        return {
          edge: connectionKey(caller, target.component.key),
          ...(label !== "" && { label }),
          ...(count !== 1 && { calls: count }),
          ...(operation !== null && operation !== journey.operation && { operation }),
          ...(group.length > 1 && { parallel: order + 1 }),
        };
      }),
    );
    return calls.length === 0 ? [] : { caller, calls };
  });
}

function stepsOf(visits: readonly Visit[]): readonly Step[] {
  const stepOf = new Map<Call, Step>();
  for (const calls of Map.groupBy(
    visits.flatMap((visit) => visit.calls),
    ({ target }) => target.component,
  ).values()) {
    const byLabel = Map.groupBy(calls, labelOf);
    for (const [label, same] of byLabel.size > maxLabelsPerTarget ? new Map([["", calls]]) : byLabel) {
      const steps = new Map<Call["operation"], Step>();
      for (const call of same)
        stepOf.set(
          call,
          steps.getOrInsertComputed(call.operation, () => ({ first: call, label, uses: [], parallelVotes: new Map() })),
        );
    }
  }
  for (const { calls } of visits) {
    const used = Map.groupBy(calls.toSorted(ascending(({ startMs }) => startMs)), (call) => stepOf.get(call));
    recordOrder([...used].flatMap(([step, own]) => (step === undefined ? [] : [[step, own] as const])));
  }
  return unique(stepOf.values());
}

/** A client span's name can contain keys and queries, so a call to a peer is labeled only with its verb. */
function labelOf({ target: { component, span }, topic }: Call): string {
  return topic || (component.peer === null && span.kind !== "client" ? operationName(span) : verbOf(span));
}
