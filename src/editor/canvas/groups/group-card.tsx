import { type JSX, memo, useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { catalog } from "#library/catalog.ts";
import { formatCardMetric } from "#src/analysis/appearance/card-appearance.ts";
import { hasMetricText } from "#src/analysis/appearance/card-layout.ts";
import { showsNumbers } from "#src/analysis/appearance/card-numbers.ts";
import { describeStatus, hasOwnAlert, tagAppearance, toneOf } from "#src/analysis/appearance/card-status.ts";
import {
  enteringRate,
  type GroupAppearance,
  groupAppearance,
  groupStep,
} from "#src/analysis/appearance/group-appearance.ts";
import { journeyCard } from "#src/analysis/appearance/journey-card.ts";
import { sheetCount } from "#src/analysis/appearance/node-appearance.ts";
import { openRisksOfCard } from "#src/analysis/risks/open-risks.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { collapsedSize } from "#src/core/design/geometry/collapsed-view.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import type { Severity } from "#src/core/results/finding.ts";
import { idsOf, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { shareStructure } from "#src/core/util/structural-sharing.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { type JourneyHighlight, journeyHighlightSlice } from "#src/editor/shared/journeys/journey-highlight.ts";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import {
  blastRadiusSlice,
  comparisonSlice,
  outlinesSlice,
  presentationSlice,
} from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { showAllNumbers } from "#src/editor/ui-store/preferences.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { useToggleValue } from "#src/editor/widgets/persistent-toggle.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import { textLevelOf } from "../detail-levels.ts";
import { Badge, badgeTextOf } from "../journey/step-badge.tsx";
import cardStyles from "../nodes/card.module.css";
import { CardHeader } from "../nodes/card-header.tsx";
import { CardMetrics } from "../nodes/card-metrics.tsx";
import { CardTag } from "../nodes/card-tag.tsx";
import { RiskIcon } from "../nodes/risk-icon.tsx";
import { createCardSelector, shownJourneyOf, useJourneyChoice } from "../nodes/use-card.ts";
import { descriptionId } from "../react-flow-nodes.ts";
import { edgeReport } from "../report-by-id.ts";
import styles from "./group-card.module.css";
import { ToggleButton } from "./toggle-button.tsx";
import { toggleGroups } from "./toggle-groups.ts";

interface GroupCardProps {
  readonly record: DesignNode;
  readonly selected: boolean;
}

/** The card of a collapsed group. It takes on every highlight and state of the components that it hides. */
export const GroupCard = memo(function GroupCard({ record, selected }: GroupCardProps): JSX.Element {
  const { id } = record;
  const { session } = useCanvasTools();
  const groups = useCanvas((state) => state.groups);
  const ids = useMemo(() => [id, ...idsOf(groups.members.get(id) ?? [])], [groups, id]);
  const appearance = useGroupAppearance(record, ids);
  const hasMetrics = useSession(shouldShowMetrics);
  const worstSeverity = useUi(findingsSlice, (findings) => openRisksOfCard(findings, groups, id)[0]?.severity ?? null);
  const severity = hasMetrics ? worstSeverity : null;
  const isOutlined = useUi(outlinesSlice, (lists) => lists.at(-1)?.some((other) => ids.includes(other)) ?? false);
  const isUnchanged = useUi(comparisonSlice, (diff) => diff !== null && !ids.some((one) => diff.markers.has(one)));
  const isOffSlide = useUi(presentationSlice, (slide) => slide?.visibleIds?.has(id) === false);
  const isOnPath = useUi(journeyHighlightSlice, (highlight) =>
    highlight?.path ? ids.some((one) => highlight.path?.nodeIds.has(one)) : null,
  );
  const step = useUi(
    journeyHighlightSlice,
    useShallow((highlight: JourneyHighlight | null) => badgeTextOf(groupStep(highlight?.path, ids))),
  );
  const isTarget = useCanvas(({ connection, dropTarget }) => connection?.hoveredNodeId === id || dropTarget === id);
  const isRenaming = useCanvas(({ renaming }) => renaming === id);
  const size = useCanvas((state) => (isRenaming ? textLevelOf(state.size) : state.size));
  const isLive = useUi(playbackSlice, ({ live }) => live !== null);
  const { card, contents, inventory } = appearance;
  const hasAllNumbers = useToggleValue(showAllNumbers);
  const tone = toneOf(card);
  const level = textLevelOf(size);
  const tag = size === "far" ? null : tagAppearance(card);
  return (
    <div
      className={classNames(
        cardStyles["card"],
        cardStyles[size],
        cardStyles[tone],
        card.isAnalyzed && cardStyles["analyzed"],
        styles["card"],
        isOnPath !== null && cardStyles[isOnPath ? "onPath" : "offPath"],
        selected && cardStyles["selected"],
        (isTarget || isOutlined) && cardStyles["target"],
        (isUnchanged || isOffSlide) && cardStyles["dimmed"],
      )}
      data-category={card.category}
      data-colour={card.color}
      data-sheets={!hasMetricText(level) || card.state === "down" ? 0 : sheetCount(card.machineCount)}
      data-tone={tone}
      data-journey={card.journeyRole}
      data-quiet={showsNumbers(card, level, hasAllNumbers || isLive) ? undefined : ""}
      title={size === "far" ? card.name : undefined}
    >
      <span id={descriptionId(id)} hidden>
        {describeGroup(appearance, severity)}
      </span>
      {size === "far" ? null : (
        <div className={cardStyles["face"]}>
          <CardHeader
            node={record.name === undefined ? { ...record, name: card.name } : record}
            caption={card.caption}
            subtitle={card.subtitle}
            level={size}
            isSketch={false}
            editing={isRenaming ? "name" : null}
            {...nodeSize}
          />
          <span className={styles["contents"]} title={inventory}>
            {hasMetricText(level)
              ? contents.map(({ category, kind, count }) => (
                  <span key={category}>
                    <ComponentTile kind={kind} size={18} />
                    {formatCount(count)}
                  </span>
                ))
              : card.caption}
          </span>
          <CardMetrics card={card} level={size} />
          {size === "tiny" || hasOwnAlert(card) ? null : (
            <RiskIcon id={id} severity={severity} className={cardStyles["risk"]} />
          )}
          <ToggleButton
            id={id}
            isCollapsed
            className={styles["toggle"]}
            onToggle={() => toggleGroups(session, [id], false)}
          />
        </div>
      )}
      {size === "far" || step === null ? null : <Badge {...step} />}
      {tag && (
        <CardTag
          {...tag}
          {...collapsedSize}
          id={id}
          level={level}
          isContained={record.parent !== undefined}
          hasStep={step !== null}
        />
      )}
    </div>
  );
});

/** Returns text such as "Payments, collapsed group, 5 components, …, 300 per second in, Ledger 63% utilization". */
function describeGroup({ card, inventory }: GroupAppearance, severity: Severity | null): string {
  const { name, caption, throughput, status, worstName } = card;
  const spoken = status?.isUtilization ? { ...status, label: "utilization" } : status;
  const worst = spoken === null ? "" : `${card.journeyRole ? "" : worstName} ${formatCardMetric(spoken)}`;
  return joinNonEmpty(
    [
      name,
      "collapsed group",
      caption,
      inventory,
      throughput === null ? "" : formatCardMetric(throughput).replace(/\w+\/s\b/, "per second"),
      worst.trim(),
      ...describeStatus(card),
      severity === null ? "" : `${severity} risk`,
    ],
    ", ",
  );
}

/** Summarizes the cards that a collapsed group's members would show, in the analysis, an outage, or a simulation. */
function useGroupAppearance(group: DesignNode, ids: readonly string[]): GroupAppearance {
  const journey = useJourneyChoice();
  const groups = useCanvas((state) => state.groups);
  const live = useUi(playbackSlice, (state) => state.live);
  const blast = useUi(blastRadiusSlice);
  const redaction = useSession((state) => state.redaction);
  const hasMetrics = useSession(shouldShowMetrics);
  const selector = useMemo(() => {
    const cardSelectors = new Map<string, ReturnType<typeof createCardSelector>>();
    // An outage changes the traffic, and its preview has no rates for connections.
    const isAffected = groups.members.get(group.id)?.some(({ id }) => blast?.nodes.has(id)) === true;
    let appearance: GroupAppearance | null = null;
    let lastInputs: readonly unknown[] = [];
    return (state: SessionState): GroupAppearance => {
      const { diagram, headline, nodeMetrics } = state;
      const shownJourney = journey && hasMetrics ? shownJourneyOf(state, journey) : null;
      const inputs = [diagram, headline, nodeMetrics, shownJourney?.row];
      if (appearance !== null && inputs.every((input, index) => input === lastInputs[index])) return appearance;
      lastInputs = inputs;
      const rateOf = (id: string) =>
        live?.edgeRates.get(id) ?? edgeReport(hasMetrics ? headline : null, id)?.demandPerSecond;
      const throughput = isAffected ? null : enteringRate(diagram, groups, catalog, group.id, rateOf);
      const next = groupAppearance(diagram, group, groups, catalog, throughput, (node, kind) => {
        const { id } = node;
        const [liveNode, impact] = [live?.nodes.get(id), blast?.nodes.get(id)];
        const selectCard = cardSelectors.getOrInsertComputed(id, () =>
          createCardSelector({
            node,
            kind,
            hasMetrics: redaction?.includes(id) ?? hasMetrics,
            live: liveNode,
            impact,
            isUnaffected: blast !== null && impact === undefined,
          }),
        );
        const utilization =
          impact?.utilization ?? (liveNode ? liveNode.offeredUtilization : nodeMetrics.get(id)?.demandUtilization) ?? 0;
        return { card: selectCard(state), utilization };
      });
      const card = shownJourney === null ? next.card : journeyCard(next.card, shownJourney, ids);
      appearance = shareStructure(appearance, { ...next, card });
      return appearance;
    };
  }, [group, ids, journey, groups, live, blast, redaction, hasMetrics]);
  return useSession(selector);
}
