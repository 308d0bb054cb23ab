import { useMemo } from "react";
import { type AutoSizedComponent, listAutoSized } from "#src/core/assumptions/auto-sized-components.ts";
import type { Guess } from "#src/core/assumptions/guess.ts";
import { listGuesses, type VerdictChanges } from "#src/core/assumptions/list-guesses.ts";
import { hasTraffic } from "#src/core/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { type AssumedMachine, listAssumedMachines } from "#src/core/metrics/assumed-machines.ts";
import { currentResult } from "#src/editor/session/background-analyses.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { useAnalysisAfterEdits } from "./use-analysis-after-edits.ts";
import { type RankedInputs, useRankedInputs } from "./use-likely-ranges.ts";

export interface Assumptions extends RankedInputs {
  /** The design as of the last edit that affects the analysis. Positions can be outdated. */
  readonly design: Design;
  readonly guesses: readonly Guess[];
  readonly verdictChanges: VerdictChanges;
  readonly machines: readonly AssumedMachine[];
  readonly autoSized: readonly AutoSizedComponent[];
  /** The number of listed assumptions. Null until the inputs are ranked. */
  readonly count: number | null;
}

const noChanges: VerdictChanges = {};

/** Guesses are tested at peak load. */
const queryOf = ({ whatIfEffects }: SessionState) => ({ type: "assumptions", load: 1, whatIfEffects }) as const;

const startAnalysis = (session: Session): void => session.startBackgroundAnalysis(queryOf(session.store.getState()));

/**
 * Lists the values that the results depend on but the user didn't set. Positions cause no render.
 * @param mayTestGuesses whether to find the guesses that can change the verdict
 */
export function useAssumptions(mayTestGuesses: boolean): Assumptions {
  const { store } = useSessionCommands();
  const revision = useSession((state) => state.modelRevision);
  const reportRevision = useSession((state) => (state.report === null ? null : state.reportRevision));
  const ranked = useRankedInputs();
  const { status, inputs } = ranked;
  const isTested = useSession((state) => currentResult(state, queryOf(state)) !== undefined);
  const verdictChanges = useSession(({ report, assumptions }) => (report && assumptions.result?.value) ?? noChanges);
  // The ranges go first, so that one worker does both.
  useAnalysisAfterEdits(mayTestGuesses && !isTested && (status === "current" || status === "failed"), startAnalysis);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the revisions identify the design and the report.
  const lists = useMemo(() => {
    const { design, report } = store.getState();
    const autoSized = report !== null && hasTraffic(design) ? listAutoSized(design, report) : [];
    const machines = report === null ? [] : listAssumedMachines(design, report);
    return { design, machines, guesses: listGuesses(design, report, verdictChanges), autoSized };
  }, [store, revision, reportRevision, verdictChanges]);
  const count = lists.guesses.length + inputs.length + lists.autoSized.length + lists.machines.length;
  return { ...lists, ...ranked, verdictChanges, count: status === "pending" ? null : count };
}
