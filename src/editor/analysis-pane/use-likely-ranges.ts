import { useEffect } from "react";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import type { LikelyRanges, RankedInput } from "#src/core/results/likely-ranges.ts";
import { currentLikelyRanges, queryFor } from "#src/editor/session/background-analyses.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";

/** Returns the report once the user has paused and the main analysis has ended. */
function settledReport(state: SessionState): AnalysisReport | null {
  const { report, reportRevision, modelRevision, load, pendingRiskChecks, isRefining, isEditing } = state;
  const isCurrent = report?.load === load && reportRevision === modelRevision;
  return isCurrent && pendingRiskChecks === 0 && !isRefining && !isEditing ? report : null;
}

/** Returns the ranges of the metrics on screen, or null until they arrive. Computes them while the caller is mounted. */
export function useLikelyRanges(bandJourneyId: string | null = null): LikelyRanges | null {
  const withBands = bandJourneyId !== null;
  const session = useSessionCommands();
  const likely = useSession(currentLikelyRanges);
  const question = useSession((state) => state.likely.result?.question);
  const hasMetrics = useSession(({ design }) => hasTraffic(design));
  const selected = useUi(selectedJourneySlice) ?? bandJourneyId;
  const explained = useSession(({ explainedMetric }) =>
    explainedMetric?.of === "journey" ? explainedMetric.id : null,
  );
  // A journey without traffic gets no ranges, even on request.
  const isCovered = (id: string | null): boolean =>
    id === null ||
    likely?.journeys.some((journey) => journey.id === id && (!withBands || journey.band !== undefined)) === true ||
    (question?.type === "likely" && question.journeys.includes(id));
  const hasBands = question?.type === "likely" && question.withBands === true;
  const isComplete = (hasBands || !withBands) && [selected, explained].every(isCovered);
  const isNeeded = likely === null || (likely.note === undefined && !isComplete);
  const shown = useSession((state) => (hasMetrics && isNeeded ? settledReport(state) : null));
  // biome-ignore lint/correctness/useExhaustiveDependencies: if the run in progress wasn't enough, start another after it.
  useEffect(() => {
    const state = session.getState();
    const journeys = [selected, explained].filter((id) => id !== null);
    if (shown !== null && state.likely.progress === null)
      session.startBackgroundAnalysis({ ...queryFor("likely", state), shown, journeys, withBands });
  }, [session, shown, selected, explained, withBands, question]);
  return likely;
}

export interface InputRow extends RankedInput {
  readonly key: string;
}

export interface RankedInputs {
  /** The last ranking stays while the next one is computed, so that its fields don't disappear. */
  readonly inputs: readonly InputRow[];
  /** "unavailable" means that the design has no metrics, or that they're hidden. */
  readonly status: "unavailable" | "pending" | "outdated" | "current" | "failed";
  /** The text to show if there are no inputs. */
  readonly emptyText: string;
}

const computing = "Computing likely ranges…";
const emptyTexts: Readonly<Record<RankedInputs["status"], string>> = {
  unavailable: "Likely ranges aren't computed.",
  pending: computing,
  outdated: computing,
  current: "No uncertain input has much effect on these results.",
  failed: "Couldn't compute likely ranges",
};

function statusOf(state: SessionState): RankedInputs["status"] {
  const { design, headline, likely, redaction, analysisProblems, analysisFailure } = state;
  if (!hasTraffic(design) || redaction !== null) return "unavailable";
  if (headline === null) return analysisProblems.length > 0 || analysisFailure !== null ? "unavailable" : "pending";
  if (currentLikelyRanges(state) !== null) return "current";
  return likely.failure !== null ? "failed" : likely.result === null ? "pending" : "outdated";
}

/** Lists the uncertain inputs, starting with the one to measure next. */
export function useRankedInputs(): RankedInputs {
  const { design } = useSessionCommands().store.getState();
  const current = useLikelyRanges();
  const status = useSession(statusOf);
  const last = useSession((state) => state.likely.result?.value);
  const inputs = ((status === "outdated" ? last : current)?.inputs ?? [])
    .filter(({ of, id }) => of === "requirements" || design[`${of}s`].has(id))
    .map((input) => ({ ...input, key: `${input.of} ${input.id} ${input.setting}` }));
  return { inputs, status, emptyText: current?.note ?? emptyTexts[status] };
}
