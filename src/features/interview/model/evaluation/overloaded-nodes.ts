import { nodeName } from "#src/core/design/names.ts";
import type { JourneyReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { formatNumber } from "#src/core/util/format.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";

/** Returns the most overloaded node on a journey's sync path, if there is one. */
export function findOverloadedNode({ report }: AnalyzedDesign, { breakdown }: JourneyReport): NodeReport | undefined {
  const pathIds = new Set(breakdown.map(({ node }) => node));
  return report.nodes
    .filter(({ id, saturated, offeredUtilization }) => pathIds.has(id) && (saturated || offeredUtilization > 1))
    .toSorted((one, other) => other.offeredUtilization - one.offeredUtilization)[0];
}

const maxListedNodes = 3;

/**
 * Describes the overloaded nodes: "API needs 19× its capacity, Links 7.1×". Includes nodes that only an upstream
 * bottleneck protects from overload. Returns null if there are none.
 */
export function describeOverload({ design, report }: AnalyzedDesign): string | null {
  const overloaded = report.breakingLoads.filter(
    ({ node, load }, index, all) => load < 1 && all.findIndex((other) => other.node === node) === index,
  );
  const [first, ...others] = overloaded.slice(0, maxListedNodes).map(({ node, load }) => ({
    name: nodeName(design, node),
    times: `${formatNumber(1 / load, { digits: load > 0.9 ? 3 : 2 })}×`,
  }));
  if (first === undefined) return null;
  const more = others.map(({ name, times }) => `${name} ${times}`);
  return [`${first.name} needs ${first.times} its capacity`, ...more].join(", ");
}
