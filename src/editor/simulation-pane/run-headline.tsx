import { OctagonAlert } from "lucide-react";
import { matchesWhatIf } from "#src/editor/session/simulation-controller.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { buildRunHeadline } from "./metrics/run-headline-text.ts";
import styles from "./pane.module.css";

/** Summarizes the current run's completed requests, latency, and analytic prediction. */
export function RunHeadline() {
  const design = useSession((state) => state.design);
  const run = useSession((state) => state.simulation.current);
  const isOutOfDate = useSession((state) => run !== null && run.revision !== state.modelRevision);
  const isOtherWhatIf = useSession((state) => run !== null && !matchesWhatIf(run, state));
  const load = useSession((state) => state.load);
  const [{ journey }] = useSimulationSetup();
  if (run === null) {
    return (
      <header className={styles["headline"]}>
        <h2>Not simulated yet</h2>
        <p>
          Click Run to simulate each request through queues, caches, and retries, and compare the results with the
          analytic model. Click Watch to animate requests on the canvas and inject failures.
        </p>
      </header>
    );
  }
  const { title, detail, isWarning } = buildRunHeadline(design, run, journey);
  const isOtherLoad = run.config.options.load !== load;
  return (
    <>
      {isOtherWhatIf ? (
        <Banner tone="near" title="These results are out of date">
          {run.config.options.whatIf === undefined
            ? "This run doesn't include the active what-if."
            : "The what-if changed after this run started."}{" "}
          Run the simulation again.
        </Banner>
      ) : null}
      <header className={styles["headline"]} data-warning={isWarning}>
        <h2>
          {isWarning ? <OctagonAlert size={20} aria-hidden="true" /> : null}
          {title}
        </h2>
        <p>
          {detail}
          {isOutOfDate ? " The design changed after this run." : isOtherLoad ? " The load changed after this run." : ""}
        </p>
      </header>
    </>
  );
}
