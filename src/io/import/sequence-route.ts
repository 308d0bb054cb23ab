import { roleOf } from "#src/analysis/inference/sketch.ts";
import { forwardsRequests, picksPaths, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import type { Route, RouteCall } from "#src/core/design/route.ts";
import { addTo, definedFields, sumBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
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
  const received = Map.groupBy(
    [start, ...messages].filter(({ omitsCalls }) => !omitsCalls),
    ({ target }) => target,
  );
  const roleAt = (id: string): string => roleOf(design.nodes.get(id)?.kind ?? "");
  const listable = messages.filter(
    ({ edge: { settings = {} } }) => settings["mode"] !== "replication" && settings["condition"] !== "fallback",
  );
  const paths = numberPaths(design, listable);
  return [...Map.groupBy(listable, ({ source }) => source)].map(([caller, sent]) => {
    const requests = received.get(caller) ?? [];
    const isRouter = !picksPaths(design, caller);
    const pathOf = (message: SentMessage): number | undefined => {
      const path = paths.get(isRouter ? message.parent : message);
      if (!isRouter || path === undefined) return path === 1 ? undefined : path;
      const same = sent.filter(({ edge, label }) => edge === message.edge && (isExact || label === message.label));
      return requests.every((request) => same.some(({ parent }) => paths.get(parent) === paths.get(request)))
        ? undefined
        : path;
    };
    const steps = [...Map.groupBy(mergeRepeats(sent, isExact, pathOf), ([first]) => first.parallel ?? first).values()];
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
        const path = pathOf(repeats[0]);
        const onPath = requests.filter((request) => !isRouter || path === undefined || paths.get(request) === path);
        const eligible = onPath.filter((request) => operations.includes(request.operation));
        const outcome = repeats.find(({ condition }) => condition !== undefined)?.condition;
        const couldDefaultToMiss =
          (isCache || (hasLookup && ["store", "replica", "router"].includes(roleAt(edge.target)))) &&
          repeats.some((each) => each.operation === "read");
        const unconditional = couldDefaultToMiss && (statesConditions || !followsLookup) ? "always" : undefined;
        const condition =
          (followsLookup ? outcome : undefined) ?? (eligible.length < onPath.length ? operations[0] : unconditional);
        // Without a cache in the diagram, a hit and a miss are ordinary alternatives.
        const runs = sumBy(repeats, (each) => each.runs) * (outcome !== undefined && !followsLookup ? 0.5 : 1);
        // A call that depends on a lookup is counted per lookup. An export already counts it that way.
        const isPerLookup =
          !isExact && lookupRuns > 0 && (outcome !== undefined || (couldDefaultToMiss && condition === undefined));
        const base = isPerLookup ? lookupRuns : sumBy(eligible, (each) => each.runs) || runs;
        // An export counts batches, but a route counts the writes in them.
        const batch = isExact ? Number(edge.settings?.["batch"] ?? 1) : 1;
        const batched = sumBy(repeats, (each) => (each.operation === "write" ? each.runs * (batch - 1) : 0));
        const count = roundToDigits(Math.min(maxCallsPerRequest, (runs + batched) / base), 4);
        if (repeats.some(isLookup)) lookupRuns = runs;
        followsLookup ||= repeats.some(isLookup);
        return {
          edge: edge.id,
          ...(label !== "" && repeats.every((each) => each.label === label) && { label: toLabel(label) }),
          ...(count !== 1 && { calls: count }),
          ...(repeats.some((each) => each.operation !== each.parent.operation) && { operation }),
          ...definedFields({ condition, path }),
          ...(step.length > 1 && { parallel: order + 1 }),
        };
      }),
    );
    return { caller, calls };
  });
}

/** Gives each message to a router or proxy a path. Calls that share a router but end differently get different paths. */
function numberPaths(design: Design, messages: readonly SentMessage[]): ReadonlyMap<Request, number> {
  const caused = Map.groupBy(messages, ({ parent }) => parent);
  const isForwarded = ({ target }: SentMessage): boolean =>
    routableEdges(design, target).some(({ source }) => forwardsRequests(design, source));
  const paths = new Map<Request, number>();
  /** For each path, the connections that each router uses. */
  const known: Map<string, string>[] = [];
  for (const first of messages.filter((message) => picksPaths(design, message.source) && isForwarded(message))) {
    const hops = [...reachableFrom([first], (hop) => caused.get(hop)?.filter(isForwarded))];
    const choices = hops
      .filter(({ omitsCalls }) => !omitsCalls)
      .map((hop) => [hop.target, String(unique(caused.get(hop)?.map(({ edge }) => edge.id) ?? []).sort())] as const);
    const found = known.findIndex((path) => choices.every(([router, edges]) => (path.get(router) ?? edges) === edges));
    const index = found === -1 ? known.length : found;
    known[index] = new Map([...(known[index] ?? []), ...choices]);
    for (const hop of hops) paths.set(hop, index + 1);
  }
  return paths;
}

/** Matches the calls of a caller's requests, and keeps the order of each request. An export's labels can be defaults. */
function mergeRepeats(
  sent: readonly SentMessage[],
  ignoresLabels: boolean,
  pathOf: (message: SentMessage) => number | undefined,
): readonly Repeats[] {
  const merged: [SentMessage, ...SentMessage[]][] = [];
  const byKey = new Map<string, (typeof merged)[number]>();
  for (const messages of Map.groupBy(sent, ({ parent }) => parent).values()) {
    const counts = new Map<string, number>();
    const added: typeof merged = [];
    for (const message of messages) {
      const name = `${message.edge.id} ${pathOf(message)} ${ignoresLabels ? "" : message.label}`;
      const key = `${addTo(counts, name, 1)} ${name}`;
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
