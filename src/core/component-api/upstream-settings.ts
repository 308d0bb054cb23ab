import type * as v from "valibot";
import {
  byDefinition,
  choice,
  notSetChoice,
  optionalQuantity,
  published,
  quantity,
  ratioRange,
  timeoutRange,
  toggle,
} from "#src/core/design/setting-builders.ts";
import type { UpstreamPolicy } from "#src/core/engine/model/upstream.ts";
import { detectionMsOf, type healthCheckSettings } from "./health-checks.ts";

const inGroup = (group: string) => ({ source: byDefinition, group, advanced: true });
const [limits, retrying, ejecting, checking] = [
  inGroup("Connection limit"),
  inGroup("Retries"),
  inGroup("Passive ejection"),
  inGroup("Failure"),
];
const count = { unit: "count", integer: true } as const;
const maxRetries = 100;

/** Settings for how a proxy treats the instances behind it. The defaults turn everything off. */
export const upstreamSettings = {
  maxConnectionsPerInstance: optionalQuantity({
    ...limits,
    ...count,
    title: "Max connections per target instance",
    minimum: 1,
    maximum: 1e6,
    help: "HAProxy's server maxconn, or nginx's max_conns. If every instance is at the limit, requests wait in one shared queue. Each proxy instance counts separately. Unlimited if empty.",
    advanced: false,
  }),
  maxPendingRequests: optionalQuantity({
    ...limits,
    ...count,
    title: "Max pending requests",
    minimum: 0,
    maximum: 1e9,
    help: "Requests that can wait for a connection. Additional requests fail. Use 0 for nginx, which has no queue. Unlimited if empty.",
  }),
  queueTimeoutMs: optionalQuantity({
    ...limits,
    ...timeoutRange,
    title: "Queue timeout",
    help: "A request fails if it waits this long for a connection (HAProxy's timeout queue). No timeout if empty.",
  }),
  retries: quantity({
    ...retrying,
    ...count,
    title: "Retries",
    default: 0,
    minimum: 0,
    maximum: maxRetries,
    help: "HAProxy's retries, Envoy's num_retries, or nginx's proxy_next_upstream_tries minus 1. Applies to each outgoing connection that doesn't set its own retries.",
  }),
  retryOn: choice({
    ...retrying,
    title: "Retry on",
    default: "connect",
    choices: [
      { value: "connect", title: "Failure to connect" },
      { value: "timeout", title: "Connection failure or timeout" },
      { value: "any", title: "Any failure, including 5xx" },
    ],
    help: "HAProxy's retry-on, or nginx's proxy_next_upstream. Set the timeout (timeout server, proxy_read_timeout) on the outgoing connection.",
  }),
  retryTarget: choice({
    ...retrying,
    title: "Retry target",
    default: "any",
    choices: [
      { value: "any", title: "Any instance" },
      { value: "same", title: "Same instance" },
      { value: "other", title: "Another instance (redispatch)" },
      { value: "untried", title: "Each instance at most once" },
    ],
    help: "HAProxy retries the same instance, 1 s after a failure to connect, unless you set option redispatch. nginx tries each instance at most once.",
  }),
  retryWrites: toggle({
    ...retrying,
    title: "Retry writes that were sent",
    default: true,
    help: "If off, a write is retried only after a failure to connect, as in nginx without non_idempotent.",
  }),
  ejectAfterFailures: quantity({
    ...ejecting,
    ...count,
    title: "Failures before ejection",
    default: 0,
    minimum: 0,
    maximum: 1000,
    help: "Failed requests that take an instance out of rotation: nginx's max_fails, or Envoy's consecutive_5xx. Use 0 to turn ejection off. A single instance is never ejected.",
  }),
  ejectionMs: quantity({
    ...ejecting,
    ...timeoutRange,
    title: "Ejection time",
    default: 10_000,
    help: "nginx's fail_timeout, or Envoy's base_ejection_time.",
    source: published("nginx's fail_timeout defaults to 10 s.", "vendor", "2026-12"),
  }),
  ejectionTrigger: choice({
    ...ejecting,
    title: "Failures that count",
    default: "window",
    choices: [
      { value: "window", title: "Timeouts and connection failures (nginx)" },
      { value: "consecutive", title: "Any consecutive failures (Envoy)" },
    ],
    help: "nginx counts failures that are less than the ejection time apart. Envoy also counts 5xx responses, starts over after a success, and lengthens repeated ejections.",
  }),
  maxEjectedRatio: quantity({
    ...ejecting,
    ...ratioRange,
    title: "Max ejected instances",
    default: 1,
    help: "Envoy's max_ejection_percent, rounded down to whole instances. nginx can eject them all.",
  }),
  healthCheck: choice({
    ...checking,
    title: "Health check type",
    default: "not-stated",
    choices: [
      notSetChoice,
      { value: "request", title: "Application request" },
      { value: "dependencies", title: "Application request with dependencies" },
      { value: "end-to-end", title: "End-to-end request" },
      { value: "connection", title: "Connection only" },
      { value: "none", title: "None" },
    ],
    help: "A hung application still accepts connections, so only a request detects it. A check with dependencies fails on all instances if a shared dependency is down or slow. An end-to-end request covers every tier behind the target. With none, a failed instance gets requests until it's ejected.",
  }),
  healthCheckTimeoutMs: optionalQuantity({
    ...checking,
    ...timeoutRange,
    title: "Health check timeout",
    help: "A check with dependencies fails if it takes longer (HAProxy's timeout check). If empty, it's the health check interval.",
  }),
  failOpenThreshold: optionalQuantity({
    ...checking,
    ...ratioRange,
    title: "Fail-open threshold",
    help: "If fewer instances are healthy, or none is, all instances get requests. Use 0% for an ALB, and 50% for Envoy's panic threshold. If empty, requests fail while no instance is healthy.",
  }),
};

