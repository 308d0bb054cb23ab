import type { ReactNode } from "react";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { cacheMetrics } from "#src/core/metrics/definitions/cache-metrics.ts";
import { dataHeadline } from "#src/core/metrics/text/data-headline.ts";
import { findUnflushedWrites, type UnflushedWrites } from "#src/core/metrics/unflushed-writes.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { formatCompactDuration, formatCount, formatMultiple } from "#src/core/util/format.ts";
import { MetricLink } from "#src/editor/shared/metric-entry.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { type Column, Table } from "#src/editor/widgets/table.tsx";
import { NodeNamesButton } from "../node-names-button.tsx";
import { PaneNote } from "../pane-text.tsx";
import { AutoscalingTable, BacklogsTable, VolumeTable } from "./backlog-and-scaling-tables.tsx";
import { ConsistencyTable } from "./consistency-table.tsx";
import { RecoveryTable } from "./recovery-table.tsx";
import { QuorumsTable, ReplicasTable } from "./replication-tables.tsx";
import styles from "./risk-tables.module.css";
import { ShardingTable } from "./sharding-table.tsx";
import { StoreFailureTable } from "./store-failure-table.tsx";

type Section = readonly [title: string, aside: string, content: ReactNode];

/** Shows read consistency, data loss on failure, and consumer backlogs. */
export function Durability() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const sections = report === null ? [] : [...storageSections(design, report), ...flowSections(design, report)];
  if (report === null) return null;
  if (sections.length === 0)
    return <PaneNote>The design has no database, queue consumer, or autoscaled service.</PaneNote>;
  const { summary, details, isWarning } = dataHeadline(design, report.data);
  return (
    <div className={styles["stack"]}>
      {report.data.stores.length > 0 ? (
        <div>
          <p className={isWarning ? styles["warning"] : undefined}>{summary}</p>
          <PaneNote>{[...details, `Metrics are at ${formatMultiple(report.load)} peak load.`].join(" ")}</PaneNote>
        </div>
      ) : null}
      {sections.map(([title, subtitle, content]) => (
        <section key={title} className={styles["group"]} aria-label={title}>
          <h4>
            {title}
            <span>{subtitle}</span>
          </h4>
          {content}
        </section>
      ))}
    </div>
  );
}

function storageSections(design: Design, report: AnalysisReport): readonly Section[] {
  const { data } = report;
  const unflushed = findUnflushedWrites(design, report);
  const { journeys, stores, sharding, recovery } = data;
  const reads = journeys.filter(({ sources, consistency }) => sources.length > 0 || consistency !== "eventual");
  const sections: readonly (Section | null)[] = [
    reads.length > 0
      ? ["Read consistency", "required and actual", <ConsistencyTable key="reads" design={design} rows={reads} />]
      : null,
    stores.length > 0
      ? ["Replica failures", "downtime and data loss", <StoreFailureTable key="stores" design={design} rows={stores} />]
      : null,
    unflushed.length > 0
      ? ["Cache crashes", "unflushed writes", <UnflushedWritesTable key="unstored" design={design} rows={unflushed} />]
      : null,
    recovery.length > 0
      ? ["Region outages", "disaster recovery", <RecoveryTable key="recovery" design={design} rows={recovery} />]
      : null,
    sharding.length > 0
      ? ["Shards", "load balance and resharding", <ShardingTable key="shards" design={design} rows={sharding} />]
      : null,
  ];
  return sections.filter((section) => section !== null);
}

function flowSections(design: Design, report: AnalysisReport): readonly Section[] {
  const { replicas, quorums, autoscaling, volume } = report.data;
  const backlogs = report.nodes.flatMap(({ id, arrivalsPerSecond, backlog }) =>
    backlog === null ? [] : [{ id, arrivalsPerSecond, ...backlog }],
  );
  const sections: readonly (Section | null)[] = [
    replicas.length > 0
      ? ["Replicas", "replication lag", <ReplicasTable key="replicas" design={design} rows={replicas} />]
      : null,
    quorums.length > 0
      ? ["Quorums", "stale reads", <QuorumsTable key="quorums" design={design} rows={quorums} />]
      : null,
    backlogs.length > 0
      ? [
          "Backlogs",
          "now and after a 1 min consumer outage",
          <BacklogsTable key="backlogs" design={design} rows={backlogs} />,
        ]
      : null,
    autoscaling.length > 0
      ? [
          "Autoscaling",
          "backlog if load doubles",
          <AutoscalingTable key="scaling" design={design} rows={autoscaling} />,
        ]
      : null,
    volume !== null ? ["Data volume", "from the requirements", <VolumeTable key="volume" volume={volume} />] : null,
  ];
  return sections.filter((section) => section !== null);
}

/** Shows the acknowledged writes that each write-behind cache loses in a crash. */
function UnflushedWritesTable({
  design,
  rows,
}: {
  readonly design: Design;
  readonly rows: readonly UnflushedWrites[];
}) {
  const columns: readonly Column<UnflushedWrites>[] = [
    {
      id: "name",
      header: "Cache",
      cell: ({ node, meetsRpo }) => (
        <span className={styles["name"]}>
          <NodeNamesButton design={design} nodes={[node]} />
          {meetsRpo === null ? null : (
            <span className={styles["secondary"]}>{meetsRpo ? "meets the RPO" : "misses the RPO"}</span>
          )}
        </span>
      ),
    },
    {
      id: "window",
      header: "Loss window",
      align: "end",
      cell: ({ node, windowMs, meetsRpo }) => (
        <MetricLink
          metric={{ of: "cache", id: node, figure: "storeLagMs" }}
          label={`${cacheMetrics.storeLagMs.title} of ${nodeName(design, node)}`}
        >
          <span className={meetsRpo === false ? styles["warning"] : undefined}>
            {formatCompactDuration(windowMs, { digits: 2 })}
          </span>
        </MetricLink>
      ),
    },
    {
      id: "writes",
      header: "Writes lost",
      align: "end",
      cell: ({ node, writes }) => (
        <MetricLink
          metric={{ of: "cache", id: node, figure: "unstoredWrites" }}
          label={`${cacheMetrics.unstoredWrites.title} of ${nodeName(design, node)}`}
        >
          {formatCount(Math.ceil(writes))}
        </MetricLink>
      ),
    },
  ];
  return <Table caption="Unflushed writes by cache" columns={columns} rows={rows} rowKey={({ node }) => node} />;
}
