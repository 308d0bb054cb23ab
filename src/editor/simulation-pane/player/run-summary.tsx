import { describeTotals } from "#src/analysis/metrics/simulation/describe-totals.ts";
import { questionOf } from "#src/analysis/what-if/saved-questions.ts";
import { MAX_VISITS } from "#src/core/engine/simulation/results/visit-limit.ts";
import { formatCount } from "#src/core/util/format.ts";
import { hasEndedEarly } from "#src/editor/session/simulation-controller.ts";
import { useShownRun } from "#src/editor/shared/simulate.ts";
import { showQuestion } from "#src/editor/ui-store/open-question.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./player.module.css";

const maxJourneys = 5;

/** Sums up a finished run, because the canvas and the tiles show only the moment at the playhead. */
export function RunSummary() {
  const session = useSessionCommands();
  const run = useShownRun((shown) => (shown.state === "done" ? shown : null));
  const design = useSession((state) => run?.config.fixedDesign ?? state.design);
  if (!run?.report) return null;
  const { run: facts, journeys } = describeTotals(design, run.report);
  const more = journeys.length > maxJourneys ? [["Other journeys with errors", journeys.length - maxJourneys]] : [];
  return (
    <section className={styles["summary"]} aria-label="Run summary">
      <dl>
        {[...facts, ...journeys.slice(0, maxJourneys), ...more].map(([label, text]) => (
          <div key={`${label} ${text}`}>
            <dt>{label}</dt> <dd>{text}</dd>
          </div>
        ))}
      </dl>
      {hasEndedEarly(run) ? (
        <p role="alert">
          The simulation ended early because over {formatCount(MAX_VISITS)} calls piled up. What if computes a spike or
          failure of any length.
          {run.effects.length === 0 ? null : (
            <Button onClick={() => showQuestion(session, questionOf({ effects: run.effects }))}>Open in What if</Button>
          )}
        </p>
      ) : null}
    </section>
  );
}
