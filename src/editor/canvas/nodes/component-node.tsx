import type { NodeProps } from "@xyflow/react";
import { memo, type ReactElement, type ReactNode } from "react";
import { catalog } from "#library/catalog.ts";
import { tagOf } from "#src/core/appearance/card-appearance.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import { farTileSize } from "#src/core/appearance/tile-shapes.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useIsDimmed, useJourneyRole } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useIsExpanded } from "#src/editor/shared/shard-view.ts";
import { blastRadiusSlice, nodeNotesSlice, outlinesSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useCanvas } from "../canvas-context.ts";
import type { ScreenSize } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { ConnectionHandles } from "../edges/connection-handles.tsx";
import { StepBadge } from "../journey/step-badge.tsx";
import { areRenderPropsEqual, type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { ExpandedShards } from "../shards/expanded-shards.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import { describeNodeForScreenReader } from "../text/screen-reader-text.ts";
import styles from "./card.module.css";
import { CardHeader } from "./card-header.tsx";
import { CardMetrics } from "./card-metrics.tsx";
import { CardTagLabel } from "./card-tag.tsx";
import nodeStyles from "./node.module.css";
import { RiskIcon } from "./risk-icon.tsx";
import { type CardSources, isSketched, useCard } from "./use-card.ts";

/** In a larger design, far cards omit their tiles, which would be too small to see and would slow down panning. */
const maxNodesWithFarTiles = 200;

/** Renders a component. Its metrics are read from the session by ID, never through React Flow's node data. */
export const ComponentNode = memo(function ComponentNode({ data, selected, dragging }: NodeProps<DesignFlowNode>) {
  const { id } = data.record;
  const node = useUi(playbackSlice, ({ fixedDesign }) => fixedDesign?.nodes.get(id)) ?? data.record;
  const hasMetrics = useSession((state) => state.redaction?.includes(id) ?? shouldShowMetrics(state));
  const isOutlined = useUi(outlinesSlice, (lists) => lists.at(-1)?.includes(id) ?? false);
  const note = useUi(nodeNotesSlice, (notes) => notes?.get(id));
  const worstSeverity = useWorstSeverity(id);
  const severity = hasMetrics ? worstSeverity : null;
  const isExpanded = useIsExpanded(id);
  const live = useUi(playbackSlice, (state) => state.live?.nodes.get(id));
  const isLiveBottleneck = useUi(playbackSlice, (state) => state.live?.bottleneck === id);
  const impact = useUi(blastRadiusSlice, (blast) => (blast === null ? undefined : (blast.nodes.get(id) ?? null)));
  const isDimmed = useIsDimmed(id) || impact === null;
  const journeyRole = useJourneyRole(id);
  const size = useCanvas((state) => state.size);
  const isTarget = useCanvas((state) => state.connection?.hoveredNodeId === id);
  const isRenaming = useCanvas((state) => state.renaming === id);
  const hasFarTile = useCanvas((state) => state.boxes.size <= maxNodesWithFarTiles);
  const kind = catalog.get(node.kind);
  if (kind === undefined) return <div className={styles["card"]}>{node.name ?? id}</div>;
  const isFar = size === "far" && !isExpanded;
  return (
    <Card
      sources={{
        node,
        kind,
        hasMetrics,
        live,
        isLiveBottleneck,
        impact: impact ?? undefined,
        isUnaffected: impact === null,
      }}
      size={isExpanded ? "expanded" : isFar && isRenaming ? "least" : size}
      severity={severity}
      note={note}
      isRenaming={isRenaming}
      className={classNames(
        journeyRole === "on-path" && styles["onPath"],
        journeyRole === "off-path" && styles["offPath"],
        selected && styles["selected"],
        (isTarget || isOutlined) && styles["target"],
        isDimmed && styles["dimmed"],
      )}
    >
      <EdgeAnchor className={nodeStyles["anchor"]} />
      {isExpanded ? (
        <ExpandedShards
          id={id}
          selected={selected}
          riskIcon={severity === null ? null : <RiskIcon id={id} severity={severity} />}
          nameEditor={isRenaming ? <NameEditor id={id} name={node.name ?? id} className={styles["editor"]} /> : null}
        />
      ) : null}
      {isFar && hasFarTile && !isRenaming ? (
        <ComponentTile kind={kind.id} node={node} size={farTileSize} className={styles["farTile"]} />
      ) : null}
      {isFar || journeyRole !== "on-path" ? null : <StepBadge id={id} />}
      {isFar || dragging ? null : <ConnectionHandles id={id} selected={selected} />}
    </Card>
  );
}, areRenderPropsEqual);

interface CardProps {
  readonly sources: CardSources;
  readonly size: ScreenSize | "expanded";
  readonly severity: Risk["severity"] | null;
  /** Replaces the caption of a sketch. */
  readonly note: string | undefined;
  readonly isRenaming: boolean;
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/**
 * Renders again on every step of the load slider. Store subscriptions cost more than rendering, so it has only one, and
 * it gets its other elements as children.
 */
function Card({ sources, size, severity, note, isRenaming, className, children }: CardProps): ReactElement {
  const { node, kind } = sources;
  const card = useCard(sources);
  const isSketch = isSketched(sources);
  const tag = tagOf(card);
  const hasFace = size !== "far" && size !== "expanded";
  return (
    <div
      className={classNames(styles["card"], styles[size], styles[card.state], isSketch && styles["sketch"], className)}
      data-category={card.category}
      data-sheets={hasFace && card.state !== "down" ? sheetCount(card.machineCount) : 0}
    >
      <span id={descriptionId(node.id)} hidden>
        {describeNodeForScreenReader(card, kind, severity)}
      </span>
      {!hasFace ? null : (
        <div className={styles["face"]}>
          <CardHeader
            node={node}
            caption={isSketch ? (note ?? card.caption) : card.caption}
            countBadge={size === "whole" && tag !== null ? "" : card.countBadge}
            level={size}
            isSketch={isSketch}
            hasNote={isSketch && note !== undefined}
            severity={severity}
            isRenaming={isRenaming}
          />
          {isSketch ? null : <CardMetrics card={card} level={size} hasRisk={severity !== null} />}
        </div>
      )}
      {children}
      {tag === null || (size === "far" && tag !== "Bottleneck") ? null : (
        <CardTagLabel tag={tag} isNear={card.state === "near"} isIconOnly={size === "far"} />
      )}
    </div>
  );
}
