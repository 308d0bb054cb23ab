import { useMemo } from "react";
import { useShallow } from "zustand/react/shallow";
import { type AutoSizedComponent, listAutoSized } from "#src/analysis/assumptions/auto-sized-components.ts";
import type { Guess } from "#src/analysis/assumptions/guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import type { TrafficWarning } from "#src/analysis/assumptions/traffic-warnings.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { type AssumedMachine, listAssumedMachines } from "#src/analysis/metrics/assumed-machines.ts";
import { answerCaveats } from "#src/analysis/metrics/text/answer-caveats.ts";
import type { Design } from "#src/core/design/document.ts";
import { allowsGuesses } from "#src/core/design/guesses.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { type RankedInputs, useRankedInputs } from "../use-likely-ranges.ts";
import { isMissingTraffic, trafficWarningsOf } from "./traffic-notices.tsx";

export interface Assumptions extends RankedInputs {
  /** The design as of the last edit that affects the analysis. Positions can be outdated. */
  readonly design: Design;
  /** Sentences about what the answer leaves out or approximates. */
  readonly caveats: readonly string[];
  /** The failed traffic checks that Overview doesn't show. */
  readonly notices: readonly TrafficWarning[];
  readonly guesses: readonly Guess[];
  readonly machines: readonly AssumedMachine[];
  readonly priceNotes: readonly string[];
  readonly autoSized: readonly AutoSizedComponent[];
}

/** Lists the values that the results depend on but the user didn't set. Positions cause no render. */
export function useAssumptions(): Assumptions {
  const { store } = useSessionCommands();
  const revision = useSession((state) => state.modelRevision);
  const reportRevision = useSession((state) => (state.report === null ? null : state.reportRevision));
  const ranked = useRankedInputs();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the revisions identify the design and the report.
  const lists = useMemo(() => {
    const { design, report } = store.getState();
    const autoSized = report !== null && hasTraffic(design) ? listAutoSized(design, report) : [];
    const machines = report === null ? [] : listAssumedMachines(design, report);
    const priceNotes = report?.cost.notes ?? [];
    const notices = trafficWarningsOf(design).filter((warning) => !isMissingTraffic(warning));
    return { design, notices, machines, priceNotes, guesses: listGuesses(design, report), autoSized };
  }, [store, revision, reportRevision]);
  const caveats = useSession(useShallow(caveatsOf));
  return { ...lists, ...ranked, caveats };
}

/** Unlike the other lists, the caveats depend on the load. */
function caveatsOf({ design, headline }: SessionState): readonly string[] {
  return headline === null ? [] : listCaveats(headline)(design);
}

/** The store runs a selector on each of its changes. A model warning can repeat a caveat. */
const listCaveats = memoize((headline: HeadlineReport) =>
  memoize((design: Design) => unique([...answerCaveats(design, headline), ...headline.warnings])),
);

/** Returns the sum of the counts on the Assumptions page. */
export function countAssumptions(assumptions: Assumptions): number {
  const { design, caveats, notices, guesses, inputs, machines, priceNotes, autoSized } = assumptions;
  const sized = allowsGuesses(design) ? autoSized : [];
  return [caveats, notices, guesses, inputs, machines, priceNotes, sized].flat().length;
}
