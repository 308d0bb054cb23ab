import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import type { QuestionMetricName, Test } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { formatPatterns } from "./match-nodes.ts";

const latencyAdvice =
  "Move the slowest call off the sync path with a queue, or cache its result. Every sync call adds to the latency.";
const capacityAdvice =
  "Add capacity to the component that saturates first, or reduce its load with a cache or a queue.";
const availabilityAdvice =
  "Add a spare instance or a replica to each component on the sync path. Their downtimes add up.";
const costAdvice = "Remove or shrink the most expensive component, or reduce its load with a cache.";

const adviceByMetric: Readonly<Record<QuestionMetricName, string>> = {
  p50Ms: latencyAdvice,
  p95Ms: latencyAdvice,
  p99Ms: latencyAdvice,
  availability: availabilityAdvice,
  answered:
    "Take the failing component off the sync path with a queue, or give the call a fallback, so that requests still succeed.",
  maxLoad: capacityAdvice,
  loadLimit: capacityAdvice,
  utilization: "Add capacity to the busiest component. Queueing delay grows quickly as utilization nears 100%.",
  capacityPerSecond: "Change the component's capacity to match its load.",
  units: "Add instances, so that the others can take the load if one fails.",
  monthlyCost: costAdvice,
  visits: "Answer these requests earlier in the path, such as from a cache, so that fewer reach this component.",
  lostWrites: "Replicate each write synchronously before you acknowledge it, so that a failover can't lose it.",
  drainMs: "Add consumers. A backlog drains only as fast as their spare capacity allows.",
  stampedeCalls:
    "Coalesce concurrent misses, or refresh hot keys before they expire, so that one request reloads each key.",
};

/** Returns what to change if neither the question nor the check gives more specific advice. */
export function defaultAdvice(test: Test, { at }: CheckResult, analyzed: AnalyzedDesign): string {
  const { design } = analyzed;
  switch (test.type) {
    case "figure":
      return adviceByMetric[test.figure];
    case "has": {
      const what = formatPatterns(analyzed, test.parts);
      if (test.atMost !== undefined) return `Reduce the ${what} count to ${test.atMost}.`;
      const path = test.reached === "later" ? "the async path" : "the route";
      const location = test.journey === undefined ? "the design" : `${path} of ${journeyPhrase(design, test.journey)}`;
      return `Add the missing ${what} to ${location}.`;
    }
    case "loss": {
      const failed = at.find((id) => design.nodes.has(id));
      const name = failed === undefined ? `the ${formatPatterns(analyzed, test.parts)}` : nodeName(design, failed);
      return `Make ${journeyPhrase(design, test.journey)} work without ${name}: call it asynchronously, cache its results, or add a fallback.`;
    }
    case "setting":
      return `Change the ${formatPatterns(analyzed, test.parts)}'s settings to meet this requirement.`;
    case "slos":
      return test.types.includes("budget")
        ? costAdvice
        : test.types.includes("availability")
          ? availabilityAdvice
          : latencyAdvice;
    case "data":
      return `Add a component that keeps the ${test.entity.plural}, and name it for them.`;
    case "stores":
      return "Keep each entity in a store that suits it.";
    case "finding":
      return "Fix the risk at the highlighted components.";
    case "all":
    case "any":
      return test.of[0] === undefined ? "" : defaultAdvice(test.of[0], { holds: false, at, found: "" }, analyzed);
  }
}
