import * as v from "valibot";
import { minInstancesSetting } from "#src/core/component-api/autoscaling.ts";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { machineCost } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { healthCheckSettings, rejoinMsOf } from "#src/core/component-api/health-checks.ts";
import { machineSettings } from "#src/core/component-api/machine-settings.ts";
import { preset } from "#src/core/component-api/preset.ts";
import { proxyRules } from "#src/core/component-api/rules/proxy/proxy-rules.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import {
  envoyUpstream,
  proxyDetectionMs,
  upstreamHint,
  upstreamSettings,
} from "#src/core/component-api/upstream-settings.ts";
import {
  dispatchOf,
  restartReliability,
  routingPolicy,
  serveThenRoute,
} from "#src/core/component-api/visit-programs.ts";
import { breakerOf, breakerSettings } from "#src/core/design/circuit-breaker.ts";
import { defined, estimate, published, toggle } from "#src/core/design/setting-builders.ts";

const settings = v.intersect([
  machineSettings(2, {
    concurrency: 2,
    capacityPerSecond: 4000,
    latencyMs: 1.5,
    sources: {
      capacity: published(
        "Istio 1.24, Performance and Scalability: a proxy with two worker threads uses 0.2 cores per 1,000 req/s. The default assumes 4,000 req/s on two cores.",
        "vendor",
        "2026-12",
      ),
      latency: estimate("1.5 ms per hop. Istio reports a p90 of a few milliseconds through two proxies."),
    },
  }),
  v.object({
    policy: routingPolicy("power-of-two"),
    breaksCircuits: toggle({
      title: "Circuit breaker on outgoing calls",
      default: false,
      help: "Applies the circuit breaker below to every outgoing connection that doesn't define one.",
      group: "Circuit breaker",
    }),
    ...breakerSettings,
    ...upstreamSettings,
    ...healthCheckSettings({
      healthCheckIntervalMs: 10_000,
      failedChecks: 5,
      passedChecks: 3,
      source: published(
        "Envoy outlier detection runs every 10 s and ejects a host for 30 s after five consecutive failures.",
        "vendor",
        "2026-12",
      ),
    }),
  }),
  minInstancesSetting,
]);

export default defineKind({
  id: "service-mesh-proxy",
  title: "Service mesh proxy",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  summary: "A sidecar that encrypts a service's calls and load balances them across target instances.",
  keywords: ["envoy", "sidecar", "mtls", "mesh", "ztunnel"],
  settings,
  cost: machineCost,
  serving: servingOf,
  visit: (context) => serveThenRoute(context, "by-journey"),
  edges: (settings) => ({
    ...(settings.breaksCircuits ? { outgoingBreaker: breakerOf(settings) } : {}),
    ...upstreamHint(settings),
  }),
  routing: ({ policy }) => dispatchOf(policy),
  detectionMs: proxyDetectionMs,
  returnMs: rejoinMsOf,
  reliability: restartReliability,
  rules: proxyRules,
  caption: ({ instances, policy }) => joinClauses(formatUnits(instances, "instance"), policy),
  // biome-ignore format: a table
  presets: [
    preset("istio-sidecar", "Istio sidecar (Envoy)", { policy: "power-of-two", retries: 2, retryTarget: "other" },
      defined("Uses the default performance, which is based on Istio benchmarks. Istio retries a failure to connect twice, on other hosts.")),
    preset("istio-ambient-ztunnel", "Istio ambient ztunnel (layer 4)",
      { capacityPerSecond: 20_000, latencyMs: 0.3, policy: "round-robin" },
      published("In Istio 1.24, ztunnel uses 0.06 cores per 1,000 req/s. This preset assumes 20,000 req/s on two cores and 0.3 ms latency.", "vendor", "2026-12")),
    preset("linkerd", "Linkerd", { capacityPerSecond: 8000, latencyMs: 1, policy: "power-of-two" },
      estimate("8,000 req/s on two cores and 1 ms latency for a lightweight Rust proxy.")),
    preset("consul-service-mesh", "Consul service mesh", { policy: "least-connections" },
      estimate("Consul uses Envoy, so the default performance applies.")),
    preset("envoy-with-outlier-detection", "Envoy with outlier detection", { ...envoyUpstream, ejectAfterFailures: 5 },
      published("Envoy outlier detection ejects a host for 30 s after five consecutive failures. It ejects at most 10% of hosts unless you raise max_ejection_percent.", "vendor", "2026-01")),
  ],
});
