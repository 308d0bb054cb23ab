import type { Design, DesignEdge } from "#src/core/design/document.ts";
import type { Route, RouteCall } from "#src/core/design/route.ts";
import { roleOf } from "#src/core/inference/sketch.ts";
import { addTo, definedFields, groupBy, sumBy, unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { toLabel } from "./build-nodes.ts";
import { type ImportedMessage, maxCallsPerRequest } from "./imported-graph.ts";
import type { Operation } from "./operation-verbs.ts";

/** A message, with the connection that carries it. */
export interface SentMessage extends Omit<ImportedMessage, "parent"> {
  readonly edge: DesignEdge;
  readonly operation: Operation;
  /** The message that the sender is handling, or the start of the journey. */
  readonly parent: Request;
}

/** A request that a component gets. */
export type Request = Pick<SentMessage, "target" | "runs" | "operation" | "omitsCalls">;

/** The same call, in each request that makes it. */
type Repeats = readonly [SentMessage, ...SentMessage[]];

/**
 * Lists each sender's messages. A route has one list per caller, so a call that only some of the caller's requests
 * make gets a count below 1, which keeps every connection's rate.
 * @param isExact True if a call without a condition must always run, even after a cache lookup.
 */
export function sequenceRoute(
  design: Design,
  start: Request,
  messages: readonly SentMessage[],
  isExact: boolean,
): Route {
  const received = groupBy(
    [start, ...messages].filter(({ omitsCalls }) => !omitsCalls),
    ({ target }) => target,
  );
  const roleAt = (id: string): string => roleOf(design.nodes.get(id)?.kind ?? "");
  const listable = messages.filter(
    ({ edge: { settings = {} } }) => settings["mode"] !== "replication" && settings["condition"] !== "fallback",
  );
  return [...groupBy(listable, ({ source }) => source)].map(([caller, sent]) => {
    const requests = received.get(caller) ?? [];
    const steps = [...groupBy(mergeRepeats(sent, isExact), ([first]) => first.parallel ?? first).values()];
    const isCache = roleAt(caller) === "cache";
    const isLookup = ({ target, operation }: SentMessage): boolean =>
      roleAt(target) === "cache" && operation === "read";
    const hasLookup = sent.some(isLookup);
    const statesConditions = isExact || sent.some(({ condition }) => condition !== undefined);
    let followsLookup = isCache && requests.some(({ operation }) => operation === "read");
    let lookupRuns = 0;
    const calls = steps.flatMap((step, order) =>
      step.map((repeats): RouteCall => {
        const [{ edge, label, operation }] = repeats;
        const operations = unique(repeats.map(({ parent }) => parent.operation));
        const eligible = requests.filter((request) => operations.includes(request.operation));
        const outcome = repeats.find(({ condition }) => condition !== undefined)?.condition;
        const couldDefaultToMiss =
          (isCache || (hasLookup && ["store", "replica", "router"].includes(roleAt(edge.target)))) &&
          repeats.some((each) => each.operation === "read");
        const unconditional = couldDefaultToMiss && (statesConditions || !followsLookup) ? "always" : undefined;
        const condition =
          (followsLookup ? outcome : undefined) ?? (eligible.length < requests.length ? operations[0] : unconditional);
        // Without a cache in the diagram, a hit and a miss are ordinary alternatives.
        const runs = sumBy(repeats, (each) => each.runs) * (outcome !== undefined && !followsLookup ? 0.5 : 1);
        // A call that depends on a lookup is counted per lookup. An export already counts it that way.
        const isPerLookup =
          !isExact && lookupRuns > 0 && (outcome !== undefined || (couldDefaultToMiss && condition === undefined));
        const base = isPerLookup ? lookupRuns : sumBy(eligible, (each) => each.runs) || runs;
        const count = roundToDigits(Math.min(maxCallsPerRequest, runs / base), 4);
        if (repeats.some(isLookup)) lookupRuns = runs;
        followsLookup ||= repeats.some(isLookup);
        return {
          edge: edge.id,
          ...(label !== "" && repeats.every((each) => each.label === label) && { label: toLabel(label) }),
          ...(count !== 1 && { calls: count }),
          ...(repeats.some((each) => each.operation !== each.parent.operation) && { operation }),
          ...definedFields({ condition }),
          ...(step.length > 1 && { parallel: order + 1 }),
        };
      }),
    );
    return { caller, calls };
  });
}

/** Matches the calls of a caller's requests, and keeps the order of each request. An export's labels can be defaults. */
function mergeRepeats(sent: readonly SentMessage[], ignoresLabels: boolean): readonly Repeats[] {
  const merged: [SentMessage, ...SentMessage[]][] = [];
  const byKey = new Map<string, (typeof merged)[number]>();
  for (const messages of groupBy(sent, ({ parent }) => parent).values()) {
    const counts = new Map<string, number>();
    const added: typeof merged = [];
    for (const message of messages) {
      const name = `${message.edge.id} ${ignoresLabels ? "" : message.label}`;
      addTo(counts, name, 1);
      const key = `${counts.get(name)} ${name}`;
      const known = byKey.get(key);
      if (known === undefined) {
        const repeats: (typeof merged)[number] = [message];
        byKey.set(key, repeats);
        added.push(repeats);
      } else {
        known.push(message);
        if (added.length > 0) merged.splice(merged.indexOf(known), 0, ...added.splice(0));
      }
    }
    merged.push(...added);
  }
  return merged;
}
