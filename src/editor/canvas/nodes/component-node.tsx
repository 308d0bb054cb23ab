import type { NodeProps } from "@xyflow/react";
import { memo, type ReactElement, type ReactNode, Suspense } from "react";
import { catalog } from "#library/catalog.ts";
import { hasMetricText } from "#src/analysis/appearance/card-layout.ts";
import { showsNumbers } from "#src/analysis/appearance/card-numbers.ts";
import { hasOwnAlert, tagAppearance, toneOf } from "#src/analysis/appearance/card-status.ts";
import { hasFill, labelOverhang, layoutIcon } from "#src/analysis/appearance/icon-layout.ts";
import { sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import type { Size } from "#src/core/design/geometry/box.ts";
import { isOutlinedShape, isShape, outlineOf } from "#src/core/design/style/shapes.ts";
import type { Risk } from "#src/core/results/risk.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import { otherStoresSlice } from "#src/editor/shared/data-model/selected-entity.ts";
import { useIsDimmed, useJourneyRole } from "#src/editor/shared/journeys/journey-highlight.ts";
import { useWorstSeverity } from "#src/editor/shared/risks/use-risks.ts";
import { useIsExpanded } from "#src/editor/shared/shard-view.ts";
import { blastRadiusSlice, outlinesSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { useCanvas } from "../canvas-context.ts";
import { type ScreenSize, textLevelOf } from "../detail-levels.ts";
import { EdgeAnchor } from "../edge-anchor.tsx";
import { ConnectionHandles } from "../edges/connection-handles.tsx";
import { StepBadge } from "../journey/step-badge.tsx";
import { areRenderPropsEqual, type DesignFlowNode, descriptionId } from "../react-flow-nodes.ts";
import { ExpandedShards } from "../shards/expanded-shards.tsx";
import { NameEditor } from "../text/name-editor.tsx";
import type { NodeTextField } from "../text/node-text-editor.tsx";
import { describeNodeForScreenReader } from "../text/screen-reader-text.ts";
import { descriptionKey } from "../text/start-editing.ts";
import styles from "./card.module.css";
import { CardHeader } from "./card-header.tsx";
import { CardMetrics } from "./card-metrics.tsx";
import { CardTag } from "./card-tag.tsx";
import dataStyles from "./data-line.module.css";
import { IconCard, useIconNameSize } from "./icon-card.tsx";
import { isPeerOfSelection } from "./is-peer-of-selection.ts";
import peerStyles from "./peer.module.css";
import { Resizer } from "./resizer.tsx";
import { RiskIcon } from "./risk-icon.tsx";
import { ShapeBody } from "./shape-body.tsx";
import { type CardSources, isSketched, useCard, useJourneyChoice } from "./use-card.ts";

/** Renders a component. Its metrics are read from the session by ID, never through React Flow's node data. */
export const ComponentNode = memo(function ComponentNode(props: NodeProps<DesignFlowNode>) {
  const { data, selected, dragging, width = 0, height = 0 } = props;
  const { id } = data.record;
  const node = useUi(playbackSlice, ({ fixedDesign }) => fixedDesign?.nodes.get(id)) ?? data.record;
  const showsMetrics = useSession((state) => state.redaction?.includes(id) ?? shouldShowMetrics(state));
  const hasMetrics = showsMetrics && !isShape(node);
  const isOutlined = useUi(outlinesSlice, (lists) => lists.at(-1)?.includes(id) ?? false);
  const isPeer = useSession((state) => isPeerOfSelection(state, id));
  const worstSeverity = useWorstSeverity(id);
  const severity = hasMetrics ? worstSeverity : null;
  const isExpanded = useIsExpanded(id);
  const live = useUi(playbackSlice, (state) => state.live?.nodes.get(id));
  const impact = useUi(blastRadiusSlice, (blast) => (blast === null ? undefined : (blast.nodes.get(id) ?? null)));
  const isDimmed = useIsDimmed(id);
  const journeyRole = useJourneyRole(id);
  const isOtherStore = useUi(otherStoresSlice, (ids) => ids?.has(id) === true);
  const hasAllNumbers = useToggleValue(showAllNumbers);
  const journey = useJourneyChoice();
  const size = useCanvas((state) => state.size);
  const isTarget = useCanvas((state) => state.connection?.hoveredNodeId === id);
  const editing = useCanvas(({ renaming }) => editedField(renaming, id));
  const isIcon = node.cardStyle === "icon" && !isExpanded;
  const nameSize = useIconNameSize(textLevelOf(size), isIcon);
  const kind = catalog.get(node.kind);
  if (kind === undefined) return <div className={styles["card"]}>{node.name ?? id}</div>;
  // Handles keep their size on screen, so they would cover the neighbors of a tiny card.
  const hasHandles = !dragging && (isExpanded || textLevelOf(size) !== "tiny");
  const connectionHandles = hasHandles && <ConnectionHandles id={id} selected={selected} />;
  const handles = (
    <>
      <EdgeAnchor />
      {isIcon ? null : connectionHandles}
      {hasHandles && selected && <Resizer record={data.record} />}
    </>
  );
  const className = classNames(
    journeyRole === "on-path" && styles["onPath"],
    journeyRole === "off-path" && styles["offPath"],
    isOtherStore && dataStyles["otherStore"],
    selected && styles["selected"],
    isPeer && peerStyles["peer"],
    (isTarget || isOutlined) && styles["target"],
    isDimmed && styles["dimmed"],
  );
  if (isOutlinedShape(node))
    return (
      <div className={classNames(styles["shape"], className)} data-shape={node.shape}>
        <ShapeBody node={node} width={width} height={height} editing={editing} textSide={data.textSide} />
        {handles}
      </div>
    );
  const Body = outlineOf(node) === undefined || isExpanded ? Card : LazyOutlineCard;
  return (
    <Body
      sources={{
        node,
        kind,
        hasMetrics,
        live,
        journey,
        impact: impact ?? undefined,
        isUnaffected: impact === null,
      }}
      size={isExpanded || editing ? textLevelOf(size) : size}
      isExpanded={isExpanded}
      severity={severity}
      hasNumbers={hasAllNumbers || live !== undefined || Boolean(impact)}
      isOnPath={journeyRole === "on-path"}
      isMarked={selected || isTarget || isOutlined || journeyRole === "on-path"}
      icon={isIcon ? { nameSize, handles: connectionHandles } : null}
      editing={editing}
      className={className}
      width={width}
      height={height}
    >
      {isExpanded ? (
        <ExpandedShards
          id={id}
          selected={selected}
          riskIcon={<RiskIcon id={id} severity={severity} />}
          nameEditor={editing ? <NameEditor id={id} name={node.name ?? id} className={styles["editor"]} /> : null}
        />
      ) : null}
      {size === "far" || journeyRole !== "on-path" ? null : <StepBadge id={id} />}
      {handles}
    </Body>
  );
}, arePropsEqual);

const OutlineCard = lazyComponent<CardProps>(
  async () => (await import("./outline-card.tsx")).OutlineCard,
  PlainOutline,
);

function PlainOutline({ sources, width, height, children }: CardProps): ReactElement {
  return (
    <div className={styles["shape"]}>
      <ShapeBody node={sources.node} width={width} height={height} editing={null} textSide={undefined} />
      {children}
    </div>
  );
}

/** Only imported drawings have outlines, so their status and numbers load on demand. */
function LazyOutlineCard(props: CardProps): ReactElement {
  return (
    <Suspense fallback={<PlainOutline {...props} />}>
      <OutlineCard {...props} />
    </Suspense>
  );
}

function arePropsEqual(before: NodeProps<DesignFlowNode>, next: NodeProps<DesignFlowNode>): boolean {
  return areRenderPropsEqual(before, next) && before.width === next.width && before.height === next.height;
}

function editedField(renaming: string | null, id: string): NodeTextField | null {
  if (renaming === id) return "name";
  return renaming !== null && renaming === descriptionKey(id) ? "description" : null;
}

interface CardProps extends Size {
  readonly sources: CardSources;
  readonly size: ScreenSize;
  readonly isExpanded: boolean;
  readonly severity: Risk["severity"] | null;
  readonly hasNumbers: boolean;
  readonly isOnPath: boolean;
  /** True if the border shows a selection, a target, or a journey. */
  readonly isMarked: boolean;
  /** Set for the icon style. */
  readonly icon: { readonly nameSize: number; readonly handles: ReactNode } | null;
  readonly editing: NodeTextField | null;
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/**
 * Renders again on every step of the load slider. Store subscriptions cost more than rendering, so it has only one, and
 * it gets its other elements as children.
 */
function Card(props: CardProps): ReactElement {
  const { sources, size, isExpanded, severity, hasNumbers, isOnPath, editing, className, children } = props;
  const { node, kind } = sources;
  const card = useCard(sources);
  const isSketch = isSketched(sources);
  const level = textLevelOf(size);
  const tone = toneOf(card);
  // A far card shows its status with its fill and border.
  const tag = size === "far" ? null : tagAppearance(card);
  const hasFace = size !== "far" && !isExpanded;
  // While the user drags a handle, the design still has the old size.
  const resized = { ...node, size: { width: props.width, height: props.height } };
  const icon = hasFace && props.icon && layoutIcon(resized, card, { level, isSketch, nameSize: props.icon.nameSize });
  const hasSheets = hasFace && hasMetricText(level) && card.state !== "down" && !icon && !card.isAnalyzed;
  const metrics = isSketch ? null : <CardMetrics card={card} level={level} />;
  const hasRiskIcon = size !== "tiny" && !hasOwnAlert(card);
  const riskIcon = hasRiskIcon && <RiskIcon id={node.id} severity={severity} className={styles["risk"]} />;
  return (
    <div
      className={classNames(
        styles["card"],
        styles[size],
        styles[tone],
        card.isAnalyzed && styles["analyzed"],
        isSketch && styles["nameOnly"],
        className,
      )}
      title={size === "far" ? card.name : undefined}
      data-tone={tone}
      data-journey={card.journeyRole}
      data-quiet={showsNumbers(card, level, hasNumbers) ? undefined : ""}
      data-role={card.mark?.role}
      data-category={card.category}
      data-colour={card.color}
      data-sheets={hasSheets ? sheetCount(card.machineCount) : 0}
    >
      <span id={descriptionId(node.id)} hidden>
        {joinNonEmpty([describeNodeForScreenReader(card, kind, severity), node.description], ", ")}
      </span>
      {icon && (
        <IconCard
          node={node}
          layout={icon}
          hasFill={hasFill(card)}
          isMarked={props.isMarked}
          editing={editing}
          metrics={metrics}
        >
          {riskIcon}
          {props.icon?.handles}
        </IconCard>
      )}
      {!hasFace || icon ? null : (
        <div className={styles["face"]}>
          <CardHeader
            node={node}
            caption={card.caption}
            subtitle={card.subtitle}
            zones={card.zones}
            note={card.note}
            data={card.data}
            count={card.count}
            level={size}
            isSketch={isSketch}
            editing={editing}
            width={props.width}
            height={props.height}
          />
          {metrics}
          {riskIcon}
        </div>
      )}
      {children}
      {tag && (
        <CardTag
          {...tag}
          id={node.id}
          level={level}
          width={props.width}
          height={props.height}
          isContained={node.parent !== undefined}
          hasStep={isOnPath}
          drop={icon ? labelOverhang(icon, props.height) : 0}
        />
      )}
    </div>
  );
}
