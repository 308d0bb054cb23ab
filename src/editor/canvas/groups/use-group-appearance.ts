import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { enteringRate, type GroupAppearance, groupAppearance } from "#src/core/appearance/group-appearance.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { shareStructure } from "#src/core/util/structural-sharing.ts";
import { shouldShowMetrics } from "#src/editor/session/metrics-visibility.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas } from "../canvas-context.ts";
import { edgeReport } from "../nodes/report-by-id.ts";
import { createCardSelector } from "../nodes/use-card.ts";

/** Summarizes the cards that a collapsed group's members would show, in the analysis, an outage, or a simulation. */
export function useGroupAppearance(group: DesignNode): GroupAppearance {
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
      const { design, report, nodeMetrics } = state;
      const inputs = [design, report, nodeMetrics];
      if (appearance !== null && inputs.every((input, index) => input === lastInputs[index])) return appearance;
      lastInputs = inputs;
      const rateOf = (id: string) =>
        live?.edgeRates.get(id) ?? edgeReport(hasMetrics ? report : null, id)?.callsPerSecond;
      const throughput = isAffected ? null : enteringRate(design, groups, catalog, group.id, rateOf);
      const next = groupAppearance(group, groups, catalog, throughput, (node, kind) => {
        const { id } = node;
        const [liveNode, impact] = [live?.nodes.get(id), blast?.nodes.get(id)];
        const selectCard =
          cardSelectors.get(id) ??
          createCardSelector({
            node,
            kind,
            hasMetrics: redaction?.includes(id) ?? hasMetrics,
            live: liveNode,
            isLiveBottleneck: live?.bottleneck === id,
            impact,
            isUnaffected: blast !== null && impact === undefined,
          });
        cardSelectors.set(id, selectCard);
        const utilization =
          impact?.utilization ?? (liveNode ? liveNode.offeredUtilization : nodeMetrics.get(id)?.demandUtilization) ?? 0;
        return { card: selectCard(state), utilization };
      });
      appearance = shareStructure(appearance, next);
      return appearance;
    };
  }, [group, groups, live, blast, redaction, hasMetrics]);
  return useSession(selector);
}
