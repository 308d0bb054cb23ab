import type { Design } from "#src/core/design/document.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { isBacklogged } from "#src/core/engine/model/journey-outcome.ts";
import { pathMetrics } from "#src/core/metrics/definitions/path-metrics.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { required } from "#src/core/util/required.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { usePaths } from "#src/editor/shared/journeys/use-paths.ts";
import { type Blocks, caption, firstItems, titled, titledList } from "#src/io/report/document.ts";
import { dataTable, metricCells } from "#src/io/report/tables/data-table.ts";
import { latencyTable } from "#src/io/report/tables/latency-tables.ts";
import type { JourneyViewProps } from "../journey-choice.tsx";
import { chainCalls, findPathCalls, type PathCall, splitSharedCalls } from "./path-calls.ts";

const initialRows = 6;
const maxChains = 8;

/** Shows the routes that a journey's requests take, and where their mean latency goes. */
export function RequestPaths({ design, journey }: JourneyViewProps) {
  usePaths(journey.id);
  const noPaths = journey.arePathsPending === true ? "Computing the paths." : "No paths were computed.";
  const breakdown = isBacklogged(journey.outcome)
    ? caption("A component on this journey is overloaded, so latency is unbounded.")
    : latencyTable(design, journey);
  return (
    <BlockView
      blocks={[
        ...(journey.paths.length === 0 ? caption(noPaths) : pathTable(design, journey)),
        ...titled(3, "Mean latency breakdown", breakdown),
      ]}
      maxRows={initialRows}
    />
  );
}

function pathTable(design: Design, journey: JourneyReport): Blocks {
  const calls = findPathCalls(
    design,
    journey.paths.map(({ nodes }) => nodes),
  );
  const { shared, own } = splitSharedCalls(calls);
  const rows = journey.paths.map((path, index) => ({
    [shared.length === 0 ? "Calls" : "Additional calls"]: {
      text: path.isRest === true ? "All other paths" : formatChains(design, own[index]).join("\n") || "None",
      nodes: path.nodes,
      edges: required(calls[index], "calls of a path").map(({ edge }) => edge),
    },
    ...metricCells(pathMetrics, path, { of: "path", journey: journey.id, path: index }).columns("share", "p50", "p99"),
  }));
  return [...titledList("Every request", formatChains(design, shared)), ...dataTable("Paths", rows)];
}

/** Returns a line for each chain of calls, so that every arrow is a real connection. */
function formatChains(design: Design, calls: readonly PathCall[] = []): readonly string[] {
  return firstItems(
    chainCalls(calls).map((chain) => nodeNames(design, chain).join(" → ")),
    maxChains,
  );
}
