import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { chosenProposalsSlice, comparedIds, proposalQuery } from "./comparison-query.ts";

/** A session runs one exported comparison at a time. */
const lastRequests = new WeakMap<Session, Promise<unknown>>();

/**
 * Compares proposals in a worker, at the load of the slider. Rejects if the worker fails.
 * @param candidates the proposals that may appear. Of more than three, it compares those that the pane does.
 */
export function requestComparison(session: Session, candidates?: readonly string[]): Promise<OptionComparison> {
  const run = (): Promise<OptionComparison> => runComparison(session, candidates);
  const request = (lastRequests.get(session) ?? Promise.resolve()).then(run, run);
  lastRequests.set(session, request);
  return request;
}

async function runComparison(session: Session, candidates: readonly string[] | undefined): Promise<OptionComparison> {
  const state = session.getState();
  const proposals = new Map([...state.stored.proposals].filter(([id]) => candidates?.includes(id) ?? true));
  const ids = comparedIds({ ...state.stored, proposals }, state.proposalId, uiStore(session).get(chosenProposalsSlice));
  const query = proposalQuery("exportedComparison", state, ids);
  function resultOf({ exportedComparison: { result } }: SessionState): OptionComparison | undefined {
    return result !== null && sameJson(result.question, query) ? result.value : undefined;
  }
  const known = resultOf(state);
  if (known !== undefined) return known;
  session.startBackgroundAnalysis(query);
  const ended = await waitForState(session, ({ exportedComparison }) => exportedComparison.progress === null);
  const comparison = resultOf(ended);
  if (comparison === undefined) throw new Error(ended.exportedComparison.failure ?? "The comparison was canceled.");
  return comparison;
}
