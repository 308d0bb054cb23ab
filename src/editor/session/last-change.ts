import type { StoreApi } from "zustand/vanilla";
import type { EvaluatedState } from "#src/analysis/comparison/finding-diff.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { hasChanged } from "./has-changed.ts";
import type { SessionState } from "./session.ts";
import type { MergeKey } from "./undo-history.ts";

interface AnalyzedSnapshot {
  readonly state: EvaluatedState;
  /** The session's `modelRevision` at this snapshot. */
  readonly revision: number;
  /** Identifies the field edit or operation that was in progress at this snapshot, if any. */
  readonly fieldEdit: MergeKey | null;
}

/**
 * Keeps `lastChange` set to the results before and after the latest edit or what-if change, once all findings are
 * known. Keystrokes in one field count as one change. Changing the load clears `lastChange`, because the earlier
 * results are for another load.
 * @param getMergeKey returns the merge key of the newest undo step
 */
export function trackLastChange(store: StoreApi<SessionState>, getMergeKey: () => MergeKey | null): void {
  let latest: AnalyzedSnapshot | null = null;
  store.subscribe((state, previousState) => {
    const { design, report, whatIfEffects, modelRevision: revision, lastChange } = state;
    // Opening a proposal isn't an edit.
    if (state.proposalId !== previousState.proposalId) {
      latest = null;
      if (lastChange !== null) store.setState({ lastChange: null });
    }
    if (report === null && previousState.report !== null && lastChange !== null) store.setState({ lastChange: null });
    const hasNewResults = hasChanged(state, previousState, ["report", "reportRevision", "pendingRiskChecks"]);
    if (!hasNewResults || report === null || state.reportRevision !== revision || state.pendingRiskChecks > 0) return;
    const mergeKey = getMergeKey();
    const previous = latest;
    const after = { design, report, whatIfEffects };
    latest = {
      state: after,
      revision,
      fieldEdit: mergeKey !== null && "gesture" in mergeKey ? null : mergeKey,
    };
    if (previous === null) return;
    const hasSameWhatIf = previous.state.whatIfEffects === whatIfEffects;
    const continuesChange =
      hasSameWhatIf &&
      (previous.revision === revision ||
        (previous.fieldEdit !== null && sameJson(previous.fieldEdit, latest.fieldEdit)));
    const before = continuesChange ? lastChange?.before : previous.state;
    // Clearing the what-if isn't reported as a change.
    const isWhatIfCleared = previous.revision === revision && !hasSameWhatIf && whatIfEffects.length === 0;
    const next = before?.report.load !== report.load || isWhatIfCleared ? null : { before, after };
    if (next !== lastChange) store.setState({ lastChange: next });
  });
}
