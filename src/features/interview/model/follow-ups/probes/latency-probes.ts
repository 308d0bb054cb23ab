import { journeyName, nodeName } from "#src/core/design/names.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import { formatCount, formatDurationMs, formatRateOf } from "#src/core/util/format.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { connectedJourneys, roleOf } from "../../evaluation/analyzed-design.ts";
import { isWaitedFor } from "../../evaluation/is-waited-for.ts";
import { toleranceFactor } from "../../round/estimates.ts";
import { buildNodeChoice, loadedNodes, type Probe, type ProbeResults } from "../probe.ts";

export const latencyBreakdownProbe: Probe = {
  id: "where-time",
  dimension: "scale",
  from: "junior",
  generate: (analyzed) =>
    connectedJourneys(analyzed).flatMap(({ id, latencyMs: { mean }, breakdown, targets }): ProbeResults => {
      const spent = breakdown
        .filter(({ node }) => roleOf(analyzed, node) !== "source")
        .map(({ node, serviceMs, waitMs }) => ({ node, ms: serviceMs + (waitMs ?? 0) }))
        .toSorted(descending(({ ms }) => ms));
      const [largest] = spent;
      if (mean === null || largest === undefined) return [];
      // In a sketch, only a lone third party's latency stands out without knowing the assumed values.
      const lastThirdParty = spent.findLast(({ node }) => roleOf(analyzed, node) === "external");
      if (analyzed.sketch !== null && lastThirdParty !== largest) return [];
      const right = spent.filter(({ ms }) => ms >= 0.8 * largest.ms).map(({ node }) => node);
      const ranked = spent.map(({ node }) => node);
      const answer = buildNodeChoice(analyzed, ranked, right);
      if (answer === null) return [];
      const times = spent
        .slice(0, 3)
        .map(({ node, ms }) => `${formatDurationMs(ms)} in ${nodeName(analyzed.design, node)}`);
      const networkMs = sumBy(breakdown, (hop) => hop.networkMs);
      return {
        of: id,
        text: `"${journeyName(analyzed.design, id)}" has a mean latency of ${formatDurationMs(mean)}. Excluding the network, which component contributes the most?`,
        about: [id],
        weight: targets.every(({ met }) => met) ? 0.3 : 0.9,
        answer,
        worked: `On average, a request spends ${formatShortList(times)}. The network adds ${formatDurationMs(networkMs)}.`,
        shows: right,
      };
    }),
};

export const backlogDrainProbe: Probe = {
  id: "stopped-workers",
  dimension: "failure",
  from: "mid",
  generate: (analyzed) =>
    loadedNodes(analyzed).flatMap(({ id, backlog, demandPerSecond, capacityPerSecond }): ProbeResults => {
      const drainMs = backlog?.outageMinute.drainMs;
      // A server that also answers requests has no single backlog.
      if (backlog === null || backlog.limitedBy || !drainMs || isWaitedFor(analyzed, id)) return [];
      const name = nodeName(analyzed.design, id);
      return {
        of: id,
        text: `${name} receives ${formatRateOf(demandPerSecond, "msg")} and can process ${formatRateOf(capacityPerSecond, "msg")}. After a 1-minute outage, how long does the backlog take to drain?`,
        about: [id],
        weight: 0.3 + drainMs / 600_000,
        answer: { type: "number", value: drainMs, unit: "ms", factor: toleranceFactor },
        worked: `The backlog grows to ${formatCount(backlog.outageMinute.backlog)} messages in that minute. New messages keep arriving, so ${name} drains it with only its spare capacity, in ${formatDurationMs(drainMs)}.`,
        shows: [id, ...backlog.brokers],
      };
    }),
};

export const retryAmplificationProbe: Probe = {
  id: "asks-again",
  dimension: "failure",
  from: "senior",
  generate: (analyzed) =>
    connectedJourneys(analyzed)
      .filter(({ retryAmplification }) => retryAmplification > 1)
      .map(({ id, retryAmplification: times }) => ({
        of: id,
        text: `Suppose that every attempt times out, and no retry budget applies. How many attempts can one "${journeyName(analyzed.design, id)}" request cause at the last service in the call chain?`,
        about: [id],
        weight: 0.3 + times / 20,
        answer: { type: "number", value: times, unit: "count", factor: 1.2 },
        worked: `Retries multiply at each layer, so one request can become ${formatCount(times)} attempts. A retry budget lets only a few requests do that.`,
      })),
};
