import { journeyPhrase } from "#src/core/design/names.ts";
import { samplerOf } from "#src/core/engine/latency/tail-sampler.ts";
import { describeEdgeCalls, nameOf } from "../resolve/display-names.ts";
import {
  edgeWarnings,
  ignoredBurstsWarning,
  nodesThatIgnoreBursts,
  nodeWarnings,
  randomArrivalsWarning,
} from "../unmodeled-settings.ts";
import type { GapContext, ModelGap } from "./model-gap.ts";
import { busyStations, lateFraction } from "./queueing-gaps.ts";

/** If 1% of requests are shed or canceled, they include everything beyond the p99. */
const TAIL_FRACTION = 0.01;

/** Finds the settings that only the simulator models, if they have an effect at this load. */
export function ignoredSettingGaps(context: GapContext): readonly ModelGap[] {
  const { resolved, model, callsOfEdge } = context.compiled;
  const busy = busyStations(context);
  const atNodes = busy.flatMap(({ node, share, result: { waitDistribution } }): readonly ModelGap[] => {
    const owner = resolved.nodes[node];
    if (owner === undefined || waitDistribution === null) return [];
    const { order, shedding } = nodeWarnings(owner);
    const shed = shedding === null ? 0 : samplerOf(waitDistribution).at(owner.serving?.shedAfterMs ?? 0, "after");
    return [
      ...(order === null
        ? []
        : [{ node, error: share, reason: `${nameOf(owner)} serves the newest request first`, warnings: [order] }]),
      ...(shedding === null
        ? []
        : [
            {
              node,
              error: share * Math.min(1, shed / TAIL_FRACTION),
              reason: `${nameOf(owner)} sheds load`,
              warnings: [shedding],
            },
          ]),
    ];
  });
  const atEdges = resolved.edges.flatMap((edge): readonly ModelGap[] => {
    const warnings = edgeWarnings(edge);
    const target = busy.find(({ node }) => node === edge.target.index);
    const site = model.calls[callsOfEdge[edge.index]?.[0] ?? -1];
    if (warnings.length === 0 || target === undefined || site === undefined || site.timeoutMs === null) return [];
    const error = target.share * Math.min(1, lateFraction(context, site, site.timeoutMs) / TAIL_FRACTION);
    const policy = edge.cancelOnTimeout ? "are canceled on timeout" : "have a retry budget";
    return [{ node: target.node, error, reason: `${describeEdgeCalls(edge)} ${policy}`, warnings }];
  });
  return [...atNodes, ...atEdges, ...arrivalGaps(context, busy)];
}

function arrivalGaps({ compiled, solution }: GapContext, busy: ReturnType<typeof busyStations>): readonly ModelGap[] {
  return [...compiled.resolved.design.journeys.values()].flatMap((journey, index): readonly ModelGap[] => {
    const pattern = journey.arrivals?.pattern;
    const hasBursts = compiled.model.journeys[index]?.bursts !== undefined;
    if (!hasBursts && pattern !== "deterministic" && pattern !== "trace") return [];
    const name = journeyPhrase(compiled.resolved.design, journey.id);
    const queues = busy.filter(({ node }) => solution.journeys[index]?.breakdown.some((row) => row.node === node));
    if (pattern === "deterministic" || pattern === "trace") {
      const warnings = [randomArrivalsWarning(name, pattern)];
      return queues.map(({ node, share }) => ({
        node,
        error: share,
        reason: `the arrivals of ${name} aren't random`,
        warnings,
      }));
    }
    // The formulas are close for bursts at one plain queue, but treat the backlogs of two queues as independent.
    const inSeries = queues.length > 1 ? queues : [];
    return [
      ...inSeries.map(({ node, share }) => ({
        node,
        error: share / 2,
        reason: `the bursts of ${name} fill several queues at once`,
      })),
      ...queues
        .filter(({ node }) => nodesThatIgnoreBursts(compiled, index).has(node))
        .map(({ node, name: nodeName, share }) => ({
          node,
          error: share,
          reason: `no formula covers the bursts of ${name} at ${nodeName}`,
          warnings: [ignoredBurstsWarning(compiled, journey, node)],
        })),
    ];
  });
}
