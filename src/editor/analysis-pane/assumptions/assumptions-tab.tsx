import { useMemo } from "react";
import { guessId } from "#src/core/assumptions/guess.ts";
import { listGuesses } from "#src/core/assumptions/list-guesses.ts";
import { allowGuesses, hasOptedOutRecords } from "#src/core/design/commands/allow-guesses.ts";
import { allowsGuesses } from "#src/core/design/guesses.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { hasVerdict } from "../overview/has-verdict.ts";
import { useSupportingAnalysis } from "../use-supporting-analysis.ts";
import styles from "./assumptions.module.css";
import { AutoSizedList, instanceCounts } from "./auto-sized-list.tsx";
import { DefaultValues } from "./default-values.tsx";
import { GuessList } from "./guess-list.tsx";

/** Lists the values that the results depend on but the user didn't set. */
export function AssumptionsTab() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const analysisState = useSupportingAnalysis(false);
  const changes = analysisState.analysis?.verdictChanges;
  const guesses = useMemo(() => listGuesses(design, report, changes), [design, report, changes]);
  const hasResults = report !== null && hasVerdict(report);
  const counts = useMemo(() => instanceCounts(design, report), [design, report]);
  const computed = (analysisState.analysis?.deciding.length ?? 0) + counts.filter(({ isAuto }) => isAuto).length;
  const count = guesses.length + (hasResults ? computed : 0);
  const critical = guesses.filter((guess) => changes?.[guessId(guess)] === true).length;
  return (
    <div className={styles["assumptions"]}>
      <header>
        <h2>
          {count === 0
            ? "Assumptions"
            : count === 1
              ? "1 assumption affects these results"
              : `${count} assumptions affect these results`}
        </h2>
        <p>
          {critical === 0
            ? "Plimsoll fills in the values that you haven't set. Change the ones that don't match your system."
            : `${critical === 1 ? "One guess" : `${critical} guesses`} can change the verdict. Check ${critical === 1 ? "it" : "them"} first.`}
        </p>
      </header>
      <GuessList design={design} guesses={guesses} changes={changes ?? {}}>
        {hasOptedOutRecords(design) ? <InferTraffic /> : null}
      </GuessList>
      {hasResults ? <DefaultValues analysisState={analysisState} /> : null}
      {hasResults && allowsGuesses(design) ? <AutoSizedList counts={counts} /> : null}
    </div>
  );
}

function InferTraffic() {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  return (
    <div className={styles["offer"]}>
      <p>Traffic guessing is off for all or part of this design. Turning it on keeps the values that you set.</p>
      <Button
        size="small"
        disabled={isReadOnly}
        onClick={() => session.runOrNotify("Infer traffic", allowGuesses, null)}
      >
        Infer traffic
      </Button>
    </div>
  );
}
