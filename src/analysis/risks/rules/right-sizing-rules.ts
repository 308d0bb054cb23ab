import { telemetryKinds } from "#library/families.ts";
import { applicationServers } from "#src/core/component-api/rules/application-servers.ts";
import { downtimeMinutes } from "#src/core/component-api/rules/failure-impact.ts";
import { availabilityTargetOf } from "#src/core/design/slo-targets.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { formatDurationMs, formatMoney, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import { type StructuralRule, safeReductions } from "../evaluation/structural-rule.ts";

/** As a rule of thumb, one server is enough below this request rate. */
const lowTrafficPerSecond = 100;

/** For each component type, text that explains when a design needs it. */
const justifications: Readonly<Record<string, string>> = {
  "load-balancer": "a second instance for capacity or zero-downtime deployments",
  "api-gateway": "shared authentication and rate limits for multiple services",
  cdn: "to serve distant users, deliver large files, or absorb attacks",
};

/**
 * A load balancer, gateway, or CDN with no documented reason forwards under 100 req/s from clients to one instance
 * that could handle twice that.
 */
export const prematureIngress: StructuralRule = {
  id: "structure.early-entrance",
  category: "efficiency",
  harm: "hygiene",
  readsTotals: true,
  source: "Rule of thumb; Beck 1999, Extreme Programming Explained: simple design (citation not verified).",
  check: safeReductions(({ design }) =>
    design.nodes.flatMap(({ id, name, kind, definition, metrics, callers, callees }) => {
      const [call, other] = callees;
      const justification = justifications[kind];
      if (justification === undefined || call === undefined || other !== undefined || definition.reason !== undefined)
        return [];
      const { to } = call;
      const { demandPerSecond, monthlyCost, rateLimit } = metrics;
      const directUtilization = demandPerSecond / (to.metrics.capacityPerSecond ?? 0);
      const isSmall =
        design.load >= 1 &&
        demandPerSecond < lowTrafficPerSecond &&
        directUtilization > 0 &&
        directUtilization < utilizationTarget / 2;
      const isSingle =
        applicationServers.has(to.kind) && to.metrics.instances === 1 && to.settings["maxInstances"] == null;
      if (!isSmall || !isSingle || rateLimit !== null || callers.some(({ from }) => from.role !== "source")) return [];
      const finding = {
        nodes: [id],
        title: `${name} may not be needed yet`,
        evidence: { arrivalsPerSecond: demandPerSecond, utilizationWithout: directUtilization, monthlyCost },
        impact: `${to.name} could handle these ${formatRateOf(demandPerSecond)} directly. ${name} adds a point of failure${monthlyCost ? ` and costs ${formatMoney(monthlyCost)}/month` : ""}.`,
        detection: `Peak traffic is below ${formatRateOf(lowTrafficPerSecond)}.`,
        prevention: `Remove it unless you need ${justification}. If you do, document that as its reason.`,
      };
      return { finding, change: { without: id } };
    }),
  ),
};

/**
 * At this availability SLO or higher, one outage that goes unnoticed until users report it uses the yearly error
 * budget.
 */
const strictSlo = 0.9999;

/** An availability SLO is 99.99% or higher, but the design has no monitoring component. */
export const noMonitoring: StructuralRule = {
  id: "structure.not-watched",
  category: "configuration",
  harm: "hygiene",
  readsTotals: true,
  source:
    "Beyer et al. 2016, Site Reliability Engineering, ch. 6: monitoring distributed systems (citation not verified).",
  check: ({ design: { nodes, journeys, requirements }, stored }) => {
    const target = maxOf(journeys, ({ definition }) => availabilityTargetOf({ requirements }, definition) ?? 0);
    if (target < strictSlo || nodes.some(({ kind }) => telemetryKinds.has(kind))) return [];
    const allowedMs = downtimeMinutes(target) * 60_000;
    return [
      {
        nodes: [],
        at: stored.compiled.model.journeyIds,
        title: "The design has no monitoring or alerting",
        evidence: { target, allowedDowntimeMs: allowedMs },
        impact: `A ${formatPercent(target)} SLO allows ${formatDurationMs(allowedMs)} of downtime per year. One outage that users have to report lasts longer than that.`,
        detection: "Users report outages before the team detects them.",
        response: "Probe the busiest page externally once a minute.",
        prevention: "Monitor the error rate and latency of each journey, and page the on-call engineer.",
      },
    ];
  },
};
