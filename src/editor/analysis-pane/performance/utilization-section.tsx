import { type ReactNode, useState } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { instanceCountSettings } from "#src/core/compile/instance-count-settings.ts";
import { replicatedShards } from "#src/core/compile/resolve/replica-topology.ts";
import { formatInstanceSettings } from "#src/core/component-api/rules/fixes.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { nodeMetrics } from "#src/core/metrics/definitions/node-metrics.ts";
import { formatNodeUtilization, loadStateOf } from "#src/core/metrics/text/utilization-text.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatCountOf } from "#src/core/util/plurals.ts";
import { createMetricCells } from "#src/editor/shared/metric-cells.tsx";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Gauge } from "#src/editor/widgets/charts/gauge.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { ComponentLabel } from "../component-label.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { useHighlight } from "../use-highlight.ts";
import styles from "./performance.module.css";

const initialRows = 5;
const rowsPerPage = 50;

const columnSets = [
  { value: "capacity", label: "Capacity" },
  { value: "queueing", label: "Queueing" },
] as const;

type ColumnSet = (typeof columnSets)[number]["value"];

interface UtilizationSectionProps {
  readonly design: Design;
  readonly report: AnalysisReport;
  readonly aside: ReactNode;
}

/** Lists each component's utilization with its capacity or its queueing delay, busiest first. */
export function UtilizationSection({ design, report, aside }: UtilizationSectionProps) {
  const highlight = useHighlight();
  const selectedId = useSession(({ selectedNodes }) => (selectedNodes.size === 1 ? [...selectedNodes][0] : null));
  const [maxRows, setMaxRows] = useState(initialRows);
  const [columnSet, setColumnSet] = useState<ColumnSet>("capacity");
  const rows = report.nodes.filter((node) => node.capacityPerSecond !== null);
  if (rows.length === 0) {
    return (
      <PaneSection id="utilization">
        <PaneNote>No component handles requests yet. Connect a client to a service, database, or queue.</PaneNote>
      </PaneSection>
    );
  }
  const hiddenCount = rows.length - maxRows;
  return (
    <PaneSection id="utilization" aside={aside}>
      <div className={styles["utilization"]}>
        <Table
          caption="Utilization by component"
          columns={columnsFor(design, columnSet)}
          rows={rows}
          maxRows={maxRows}
          rowKey={(row) => row.id}
          initialSort={{ columnId: "utilization", direction: "descending" }}
          selectedKey={selectedId ?? null}
          onSelect={(id) => highlight([id])}
        />
      </div>
      <div className={styles["footer"]}>
        {rows.length > initialRows ? (
          <PaneLink onClick={() => setMaxRows(hiddenCount > 0 ? maxRows + rowsPerPage : initialRows)}>
            {hiddenCount > 0 ? `Show ${Math.min(hiddenCount, rowsPerPage)} more` : "Show fewer"}
          </PaneLink>
        ) : null}
        <SegmentedControl label="Columns" value={columnSet} options={columnSets} onChange={setColumnSet} />
      </div>
    </PaneSection>
  );
}

function columnsFor(design: Design, columnSet: ColumnSet): readonly Column<NodeReport>[] {
  const { cell, column } = createMetricCells(
    nodeMetrics,
    ({ id }: NodeReport, figure) => ({ of: "node", id, figure }),
    ({ id }) => nodeName(design, id),
  );
  const delayColumn = (id: "waitMs.mean" | "waitMs.p99", header: string): Column<NodeReport> =>
    column(id, {
      header,
      sortValue: (row) => nodeMetrics[id].read(row) ?? Number.POSITIVE_INFINITY,
      cell: (row) => cell(row, id, row.saturated && row.waitMs.mean === null ? "Unbounded" : undefined),
    });
  const details =
    columnSet === "capacity"
      ? [
          column("demandPerSecond", { sortValue: (row) => row.demandPerSecond }),
          column("capacityPerSecond", { sortValue: (row) => row.capacityPerSecond }),
          column("headroom", { hideIfNarrow: true, sortValue: (row) => row.headroom }),
        ]
      : [
          delayColumn("waitMs.mean", "Mean"),
          delayColumn("waitMs.p99", "p99"),
          column("queueLength", { hideIfNarrow: true, sortValue: (row) => row.queueLength }),
        ];
  return [
    {
      id: "name",
      header: "Component",
      sortValue: (row) => nodeName(design, row.id),
      cell: (row) => (
        <ComponentLabel
          id={row.id}
          name={nodeName(design, row.id)}
          caption={
            row.blockedBy === undefined ? (
              <InstanceCount design={design} row={row} />
            ) : (
              formatNodeUtilization(design, row)
            )
          }
        />
      ),
    },
    column("utilization", {
      sortValue: (row) => row.demandUtilization,
      cell: (row) => (
        <span className={styles["gauge"]} data-state={loadStateOf(row)}>
          <Gauge utilization={row.demandUtilization} state={loadStateOf(row)} />
          {cell(row, "utilization", undefined, true)}
        </span>
      ),
    }),
    ...details,
  ];
}

const formatInstances = (count: number): string => formatCountOf(count, "instance");

/** Shows a component's instance count. If it's too low for the utilization target, a link sets the required count. */
function InstanceCount({ design, row }: { readonly design: Design; readonly row: NodeReport }) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const node = design.nodes.get(row.id);
  const kind = catalog.get(node?.kind ?? "");
  const serving = kind?.serving(node?.settings ?? {});
  const instances = row.autoSized ? row.instances : (serving?.instances ?? null);
  if (node === undefined || instances === null || !kind?.form.some((field) => field.name === "instances")) {
    return kind?.title ?? "Read replicas";
  }
  const name = nodeName(design, row.id);
  if (row.instances !== null && serving?.autoscaling !== undefined) {
    return (
      <MetricLink metric={{ of: "work", id: row.id, figure: "instances" }} label={`active instances of ${name}`}>
        {formatInstances(row.instances)} active
      </MetricLink>
    );
  }
  const shards = replicatedShards(design, catalog, row.id);
  const perShard = shards > 1 ? " per shard" : "";
  const needed = Math.ceil((row.instancesRecommended ?? 0) / shards);
  if (needed <= instances || isReadOnly) return `${formatInstances(instances)}${row.autoSized ? ", auto" : perShard}`;
  const settings = instanceCountSettings(node, kind, needed);
  const label = `Scale ${name} to ${formatInstanceSettings(settings)}${perShard}`;
  return (
    <PaneLink
      aria-label={label}
      onClick={(event) => {
        event.stopPropagation();
        session.runOrNotify(label, applyEdit, { edit: { nodeSettings: { [row.id]: settings } }, kinds: kindDirectory });
      }}
    >
      Scale {formatCount(instances)} → {formatCount(needed)}
      {perShard}
    </PaneLink>
  );
}
