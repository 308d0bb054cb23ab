import { Scaling } from "lucide-react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { setSetting } from "#src/core/design/commands/set-setting.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { loadStateOf } from "#src/core/metrics/appearance/node-appearance.ts";
import type { MetricNameOf } from "#src/core/metrics/definitions/explain-metric.ts";
import { formatMetricCompact, metricHeading } from "#src/core/metrics/definitions/metric-definition.ts";
import { nodeMetrics } from "#src/core/metrics/definitions/node-metrics.ts";
import { type NodeReport, utilizationTarget } from "#src/core/results/analysis-report.ts";
import { formatCount, formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { MetricLink } from "#src/editor/shared/metric-link.tsx";
import { isPlannerOpenSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { Gauge } from "#src/editor/widgets/gauge.tsx";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import styles from "../pane.module.css";
import { PlannerDialog } from "./planner-dialog.tsx";
import { useHighlight } from "../use-highlight.ts";

/** Shows each component's arrival rate, capacity, and the instances required to meet the utilization target. */
export function CapacityTab() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const selected = useSession((state) => state.selectedNodes);
  const highlight = useHighlight();
  const session = useSessionCommands();
  const isPlanning = useUi(isPlannerOpenSlice);
  const setPlanning = (isOpen: boolean) => uiStore(session).set(isPlannerOpenSlice, isOpen);
  const rows = (report?.nodes ?? []).filter((node) => node.capacityPerSecond !== null);
  if (report === null || rows.length === 0) {
    return (
      <EmptyState title="No components handle requests yet">
        Add a service, database, or queue, and connect a client to it.
      </EmptyState>
    );
  }
  const [selectedId] = selected;
  return (
    <div className={styles["page"]}>
      <section className={classNames(styles["section"], styles["capacity"])}>
        <h3>
          Capacity at {formatMultiple(report.load)} peak load
          <span>utilization target: {formatPercent(utilizationTarget)}</span>
        </h3>
        <div>
          <Button size="small" icon={<Scaling size={14} />} onClick={() => setPlanning(true)}>
            Plan capacity
          </Button>
        </div>
        <Table
          caption="Capacity by component"
          columns={columnsFor(design)}
          rows={rows}
          rowKey={(row) => row.id}
          initialSort={{ columnId: "utilization", direction: "descending" }}
          selectedKey={selected.size === 1 ? (selectedId ?? null) : null}
          onSelect={(id) => highlight([id])}
        />
      </section>
      <PlannerDialog open={isPlanning} onClose={() => setPlanning(false)} />
    </div>
  );
}

function columnsFor(design: Design): readonly Column<NodeReport>[] {
  const metricLink = (id: MetricNameOf<"node">, row: NodeReport) => (
    <MetricLink
      metric={{ of: "node", id: row.id, figure: id }}
      label={`${nodeMetrics[id].title} of ${nodeName(design, row.id)}`}
    >
      {formatMetricCompact(nodeMetrics[id], row)}
    </MetricLink>
  );
  return [
    {
      id: "name",
      header: "Component",
      cell: (row) => <span className={styles["part"]}>{nodeName(design, row.id)}</span>,
      sortValue: (row) => nodeName(design, row.id),
    },
    {
      id: "utilization",
      header: metricHeading(nodeMetrics.utilization),
      align: "end",
      sortValue: (row) => row.offeredUtilization,
      cell: (row) => (
        <span className={styles["pair"]}>
          {metricLink("utilization", row)}
          <span className={styles["gauge"]}>
            <Gauge utilization={row.offeredUtilization} state={loadStateOf(row)} />
          </span>
        </span>
      ),
    },
    {
      id: "use",
      header: "Instances",
      align: "end",
      sortValue: (row) => instancesOf(design, row.id),
      cell: (row) => <Instances design={design} row={row} />,
    },
    {
      id: "arrivalsPerSecond",
      header: "Rate, capacity",
      align: "end",
      sortValue: (row) => row.arrivalsPerSecond,
      cell: (row) => (
        <span className={styles["pair"]}>
          {metricLink("arrivalsPerSecond", row)}
          {metricLink("capacityPerSecond", row)}
        </span>
      ),
    },
    {
      id: "waitMs.p99",
      header: metricHeading(nodeMetrics["waitMs.p99"]),
      align: "end",
      sortValue: (row) => row.waitMs.p99 ?? Number.POSITIVE_INFINITY,
      cell: (row) =>
        row.saturated && row.waitMs.mean === null ? (
          <span className={styles["unbounded"]} title="This component is saturated, so its queue grows without bound.">
            unbounded
          </span>
        ) : (
          <span className={styles["pair"]}>
            {metricLink("waitMs.mean", row)}
            {metricLink("waitMs.p99", row)}
          </span>
        ),
    },
    {
      id: "headroom",
      header: metricHeading(nodeMetrics.headroom),
      align: "end",
      hideIfNarrow: true,
      sortValue: (row) => row.headroom,
      cell: (row) => metricLink("headroom", row),
    },
    {
      id: "queueLength",
      header: metricHeading(nodeMetrics.queueLength),
      align: "end",
      hideIfNarrow: true,
      sortValue: (row) => row.queueLength,
      cell: (row) => metricLink("queueLength", row),
    },
  ];
}

function instancesOf(design: Design, id: string): number | null {
  const node = design.nodes.get(id);
  const kind = node === undefined ? undefined : catalog.get(node.kind);
  if (node === undefined || kind === undefined || !kind.form.some((field) => field.name === "instances")) return null;
  return kind.serving(node.settings ?? {})?.instances ?? null;
}

function hasAutoscaling(design: Design, id: string): boolean {
  const node = design.nodes.get(id);
  const serving = node === undefined ? null : catalog.get(node.kind)?.serving(node.settings ?? {});
  return serving?.autoscaling !== undefined;
}

/** Shows the instance count. If it's too low for the utilization target, a button applies the required count. */
function Instances({ design, row }: { readonly design: Design; readonly row: NodeReport }) {
  const session = useSessionCommands();
  const instances = row.autoSized ? row.instances : instancesOf(design, row.id);
  const needed = row.instancesNeeded;
  if (instances === null) return "–";
  // An autoscaled component shows its active instances at this load.
  if (row.instances !== null && hasAutoscaling(design, row.id)) {
    return (
      <MetricLink
        metric={{ of: "work", id: row.id, figure: "instances" }}
        label={`active instances of ${nodeName(design, row.id)}`}
      >
        {formatCount(row.instances)}
      </MetricLink>
    );
  }
  if (needed === null || needed <= instances) return `${formatCount(instances)}${row.autoSized ? ", auto" : ""}`;
  const name = nodeName(design, row.id);
  return (
    <span className={styles["gauged"]}>
      {formatCount(instances)}
      <Button
        size="small"
        className={styles["use"]}
        aria-label={`Scale ${name} to ${needed} instances`}
        onClick={(event) => {
          event.stopPropagation();
          const error = session.run(`Scale ${name} to ${needed} instances`, setSetting, {
            id: row.id,
            key: "instances",
            value: needed,
            kinds: kindDirectory,
          });
          if (error !== null) session.notify("problem", error);
        }}
      >
        Use {formatCount(needed)}
      </Button>
    </span>
  );
}
