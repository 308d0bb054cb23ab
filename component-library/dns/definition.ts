import * as v from "valibot";
import { formatUnits, joinClauses } from "#src/core/component-api/captions.ts";
import { capacityOf, machineCost, requestsOf } from "#src/core/component-api/cost.ts";
import { defineKind } from "#src/core/component-api/define-kind.ts";
import { detectionMsOf, rejoinMsOf } from "#src/core/component-api/health-checks.ts";
import type { EdgeHints } from "#src/core/component-api/kind.ts";
import { automaticRestart, manualRecovery, preset } from "#src/core/component-api/preset.ts";
import { servingOf } from "#src/core/component-api/serving-settings.ts";
import { upstreamHint, upstreamSettings } from "#src/core/component-api/upstream-settings.ts";
import type { VisitContext } from "#src/core/component-api/visit-context.ts";
import {
  dispatchOf,
  parallelReliability,
  serveThenRoute,
  withProbability,
} from "#src/core/component-api/visit-programs.ts";
import { estimate, published } from "#src/core/design/setting-builders.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { formatPercent } from "#src/core/util/format.ts";
import { type DnsSettings, settings } from "./settings.ts";

/** Resolves each request to one target. If the resolver has the record cached, the request skips the name server. */
export function visit(context: VisitContext<DnsSettings>): Program {
  const { cachedRatio, policy } = context.settings;
  if (cachedRatio === 0) return serveThenRoute(context, policy);
  const lookup = withProbability(cachedRatio, context.nothing(), context.serve());
  return context.sequence(lookup, context.routeToOne(policy));
}

const plainProxy = v.parse(v.object(upstreamSettings), {});

/** With an end-to-end check, DNS tracks health like a proxy that fails open, as Amazon Route 53 does. */
function edges({
  healthCheck,
  healthCheckIntervalMs,
  failedChecks,
  passedChecks,
  recordTtlMs,
}: DnsSettings): Partial<EdgeHints> {
  // Resolvers cache the old record, so the TTL lengthens the time to detect a failure.
  const intervalMs = healthCheckIntervalMs + (recordTtlMs ?? 0) / failedChecks;
  const checks = { healthCheck, healthCheckIntervalMs: intervalMs, failedChecks, passedChecks, failOpenThreshold: 0 };
  return upstreamHint({ ...plainProxy, ...checks });
}

export default defineKind({
  id: "dns",
  title: "DNS",
  category: "traffic",
  role: "router",
  tags: ["stateless"],
  balancesTargets: true,
  summary: "Resolves a name to one of several addresses for each client.",
  keywords: [
    "domain name system",
    "name server",
    "geo routing",
    "failover",
    "cloudflare",
    "azure traffic manager",
    "gslb",
    "global load balancer",
    "anycast",
  ],
  settings,
  cost: (config, use) => {
    if (config.billing === "machines") return { ...machineCost(config, use), location: "outside" };
    return {
      uses: [capacityOf("dns-zone", 1), requestsOf("dns-query", (use.reads + use.writes) * (1 - config.cachedRatio))],
      explanation: "A managed DNS zone is billed per month and per query that misses the resolver cache.",
      location: "outside",
    };
  },
  serving: servingOf,
  visit,
  edges,
  routing: ({ policy }) => dispatchOf(policy),
  detectionMs: (config) => detectionMsOf(config) + (config.recordTtlMs ?? 0),
  returnMs: (config) => rejoinMsOf(config) + (config.recordTtlMs ?? 0),
  isUnlimited: () => true,
  reliability: (config) =>
    parallelReliability(config, "Estimate: 30 minutes of downtime in 10 years. Providers offer a 100% SLA."),
  caption: ({ instances, policy, cachedRatio }) =>
    joinClauses(
      instances > 1 && formatUnits(instances, "server"),
      cachedRatio > 0 && `${formatPercent(cachedRatio)} cached`,
      `${policy} routing`,
    ),
  // biome-ignore format: a table
  presets: [
    preset("amazon-route-53", "Amazon Route 53",
      { policy: "random", healthCheckIntervalMs: 30_000, failedChecks: 3, recordTtlMs: 60_000 },
      published("Amazon Route 53 runs health checks every 30 s, with a threshold of 3 consecutive failures. The one-minute TTL is an estimate.", "vendor", "2026-12")),
    preset("amazon-route-53-fast-checks", "Amazon Route 53, fast checks",
      { policy: "random", healthCheckIntervalMs: 10_000, failedChecks: 3, recordTtlMs: 60_000 },
      published("Amazon Route 53 runs fast health checks every 10 s. The one-minute TTL is an estimate.", "vendor", "2026-12")),
    preset("cloudflare-dns", "Cloudflare DNS", { recordTtlMs: 300_000, cachedRatio: 0.95 },
      estimate("A five-minute TTL and a 95% resolver cache hit ratio.")),
    preset("google-cloud-dns", "Google Cloud DNS", { recordTtlMs: 300_000, cachedRatio: 0.95 },
      estimate("A five-minute TTL and a 95% resolver cache hit ratio.")),
    preset("azure-traffic-manager", "Azure Traffic Manager",
      { healthCheckIntervalMs: 30_000, failedChecks: 4, recordTtlMs: 60_000 },
      estimate("Health checks every 30 s, a threshold of 4 consecutive failures (unverified), and a one-minute TTL.")),
    preset("coredns-in-a-cluster", "CoreDNS in a cluster",
      { billing: "machines", instances: 2, concurrency: 1, capacityPerSecond: 20_000, latencyMs: 0.5,
        cachedRatio: 0, ...automaticRestart },
      estimate("20,000 in-memory lookups per second on one core. Pods don't cache records by default.")),
    preset("managed-dns-95-cached-by-resolvers", "Managed DNS, 95% cached by resolvers", { cachedRatio: 0.95 },
      estimate("A 95% hit ratio, for a one-hour TTL and resolvers with many clients.")),
    preset("self-hosted-name-server", "Self-hosted name server, 1 core",
      { billing: "machines", concurrency: 1, capacityPerSecond: 20_000, latencyMs: 0.5, ...manualRecovery },
      estimate("20,000 in-memory lookups per second on one core. A manual restart takes an hour.")),
    preset("managed-dns-anycast", "Managed DNS, anycast",
      { latencyMs: 1, concurrency: 1000, capacityPerSecond: 1_000_000, cachedRatio: 0.95, recordTtlMs: 60_000,
        promisedAvailability: 0.99999 },
      estimate("Estimates, not one vendor's numbers: 1 ms per request, an unknown quota, and a 99.999% SLA. Resolvers cache 95% of lookups for 60 s. Route 53 and Cloud DNS have a 100% SLA (unverified).")),
  ],
});
