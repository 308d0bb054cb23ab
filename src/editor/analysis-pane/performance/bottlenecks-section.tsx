import type { ReactElement } from "react";
import { bottleneckRows, describeBottlenecks, formatSaturationPoint } from "#src/analysis/metrics/bottleneck-rows.ts";
import { formatUtilization } from "#src/core/util/format.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { caption } from "#src/io/report/document.ts";
import type { ReportContext } from "#src/io/report/report-context.ts";
import { dataTable, loadTones, type TableRow } from "#src/io/report/tables/data-table.ts";
import { PaneSection } from "../pane-section.tsx";

const maxRows = 3;

export function BottlenecksSection({ design, report }: Pick<ReportContext, "design" | "report">): ReactElement {
  const rows = bottleneckRows(design, report, maxRows).map((row): TableRow => {
    const { id, members, name, utilization, state, blockedBy, saturatesAtPerSecond } = row;
    const text = formatSaturationPoint(report, row);
    return {
      Component: { text: name, nodes: members },
      Utilization: { text: blockedBy ? "Blocked" : formatUtilization(utilization), tone: loadTones[state] },
      "Saturates at":
        saturatesAtPerSecond === null
          ? text
          : { text, metric: { of: "breaking-load", id, figure: "load" }, metricTitle: "saturation point" },
    };
  });
  const notes = caption(...describeBottlenecks(design, report, maxRows));
  const blocks = [...dataTable("First components to saturate", rows), ...notes];
  return (
    <PaneSection id="bottlenecks">
      <BlockView blocks={blocks.length > 0 ? blocks : caption("No component limits the throughput.")} />
    </PaneSection>
  );
}
