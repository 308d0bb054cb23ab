import { OctagonAlert } from "lucide-react";
import { isCurrentRun } from "#src/editor/session/simulation-controller.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { buildRunHeadline } from "../metrics/run-headline-text.ts";
import styles from "../results.module.css";

/** Summarizes the current run's completed requests, latency, and analytic prediction. */
export function RunHeadline() {
  const design = useSession((state) => state.design);
  const run = useSession((state) => state.simulation.current);
  const isOutOfDate = useSession((state) => run !== null && !isCurrentRun(run, state));
  const [{ journey }] = useSimulationSetup();
  const { title, detail, isWarning } = run === null ? noRunHeadline : buildRunHeadline(design, run, journey);
  return (
    <>
      {isOutOfDate ? (
        <Banner tone="near" title="These results are out of date">
          The design, load, or active failures changed after this run started.
        </Banner>
      ) : null}
      <header className={styles["headline"]} data-warning={isWarning}>
        <h3>
          {isWarning ? <OctagonAlert size={18} aria-hidden="true" /> : null}
          {title}
        </h3>
        <p>{detail}</p>
        <VisuallyHidden>
          <span role="status">{run?.state === "done" ? `Simulation finished. ${title}.` : ""}</span>
        </VisuallyHidden>
      </header>
    </>
  );
}

const noRunHeadline = {
  title: "Not simulated yet",
  detail:
    "Run repeats the simulation at full speed, measures each metric with a confidence interval, and compares the results with the analytic model.",
  isWarning: false,
};
