import { Fragment, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { metricHeading } from "#src/core/metrics/definitions/metric-definition.ts";
import { hopMetrics, pathMetrics } from "#src/core/metrics/definitions/path-metrics.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { formatCompactDuration, formatCompactPercent } from "#src/core/util/format.ts";
import { usePaths } from "#src/editor/shared/journeys/use-paths.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { Waterfall } from "#src/editor/widgets/charts/waterfall.tsx";
import { Table } from "#src/editor/widgets/table.tsx";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";
import { useHighlight } from "../use-highlight.ts";
import type { JourneyViewProps } from "./journey-view.ts";
import { chainCalls, findPathCalls, type PathCall, splitSharedCalls } from "./path-calls.ts";
import styles from "./request-paths.module.css";
import { waterfallHops } from "./waterfall-hops.ts";

type Props = Omit<JourneyViewProps, "report">;

const initialPaths = 5;
const maxChains = 8;
const pathColumns = ["share", "p50", "p99"] as const;

/** Shows the routes that a journey's requests take, and where their mean latency goes. */
export function RequestPaths({ design, journey }: Props) {
  const highlight = useHighlight();
  usePaths(journey.id);
  const hops = waterfallHops(journey);
  return (
    <>
      {journey.paths.length === 0 ? (
        <PaneNote>{journey.arePathsPending === true ? "Computing the paths." : "No paths were computed."}</PaneNote>
      ) : (
        <PathTable design={design} journey={journey} />
      )}
      <h4 className={styles["heading"]}>Mean latency breakdown</h4>
      {journey.saturated ? (
        <PaneNote>A component on this journey is overloaded, so latency is unbounded.</PaneNote>
      ) : (
        <>
          <Waterfall
            label="Mean latency by component"
            hops={hops.map((hop) => ({
              ...hop,
              label: `${hop.alternativeTo === null ? "" : "or "}${nodeName(design, hop.id)}`,
            }))}
            totalMs={journey.latencyMs.mean ?? 0}
            onSelect={(id) => highlight([id])}
          />
          {hops.some(({ alternativeTo }) => alternativeTo !== null) ? (
            <PaneNote>Alternatives start together. Each time is weighted by its percentage of requests.</PaneNote>
          ) : null}
          <PaneDetails summary="Latency breakdown table">
            <BreakdownTable design={design} journey={journey} />
          </PaneDetails>
        </>
      )}
    </>
  );
}

function PathTable({ design, journey }: Props) {
  const highlight = useHighlight();
  const [isExpanded, setExpanded] = useState(false);
  const hiddenCount = journey.paths.length - initialPaths;
  const calls = findPathCalls(
    design,
    journey.paths.map(({ nodes }) => nodes),
  );
  const { shared, own } = splitSharedCalls(calls);
  const edgesOf = (index: number) => (calls[index] ?? []).map(({ edge }) => edge);
  return (
    <>
      {shared.length === 0 ? null : (
        <p className={styles["shared"]}>
          <span>Every request</span> <Chains design={design} calls={shared} />
        </p>
      )}
      <table className={styles["paths"]} aria-label="Paths">
        <thead>
          <tr>
            <th scope="col">{shared.length === 0 ? "Calls" : "Additional calls"}</th>
            {pathColumns.map((figure) => (
              <th key={figure} scope="col">
                {metricHeading(pathMetrics[figure])}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {journey.paths.slice(0, isExpanded ? undefined : initialPaths).map((path, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a path's index is its ID in the report.
            <tr key={index}>
              <td>
                <button type="button" onClick={() => highlight(path.nodes, edgesOf(index))}>
                  {path.isRest === true ? "All other paths" : <Chains design={design} calls={own[index] ?? []} />}
                </button>
              </td>
              {pathColumns.map((figure) => (
                <td key={figure}>
                  <MetricLink
                    metric={{ of: "path", journey: journey.id, path: index, figure }}
                    label={`${metricHeading(pathMetrics[figure])} of path ${index + 1}`}
                    strong={figure === "share"}
                  >
                    {figure === "share"
                      ? formatCompactPercent(path.share, { digits: 2 })
                      : formatCompactDuration(path.latencyMs[figure], { digits: 2 })}
                  </MetricLink>
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {hiddenCount > 0 ? (
        <PaneLink onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? "Show fewer" : `Show ${hiddenCount} more`}
        </PaneLink>
      ) : null}
    </>
  );
}

/** Puts each chain of calls on its own line, so that every arrow is a real connection. */
function Chains({ design, calls }: { readonly design: Design; readonly calls: readonly PathCall[] }) {
  const chains = chainCalls(calls);
  if (chains.length === 0) return "None";
  return (
    <>
      {chains.slice(0, maxChains).map((chain) => (
        <span key={chain.join(" ")} className={styles["chain"]}>
          {chain.map((id, index) => (
            <Fragment key={`${chain[index - 1]} ${id}`}>
              {index === 0 ? null : <span className={styles["arrow"]}> → </span>}
              <bdi>{nodeName(design, id)}</bdi>
            </Fragment>
          ))}{" "}
        </span>
      ))}
      {chains.length > maxChains ? `and ${chains.length - maxChains} more` : null}
    </>
  );
}

function BreakdownTable({ design, journey }: Props) {
  const { column } = createMetricCells(
    hopMetrics,
    ({ node }: JourneyReport["breakdown"][number], figure) => ({ of: "hop", journey: journey.id, node, figure }),
    ({ node }) => nodeName(design, node),
  );
  return (
    <Table
      caption="Mean calls and time per request, by component"
      columns={[
        { id: "component", header: "Component", cell: ({ node }) => nodeName(design, node) },
        column("visits"),
        column("networkMs"),
        column("waitMs"),
        column("serviceMs", { header: "Service" }),
      ]}
      rows={journey.breakdown}
      rowKey={({ node }) => node}
    />
  );
}
