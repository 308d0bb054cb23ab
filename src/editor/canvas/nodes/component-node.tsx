import type { NodeProps } from "@xyflow/react";
import { memo } from "react";
import { catalog } from "#library/catalog.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { blastRadiusAppearance } from "#src/core/metrics/appearance/blast-radius-appearance.ts";
import { formatInstanceCount, nodeAppearance } from "#src/core/metrics/appearance/node-appearance.ts";
import { simulatedNodeAppearance } from "#src/core/metrics/appearance/simulation-appearance.ts";
import { whatIfCaption } from "#src/core/metrics/appearance/what-if-caption.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useIsDimmed } from "#src/editor/shared/use-is-dimmed.ts";
import { blastRadiusSlice, nodeNotesSlice, outlinesSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas } from "../canvas-context.ts";
import { ConnectionHandles } from "../edges/connection-handles.tsx";
import { EdgeAnchor } from "../edges/edge-anchor.tsx";
import { NodeMetricsView } from "../node-views/node-metrics-view.tsx";
import { NodeSketchView } from "../node-views/node-sketch-view.tsx";
import { areRenderPropsEqual, type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { describeNodeForScreenReader } from "../text/screen-reader-text.ts";
import styles from "./node.module.css";
import { getRiskSummary, type RiskSummary } from "./report-by-id.ts";
import { RiskBadge } from "./risk-badge.tsx";

/** Renders a component. Its metrics are read from the report by ID, never through React Flow's node data. */
export const ComponentNode = memo(function ComponentNode({ data, selected, dragging }: NodeProps<DesignFlowNode>) {
  const { id } = data.record;
  const hasMetrics = useSession((state) => state.redaction?.includes(id) ?? shouldShowMetrics(state));
  const isOutlined = useUi(outlinesSlice, (lists) => lists.at(-1)?.includes(id) ?? false);
  const note = useUi(nodeNotesSlice, (notes) => notes?.get(id));
  const risks = useSession((state) => (hasMetrics ? getRiskSummary(state.report, id) : undefined));
  const caption = useSession(({ design, whatIfEffects }) =>
    hasMetrics ? whatIfCaption(design, catalog, whatIfEffects, id) : null,
  );
  const live = useUi(playbackSlice, (state) => state.live?.nodes.get(id));
  const impact = useUi(blastRadiusSlice, (blast) => blast?.nodes.get(id));
  const isUnreached = useUi(blastRadiusSlice, (blast) => blast !== null && !blast.nodes.has(id));
  const isDimmed = useIsDimmed(id) || isUnreached;
  const isFar = useCanvas((state) => state.detail === "far");
  const isTarget = useCanvas((state) => state.connection?.hoveredNodeId === id);
  const isRenaming = useCanvas((state) => state.renaming === id);
  const isHighlighted = isTarget || isOutlined;
  const displayProps = { hasMetrics, caption, note, risks, live, impact, isDimmed, isFar, isHighlighted, isRenaming };
  return <NodeBody record={data.record} selected={selected} dragging={dragging} {...displayProps} />;
}, areRenderPropsEqual);

interface NodeBodyProps extends Pick<NodeProps<DesignFlowNode>, "selected" | "dragging"> {
  readonly record: DesignNode;
  readonly hasMetrics: boolean;
  /** Replaces the node's usual caption while a what-if, such as a slowdown, applies to it. */
  readonly caption: string | null;
  readonly note: string | undefined;
  readonly risks: RiskSummary | undefined;
  readonly live: Parameters<typeof simulatedNodeAppearance>[1] | undefined;
  readonly impact: Parameters<typeof blastRadiusAppearance>[1] | undefined;
  readonly isDimmed: boolean;
  readonly isFar: boolean;
  readonly isHighlighted: boolean;
  readonly isRenaming: boolean;
}

/**
 * Rerenders on every step of the load slider. Store subscriptions cost more than rendering, so it subscribes only to
 * its own metrics.
 */
function NodeBody(props: NodeBodyProps) {
  const {
    record,
    selected,
    dragging,
    hasMetrics,
    note,
    risks,
    live,
    impact,
    isDimmed,
    isFar,
    isHighlighted,
    isRenaming,
  } = props;
  const { id } = record;
  const report = useSession((state) => (hasMetrics ? state.nodeMetrics.get(id) : undefined));
  const kind = catalog.get(record.kind);
  if (kind === undefined) return <div className={styles["card"]}>{record.name ?? id}</div>;
  const baseAppearance = nodeAppearance(record, kind, report);
  // Omit the what-if caption if the component is up at this point in the simulation playback.
  const analyzed =
    props.caption === null || live?.isDown === false ? baseAppearance : { ...baseAppearance, caption: props.caption };
  const appearance =
    impact !== undefined
      ? blastRadiusAppearance(analyzed, impact)
      : live === undefined
        ? analyzed
        : simulatedNodeAppearance(analyzed, live);
  const isFailed =
    impact !== undefined ? impact.state === "lost" : live === undefined ? report?.availability === 0 : live.isDown;
  // Failure drills and simulation playback show their results even if metrics are hidden.
  const isSketch = !hasMetrics && impact === undefined && live === undefined;
  const className = classNames(
    styles["card"],
    styles[isFailed ? "failed" : appearance.state],
    selected && styles["selected"],
    isHighlighted && styles["target"],
    isSketch && styles["sketch"],
    isFar && styles["far"],
    isDimmed && styles["aside"],
  );
  return (
    <div className={className}>
      <span id={descriptionId(id)} hidden>
        {describeNodeForScreenReader(appearance, risks, isFailed)}
      </span>
      <EdgeAnchor className={styles["anchor"]} />
      {isFar && !isRenaming ? (
        <span className={styles["fill"]} style={{ width: `${Math.min(1, appearance.utilization ?? 0) * 100}%` }} />
      ) : isSketch ? (
        <NodeSketchView
          id={id}
          kind={kind.id}
          name={appearance.name}
          caption={appearance.caption}
          instancesText={note ?? formatInstanceCount(record, kind)}
          isRenaming={isRenaming}
        />
      ) : (
        <NodeMetricsView id={id} kind={kind.id} appearance={appearance} isFailed={isFailed} isRenaming={isRenaming} />
      )}
      {risks === undefined || isFar ? null : <RiskBadge id={id} risks={risks} />}
      {isFar || dragging ? null : <ConnectionHandles id={id} selected={selected} />}
    </div>
  );
}
