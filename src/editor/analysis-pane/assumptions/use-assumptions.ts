import { useMemo } from "react";
import { type AutoSizedComponent, listAutoSized } from "#src/analysis/assumptions/auto-sized-components.ts";
import type { Guess } from "#src/analysis/assumptions/guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import { type AssumedMachine, listAssumedMachines } from "#src/analysis/metrics/assumed-machines.ts";
import type { Design } from "#src/core/design/document.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { type RankedInputs, useRankedInputs } from "./use-likely-ranges.ts";

export interface Assumptions extends RankedInputs {
  /** The design as of the last edit that affects the analysis. Positions can be outdated. */
  readonly design: Design;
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
    return { design, machines, priceNotes, guesses: listGuesses(design, report), autoSized };
  }, [store, revision, reportRevision]);
  return { ...lists, ...ranked };
}
