import { meanCalls } from "#src/analysis/compile/resolve/call-plan.ts";
import { fails, hangMinutesPerYear } from "#src/core/component-api/rules/failure-impact.ts";
import { instancesOf } from "#src/core/component-api/rules/node-queries.ts";
import type { CallFacts, JourneyFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { allRequestsOf, edgeFix, formatNameList, listNames } from "#src/core/component-api/rules/rule-helpers.ts";
import { edgeSettingsOf } from "#src/core/design/edge-settings.ts";
import { descending, maxBy, sumBy, unique } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatPercent, formatRateOf } from "#src/core/util/format.ts";
import type { StructuralRule } from "../evaluation/structural-rule.ts";
import { hazardRule, nodeRule } from "../evaluation/structural-rule.ts";

/** As a rule of thumb, a batch API isn't worthwhile below this call count or this fraction of a journey's latency. */
const minSequentialCalls = 5;
const minLatencyFraction = 0.25;
/** Maximum value of the `callsPerTrip` setting. */
const maxCallsPerTrip = 10_000;

/**
 * A component calls another at least five times per request, and those calls take at least 25% of the latency. In a
 * sketch, ten calls always count.
 */
export const sequentialCalls: StructuralRule = {
  id: "structure.calls-in-turn",
  category: "efficiency",
  harm: "degradation",
  metric: "latency",
  source: "Fowler 2002, Patterns of Enterprise Application Architecture: remote facade (citation not verified).",
  check: ({ design }) =>
    design.nodes
      // A dashboard runs its queries concurrently.
      .filter(({ role, kind }) => role === "server" && kind !== "monitoring")
      .flatMap(({ callees }) => callees)
      .filter(({ mode, calls, followsRoutes }) => mode === "synchronous" && (followsRoutes || calls !== 1))
      .flatMap((call) => {
        const worst = maxBy(
          call.from.visits.flatMap(({ journey }) =>
            call.from
              .calleesFor(journey.id)
              .filter(
                ({ id, condition }) => id === call.id && (condition === "always" || condition === journey.operation),
              )
              .flatMap((made) => measureSequentialCalls(made, journey)),
          ),
          (item) => item.shareOfTime,
        );
        if (worst === undefined) return [];
        const { journey, lookups, calls, callsMs, shareOfTime } = worst;
        const { from, to } = call;
        const isFast =
          shareOfTime < minLatencyFraction || (from.definition.guessed && callsMs < (journey.targets[0]?.ms ?? 0) / 10);
        // A default service time can't show that this many calls are cheap.
        if (isFast && !(to.definition.guessed && calls >= 2 * minSequentialCalls)) return [];
        return {
          nodes: [from, to],
          edges: [call],
          at: [call],
          // Every call is exposed to each slowdown of the callee.
          budgetImpact: {
            journeys: allRequestsOf([journey]),
            degraded: shareOfTime,
            minutesPerYear: calls * hangMinutesPerYear,
          },
          harm: journey.targets.length === 0 ? "hygiene" : "degradation",
          title: `${from.name} makes ${formatCount(calls)} sequential calls to ${to.name}`,
          evidence: { calls, callsMs, shareOfTime },
          impact: `These calls take ${formatDurationMs(callsMs)}, or ${formatPercent(shareOfTime, { digits: 2 })} of the latency of ${journey.name}. Any per-call delay is multiplied by ${formatCount(calls)}.`,
          detection: `Traces of ${journey.name} show a staircase of calls to ${to.name}.`,
          response: "Run independent calls in parallel.",
          prevention: `Batch the calls to ${to.name} into one request.`,
          fix: edgeFix(
            `Batch ${formatCount(Math.min(maxCallsPerTrip, lookups))} calls to ${to.name} per round trip`,
            [call],
            { callsPerTrip: Math.min(maxCallsPerTrip, Math.ceil(lookups)) },
          ),
        };
      }),
};