export type ProxySettings = v.InferOutput<
  v.ObjectSchema<typeof upstreamSettings & ReturnType<typeof healthCheckSettings>, undefined>
>;

/** Directive names that a search for a proxy should match. */
export const upstreamKeywords = [
  "maxconn",
  "max_conns",
  "max_fails",
  "fail_timeout",
  "redispatch",
  "outlier detection",
];

/** The defaults of open source nginx, as preset settings. */
export const nginxUpstream = {
  policy: "round-robin",
  maxPendingRequests: 0,
  retries: maxRetries,
  retryOn: "timeout",
  retryTarget: "untried",
  retryWrites: false,
  ejectAfterFailures: 1,
  healthCheck: "none",
} as const;

/** The defaults of HAProxy with `check` on its servers, as preset settings. */
export const haproxyUpstream = {
  retries: 3,
  retryTarget: "same",
  healthCheckIntervalMs: 2000,
  failedChecks: 3,
  passedChecks: 2,
} as const;

/** The defaults of Envoy, as preset settings. Its outlier detection stays off until `ejectAfterFailures` is set. */
export const envoyUpstream = {
  ejectionTrigger: "consecutive",
  ejectionMs: 30_000,
  maxEjectedRatio: 0.1,
  failOpenThreshold: 0.5,
} as const;

export const nginxUpstreamSource =
  "nginx has no active health checks. It retries connection failures and timeouts on each other server (proxy_next_upstream), and one failure ejects a server for 10 s (max_fails, fail_timeout).";
export const haproxyUpstreamSource =
  "HAProxy runs health checks every 2 s: down after 3 failures, up after 2 successes. It retries a failure to connect 3 times on the same server.";

export function checksDependencies({ healthCheck }: ProxySettings): boolean {
  return healthCheck === "dependencies" || healthCheck === "end-to-end";
}

/** Returns a proxy's policy as an edge hint. It's empty if the proxy only routes requests to healthy instances. */
export function upstreamHint(
  settings: ProxySettings,
  drawsWithReplacement = false,
): { readonly upstream?: UpstreamPolicy } {
  const { maxConnectionsPerInstance, retries, retryTarget, ejectAfterFailures, healthCheck, failOpenThreshold } =
    settings;
  const isOnlyRouting =
    !drawsWithReplacement &&
    maxConnectionsPerInstance === null &&
    retries + ejectAfterFailures + (failOpenThreshold ?? 0) === 0 &&
    retryTarget === "any" &&
    !checksDependencies(settings) &&
    healthCheck !== "none";
  if (isOnlyRouting) return {};
  const { healthCheckIntervalMs: intervalMs, failedChecks, passedChecks, ejectionMs, maxEjectedRatio } = settings;
  const timeoutMs = settings.healthCheckTimeoutMs ?? (intervalMs > 0 ? intervalMs : Number.MAX_VALUE);
  return {
    upstream: {
      drawsWithReplacement,
      maxConnections: maxConnectionsPerInstance,
      queueLimit: settings.maxPendingRequests,
      queueTimeoutMs: settings.queueTimeoutMs,
      retries,
      retryOn: settings.retryOn,
      retryTarget,
      retriesWrites: settings.retryWrites,
      ejection:
        ejectAfterFailures === 0
          ? null
          : {
              failures: ejectAfterFailures,
              durationMs: ejectionMs,
              trigger: settings.ejectionTrigger,
              maxEjectedRatio,
            },
      healthCheck:
        healthCheck === "none"
          ? null
          : {
              intervalMs,
              timeoutMs,
              failedChecks,
              passedChecks,
              includesDependencies: checksDependencies(settings),
              ...(healthCheck === "end-to-end" && { isEndToEnd: true }),
            },
      failOpenThreshold,
    },
  };
}

/** Returns the worst-case time until a proxy's health checks detect a failure, or null if it has none. */
export function proxyDetectionMs(settings: ProxySettings): number | null {
  return settings.healthCheck === "none" ? null : detectionMsOf(settings);
}

/** The same product is a preset of both the load balancer and the reverse proxy. */
export const envoyOnFourCores = {
  concurrency: 4,
  capacityPerSecond: 40_000,
  latencyMs: 0.3,
  policy: "round-robin",
  longestAnswerMs: 15_000,
  ...envoyUpstream,
} as const;
