import * as v from "valibot";

const settings = v.looseObject({});
const item = v.looseObject({ id: v.string(), kind: v.optional(v.string()), settings: v.optional(settings, {}) });
const link = v.looseObject({ source: v.string(), target: v.string(), settings: v.optional(settings, {}) });
const text = v.looseObject({ journeys: v.array(v.looseObject({})), nodes: v.array(item), edges: v.array(link) });

/**
 * Describes the behavior in a design that the analytic model doesn't capture. Returns an empty list if there's none.
 */
export function describeUnmodeledBehavior(file: string): readonly string[] {
  const { journeys, nodes, edges } = v.parse(text, JSON.parse(file));
  const isAsync = ({ settings: { mode } }: (typeof edges)[number]): boolean =>
    mode === "asynchronous" || mode === "replication";
  const hasSimultaneousCalls = edges.some(
    (edge) =>
      isAsync(edge) &&
      (!(edge.settings["calls"] === undefined || Number(edge.settings["calls"]) <= 1) ||
        edges.some((other) => other !== edge && other.source === edge.source && other.target === edge.target)),
  );
  const hasLimit = nodes.some(
    ({ settings: { queueLimit, rateLimitPerSecond } }) => queueLimit !== undefined || rateLimitPerSecond !== undefined,
  );
  const has = (name: string, ...values: readonly unknown[]): boolean =>
    [...nodes, ...edges].some(({ settings: all }) =>
      values.length === 0 ? all[name] !== undefined : values.includes(all[name]),
    );
  return [
    ...(hasSimultaneousCalls ? ["simultaneous async calls to one component"] : []),
    ...(has("condition", "fallback") && hasLimit ? ["bursts of fallback calls after correlated failures"] : []),
    ...(has("retries") || has("hedgeAfterMs") ? ["correlation between successive attempts"] : []),
    ...(has("policy", "least-connections", "power-of-two")
      ? ["load-aware routing across unequal components (approximated by weights)"]
      : []),
    ...(has("dispatch", "round-robin") && hasLimit ? ["round robin across instances with full queues"] : []),
    ...(has("discipline", "processor-sharing") ? ["queueing delay under processor sharing"] : []),
    ...(hasLimit && has("variability", 0, 0.5, 2) ? ["percentiles near a queue or rate limit"] : []),
    ...(nodes.some(({ kind }) => kind === "queue" || kind === "pub-sub" || kind === "stream") && hasLimit
      ? ["message redelivery"]
      : []),
    ...(nodes.some(({ kind }) => kind === "serverless-function" || kind === "auto-scaling-group")
      ? ["on-demand instance startup"]
      : []),
    ...(journeys.some((journey) => "users" in journey)
      ? ["a fixed number of users combined with other journeys or limits"]
      : []),
  ];
}