/** Returns an empty array if there are only a few calls, or if the journey doesn't wait for all of them. */
function measureSequentialCalls(call: CallFacts, journey: JourneyFacts) {
  const { to, definition, networkMs, callsPerTrip } = call;
  const { concurrentCalls = 1 } = edgeSettingsOf(definition);
  const lookups = meanCalls(call, journey.id);
  const callsAtOnce = callsPerTrip * concurrentCalls;
  const calls = callsAtOnce > 1 ? Math.ceil(lookups / callsAtOnce) : lookups;
  if (calls < minSequentialCalls) return [];
  const visits = journey.breakdown.find(({ node }) => node === to.id)?.visits ?? 0;
  const [journeyMs, perCallMs] = [journey.latencyMs.mean, to.metrics.residenceMs.mean];
  if (journeyMs === null || perCallMs === null || visits < 0.999 * calls) return [];
  const callsMs = calls * (perCallMs + networkMs);
  return [{ journey, lookups, calls, callsMs, shareOfTime: Math.min(1, callsMs / journeyMs) }];
}

/** Estimate: once a year, an import, backup, or traffic spike saturates the disks for 30 minutes. */
const contentionMinutesPerYear = 30;

/** Data stores of different types use the same block storage. */
export const sharedDisk = nodeRule({
  id: "structure.shared-disk",
  category: "coupling",
  harm: "degradation",
  reads: "spare-capacity",
  source: "Gregg 2020, Systems Performance, ch. 9: disks (citation not verified).",
  appliesTo: ({ kind }) => kind === "block-storage",
  check({ id, name, callers, metrics }) {
    const calls = callers
      .filter(({ from, callsPerSecond }) => from.role === "store" && callsPerSecond > 0)
      .sort(descending((call) => call.callsPerSecond));
    const [busiest] = calls;
    const other = calls.find(({ from }) => from.kind !== busiest?.from.kind);
    if (busiest === undefined || other === undefined || metrics.capacityPerSecond === null) return null;
    const sparePerSecond = metrics.capacityPerSecond - metrics.demandPerSecond;
    return {
      nodes: calls.map(({ from }) => from),
      at: [id],
      budgetImpact: fails(contentionMinutesPerYear),
      title: `${formatNameList(calls.map(({ from }) => from.name))} share ${name}`,
      evidence: { stores: calls.length, sparePerSecond },
      impact: `The disks have ${formatRateOf(sparePerSecond, "operations")} of headroom. If ${other.from.name} uses it up or the disks slow down, requests to ${busiest.from.name} slow down too.`,
      detection: `${busiest.from.name} responds slowly while its CPU is idle.`,
      response: "Pause nonurgent work, such as imports, backups, and copy jobs.",
      prevention: `Give ${busiest.from.name} dedicated disks.`,
    };
  },
});

/** More server instances use a block storage component than it has volumes. */
export const sharedVolume = hazardRule({
  id: "structure.shared-volume",
  category: "configuration",
  harm: "data-loss",
  source: "Amazon EC2 API reference: MultiAttachEnabled; Microsoft Learn, Share an Azure managed disk.",
  check(node) {
    if (node.kind !== "block-storage") return null;
    const servers = unique(node.callers.map(({ from }) => from)).filter(({ role }) => role === "server");
    const instances = sumBy(servers, instancesOf);
    if (instances <= instancesOf(node)) return null;
    return {
      nodes: servers,
      isConfigured: true,
      title: `${formatCount(instances)} instances of ${listNames(servers)} share ${node.name}`,
      evidence: { instances, volumes: instancesOf(node) },
      impact:
        "A block volume normally attaches to one machine. Sharing it takes multi-attach and a cluster file system, or concurrent writes corrupt it. Amazon EBS allows that only for io1 and io2 volumes, with up to 16 instances in one zone.",
      detection: "New instances can't attach the volume.",
      prevention: "Keep shared files in file or object storage, or give each instance its own volume.",
    };
  },
});
