import type { NodeProps } from "@xyflow/react";
import { memo, type ReactElement, type ReactNode } from "react";
import { catalog } from "#library/catalog.ts";
import { tagAppearance } from "#src/core/appearance/card-appearance.ts";
import { hasMetricText } from "#src/core/appearance/card-layout.ts";
import { shownNumbers } from "#src/core/appearance/card-numbers.ts";
import { sheetCount } from "#src/core/appearance/node-appearance.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { useIsDimmed, useJourneyRole } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useIsExpanded } from "#src/editor/shared/shard-view.ts";
import { blastRadiusSlice, nodeNotesSlice, outlinesSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { useCanvas } from "../canvas-context.ts";
import { type ScreenSize, textLevelOf } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { ConnectionHandles } from "../edges/connection-handles.tsx";
import { StepBadge } from "../journey/step-badge.tsx";
import { areRenderPropsEqual, type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { ExpandedShards } from "../shards/expanded-shards.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import { describeNodeForScreenReader } from "../text/screen-reader-text.ts";
import styles from "./card.module.css";
import { CardHeader } from "./card-header.tsx";
import { CardMetrics, StepMetrics } from "./card-metrics.tsx";
import { CardTagLabel } from "./card-tag.tsx";
import nodeStyles from "./node.module.css";
import { RiskIcon } from "./risk-icon.tsx";
import { type CardSources, isSketched, useCard } from "./use-card.ts";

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
  const isDimmed = useIsDimmed(id);
  const journeyRole = useJourneyRole(id);
  const hasAllNumbers = useToggleValue(showAllNumbers);
  // An interview shows a journey without its metrics.
  const hasReport = useSession(({ report }) => report !== null);
  const size = useCanvas((state) => state.size);
  const isTarget = useCanvas((state) => state.connection?.hoveredNodeId === id);
  const isRenaming = useCanvas((state) => state.renaming === id);
  const kind = catalog.get(node.kind);
  if (kind === undefined) return <div className={styles["card"]}>{node.name ?? id}</div>;
  // Handles keep their size on screen, so they would cover the neighbors of a tiny card.
  const hasHandles = !dragging && (isExpanded || textLevelOf(size) !== "tiny");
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
      size={isExpanded || isRenaming ? textLevelOf(size) : size}
      isExpanded={isExpanded}
      severity={severity}
      note={note}
      hasNumbers={hasAllNumbers || live !== undefined || Boolean(impact)}
      isOnPath={hasReport && journeyRole === "on-path"}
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
          riskIcon={<RiskIcon id={id} severity={severity} />}
          nameEditor={isRenaming ? <NameEditor id={id} name={node.name ?? id} className={styles["editor"]} /> : null}
        />
      ) : null}
      {size === "far" || journeyRole !== "on-path" ? null : <StepBadge id={id} />}
      {hasHandles ? <ConnectionHandles id={id} selected={selected} /> : null}
    </Card>
  );
}, areRenderPropsEqual);

interface CardProps {
  readonly sources: CardSources;
  readonly size: ScreenSize;
  readonly isExpanded: boolean;
  readonly severity: Risk["severity"] | null;
  /** Replaces the caption of a sketch. */
  readonly note: string | undefined;
  readonly hasNumbers: boolean;
  readonly isOnPath: boolean;
  readonly isRenaming: boolean;
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/**
 * Renders again on every step of the load slider. Store subscriptions cost more than rendering, so it has only one, and
 * it gets its other elements as children.
 */
function Card(props: CardProps): ReactElement {
  const { sources, size, isExpanded, severity, note, hasNumbers, isOnPath, isRenaming, className, children } = props;
  const { node, kind } = sources;
  const card = useCard(sources);
  const isSketch = isSketched(sources);
  const level = textLevelOf(size);
  const tag = tagAppearance(card);
  const shown = shownNumbers(card, hasNumbers, isOnPath);
  const hasFace = size !== "far" && !isExpanded;
  const isNameOnly = isSketch || card.isSource;
  return (
    <div
      className={classNames(
        styles["card"],
        styles[size],
        styles[card.state],
        isExpanded && styles["expanded"],
        isNameOnly && styles["nameOnly"],
        className,
      )}
      title={size === "far" ? card.name : undefined}
      data-shown={shown}
      data-role={card.mark?.role}
      data-category={card.category}
      data-sheets={hasFace && hasMetricText(level) && card.state !== "down" ? sheetCount(card.machineCount) : 0}
    >
      <span id={descriptionId(node.id)} hidden>
        {describeNodeForScreenReader(card, kind, severity)}
      </span>
      {!hasFace ? null : (
        <div className={styles["face"]}>
          <CardHeader
            node={node}
            caption={card.caption}
            subtitle={card.subtitle}
            zones={card.zones}
            isSource={card.isSource}
            level={size}
            isSketch={isSketch}
            note={isSketch ? note : undefined}
            isRenaming={isRenaming}
          />
          {isNameOnly ? null : <CardMetrics card={card} level={size} />}
          {isNameOnly || shown !== "step" ? null : <StepMetrics ids={[node.id]} level={size} />}
          {size === "tiny" ? null : <RiskIcon id={node.id} severity={severity} className={styles["risk"]} />}
        </div>
      )}
      {children}
      {tag === null ? null : <CardTagLabel {...tag} size={size} />}
    </div>
  );
}
