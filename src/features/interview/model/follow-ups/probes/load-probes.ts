import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { formatLoadMultiple } from "#src/core/metrics/headline-metrics.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { idsOf, unique } from "#src/core/util/collections.ts";
import { formatCount, formatMoney } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import { type AnalyzedDesign, roleOf } from "../../evaluation/analyzed-design.ts";
import { isWaitedFor } from "../../evaluation/is-waited-for.ts";
import { tieFactor } from "../../evaluation/overloaded-nodes.ts";
import { toleranceFactor } from "../../round/estimates.ts";
import { deriveRate } from "../derive-rate.ts";
import { buildNodeChoice, handlesPeakLoad, loadedNodes, type Probe, type ProbeResults } from "../probe.ts";

/** Lists node IDs in the order that they saturate, followed by the nodes that never do. */
const nodesBySaturationLoad = (analyzed: AnalyzedDesign): readonly string[] => [
  ...analyzed.report.breakingLoads.map(({ node }) => node),
  ...idsOf(loadedNodes(analyzed)),
];

export const bottleneckProbe: Probe = {
  id: "fills-first",
  needsSizes: true,
  dimension: "scale",
  from: "junior",
  generate(analyzed) {
    const { design, report } = analyzed;
    const [first] = report.breakingLoads;
    if (first === undefined) return [];
    const right = report.breakingLoads.filter(({ load }) => load <= first.load * tieFactor).map(({ node }) => node);
    const answer = buildNodeChoice(analyzed, nodesBySaturationLoad(analyzed), right);
    if (answer === null) return [];
    const next = report.breakingLoads.find(({ node }) => !right.includes(node));
    const names = formatShortList(unique(nodeNames(design, right)));
    const nextNote =
      next === undefined
        ? ""
        : ` ${nodeName(design, next.node)} is next, at ${formatLoadMultiple(report, next.load)} peak load.`;
    const idle = itemById(report.nodes, first.node)?.backlog?.idleInstances ?? 0;
    const explanation =
      idle === 0 ? "" : ` It has more instances than partitions, which leaves ${formatCount(idle)} idle.`;
    const shortfallNote = first.load < 1 ? ", so the design can't handle the peak yet" : "";
    return {
      text: "As load ramps up from zero, which component saturates first?",
      weight: 1 / Math.max(1, first.load),
      answer,
      worked: `${names} ${right.length > 1 ? "saturate" : "saturates"} at ${formatLoadMultiple(report, first.load)} peak load${shortfallNote}.${explanation}${nextNote}`,
      shows: right,
    };
  },
};

export const requestRateProbe: Probe = {
  id: "rate-at",
  dimension: "numbers",
  from: "junior",
  generate(analyzed) {
    const { design } = analyzed;
    const condition = handlesPeakLoad(analyzed) ? "" : ", if every component keeps up";
    return loadedNodes(analyzed)
      .filter((node) => ["store", "external"].includes(roleOf(analyzed, node.id) ?? "") || isOverloaded(node))
      .flatMap(({ id, demandUtilization }): ProbeResults => {
        const derived = deriveRate(analyzed, id);
        // A sketch rarely says how async work is divided, such as among notification channels.
        if (derived === null || (analyzed.sketch !== null && !isWaitedFor(analyzed, id))) return [];
        return {
          of: id,
          text: `${derived.assumption}How many requests per second reach ${derived.receiver} at peak load${condition}?`,
          about: [id],
          weight: 0.3 + 0.4 * Math.min(1, demandUtilization),
          answer: { type: "number", value: derived.ratePerSecond, unit: "per second", factor: toleranceFactor },
          worked: `${nodeName(design, id)} receives ${derived.terms}.`,
        };
      });
  },
};

export const doubleLoadCostProbe: Probe = {
  id: "double-cost",
  needsSizes: true,
  dimension: "reasons",
  from: "mid",
  generate(analyzed) {
    const { monthlyTotal: now, doubledMonthlyTotal: doubled } = analyzed.report.cost;
    if (!handlesPeakLoad(analyzed) || !now || !doubled) return [];
    const explanation =
      doubled < now * 1.8
        ? "The cost less than doubles because some components already have headroom."
        : "There's little headroom, so cost grows with load.";
    return {
      text: `Your design costs ${formatMoney(analyzed.report.cost.monthlyTotal, analyzed.report.cost)}/month at list prices. What does it cost at 2× the load, with every component that can scale out below the utilization target?`,
      weight: 0.25,
      answer: { type: "number", value: doubled, unit: "dollars", factor: 1.5 },
      worked: doubled < now * 1.01 ? "The same as now. Those components already have enough headroom." : explanation,
    };
  },
};
