import { Info, KeyRound, Minimize2 } from "lucide-react";
import type { CSSProperties, JSX } from "react";
import { catalog } from "#library/catalog.ts";
import { holdingsOf } from "#src/analysis/appearance/data-line.ts";
import { nodeCaption } from "#src/analysis/appearance/node-appearance.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import {
  analyzedLoad,
  describePrimaryFailure,
  failoverPlanOf,
  primaryRateLabels,
  type ShardColumn,
  shardColumns,
  shardShares,
  simulatedLoad,
} from "#src/analysis/metrics/diagrams/shard-diagram.ts";
import {
  layoutShardDiagram,
  shardDiagramSizes,
  topologyOf,
} from "#src/analysis/metrics/diagrams/shard-diagram-layout.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { replicaSetId } from "#src/core/design/replica-set-id.ts";
import { ascending, unique } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { toggleExpanded } from "#src/editor/shared/shard-view.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { focusItem } from "../focus.ts";
import type { ExpandedShardsProps } from "./expanded-shards.tsx";
import { columnState, ShardColumnView } from "./shard-column.tsx";
import styles from "./shard-diagram.module.css";

const sizeVariables = Object.fromEntries(
  Object.entries(shardDiagramSizes).map(([name, size]) => [`--size-${name}`, `${size}px`]),
) as CSSProperties;

/** Draws a database as its shards, each with a primary and replicas. It shows the simulation while one is playing. */
export function ShardDiagram({ id, selected = false, riskIcon, nameEditor }: ExpandedShardsProps): JSX.Element | null {
  const session = useSessionCommands();
  const design = useDesign();
  const report = useSession((state) => (shouldShowMetrics(state) && hasTraffic(state.design) ? state.report : null));
  const live = useUi(playbackSlice, (state) => state.live?.nodes.get(id));
  const liveReplicas = useUi(playbackSlice, (state) => state.live?.nodes.get(replicaSetId(id)));
  const node = design.nodes.get(id);
  const kind = kindOfNode(design, catalog, id);
  const topology = topologyOf(node, kind);
  if (node === undefined || kind === undefined || topology === null) return null;
  const { shards, replicasPerShard } = topology;
  const layout = layoutShardDiagram(topology);
  const load = live ? simulatedLoad(live, liveReplicas, topology) : report && analyzedLoad(report, id, topology);
  const columns = shardColumns(shardShares(node, kind, topology, report), load);
  const entityKeys = unique(holdingsOf(design, catalog, id).flatMap(({ key }) => key.field ?? []));
  const isWriteOnly = node.settings?.["readFrom"] === "replicas" && load?.replicas?.shardsDown === 0;
  const rateLabels = primaryRateLabels(report, id, isWriteOnly);
  const failure = report && describePrimaryFailure(report, node, topology, failoverPlanOf(design, node, kind));
  return (
    <div
      className={styles["diagram"]}
      style={sizeVariables}
      data-category="data"
      data-selected={selected}
      data-sharded={shards > 1}
    >
      <div className={styles["header"]}>
        <ComponentTile kind={node.kind} node={node} size={34} />
        <div className={styles["title"]}>
          {nameEditor ?? <b dir="auto">{node.name ?? id}</b>}
          <span>{nodeCaption(node, kind, null)}</span>
        </div>
        {load === null ? null : (
          <div className={styles["rates"]} data-stacked={layout.width < 800}>
            <span>
              <b>{formatCount(load.primaries.ratePerSecond)}</b> {rateLabels.unit} to{" "}
              {shards > 1 ? "primaries" : "primary"}
            </span>
            {load.replicas === null ? null : (
              <span>
                <b>{formatCount(load.replicas.ratePerSecond)}</b> reads/s to replicas
              </span>
            )}
          </div>
        )}
        {riskIcon}
        <Button
          size="small"
          className="nodrag nopan"
          icon={<Minimize2 />}
          aria-keyshortcuts="Shift+E"
          onDoubleClick={(event) => event.stopPropagation()}
          onClick={() => {
            toggleExpanded(session, id);
            focusItem(id);
          }}
        >
          Collapse
        </Button>
      </div>
      {shards > 1 ? (
        <Router
          columns={columns}
          columnWidth={layout.columnWidth}
          shardKey={entityKeys.join(" or ") || String(node.settings?.["shardKey"] || "key")}
        />
      ) : null}
      <div className={styles["body"]}>
        <div className={styles["labels"]} aria-hidden="true">
          <div className={styles["columnHeader"]}>{shards > 1 ? <span>Traffic share</span> : null}</div>
          <div className={styles["primary"]}>
            <TierLabels title="Primary" rate={rateLabels.title} hasMetrics={load !== null} />
          </div>
          {replicasPerShard === 0 ? null : (
            <div className={styles["replicas"]}>
              <TierLabels title="Replicas" rate="Reads/s, total" hasMetrics={load !== null} />
            </div>
          )}
        </div>
        <ul aria-label={`Shards of ${node.name ?? id}`}>
          {columns.map((column) => (
            <ShardColumnView key={column.title} column={column} topology={topology} layout={layout} />
          ))}
        </ul>
      </div>
      <p className={styles["footer"]}>
        {failure === null ? null : <Info size={13} />}
        <span>{failure}</span>
        {replicasPerShard === 0 ? null : <span>Replicas also apply writes.</span>}
      </p>
    </div>
  );
}

interface TierLabelsProps {
  readonly title: string;
  readonly rate: string;
  readonly hasMetrics: boolean;
}

function TierLabels({ title, rate, hasMetrics }: TierLabelsProps): JSX.Element {
  return (
    <>
      <div className={styles["tierTitle"]}>
        <b>{title}</b>
        {hasMetrics ? "Utilization" : null}
      </div>
      <span className={styles["rate"]}>{hasMetrics ? rate : null}</span>
    </>
  );
}

interface RouterProps {
  readonly columns: readonly ShardColumn[];
  readonly columnWidth: number;
  readonly shardKey: string;
}

/** The shard key, with an arrow to each column. */
function Router({ columns, columnWidth, shardKey }: RouterProps): JSX.Element {
  const { columnGap, router: height } = shardDiagramSizes;
  const width = columns.length * (columnWidth + columnGap) - columnGap;
  const arrows = columns.map((column, index) => ({ column, x: index * (columnWidth + columnGap) + columnWidth / 2 }));
  const start = width / 2;
  return (
    <div className={styles["router"]} style={{ width }}>
      <svg width={width} height={height} aria-hidden="true">
        {/* Draw the hot shard's arrow last, over the segment that all arrows share. */}
        {arrows.sort(ascending((item) => Number(item.column.isHot))).map(({ column, x }) => {
          const bend = 8 * Math.sign(x - start);
          const tip = column.isHot ? 4.2 : 3.3;
          return (
            <g key={column.title} className={styles["arrow"]} data-hot={column.isHot} data-state={columnState(column)}>
              <path d={`M${start} 38v6q0 8 ${bend} 8H${x - bend}q${bend} 0 ${bend} 8v8`} />
              <path d={`M${x} 74l${tip} ${-1.8 * tip}h${-2 * tip}Z`} />
            </g>
          );
        })}
      </svg>
      <span className={styles["key"]}>
        <KeyRound size={13} aria-label="Shard key" />
        <code>hash({shardKey})</code>
      </span>
    </div>
  );
}
