import type { ReactNode } from "react";
import type { ExperimentOptions, OptimizationExperiment } from "#src/analysis/what-if/optimization-experiment.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatUtilization } from "#src/core/util/format.ts";
import { BackgroundFailure } from "#src/editor/shared/failed-analysis/background-failure.tsx";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useDesign, useLoad, useSession } from "#src/editor/ui-store/use-session.ts";
import { Skeleton } from "#src/editor/widgets/skeleton.tsx";
import {
  describeExperimentEffects,
  explainExperiment,
  formatExperimentHeadline,
  formatExperimentName,
} from "#src/features/guide/model/experiments/describe-experiment.ts";
import { optimizations } from "#src/features/guide/model/experiments/optimizations.ts";
import { ApplyExperimentButton } from "./apply-buttons.tsx";
import { ExperimentChart } from "./experiment-chart.tsx";
import styles from "./guide.module.css";

/** Tests an optimization on the design in the background. Returns the previous results until the new ones arrive. */
function useExperiments(optimization: ExperimentOptions["remedy"]) {
  const { result, failure } = useSession((state) => state.trials);
  const load = useLoad();
  const isCurrent = useBackgroundAnalysis({ type: "trials", remedy: optimization, load }) !== undefined;
  const matching = result?.question.type === "trials" && result.question.remedy === optimization ? result : null;
  return {
    trials: matching?.value ?? null,
    failure,
    isCurrent,
  };
}

interface ExperimentsProps {
  readonly optimization: ExperimentOptions["remedy"];
  /** Buttons that open templates. */
  readonly examples: ReactNode;
  /** Rendered if the experiment doesn't apply to the design. */
  readonly fallback: ReactNode;
}

/** Shows the effect of an optimization on the open design. */
export function Experiments({ optimization, examples, fallback }: ExperimentsProps) {
  const design = useDesign();
  const hasWhatIf = useSession((state) => state.whatIfEffects.length > 0);
  const { trials: experiments, failure, isCurrent } = useExperiments(optimization);
  if (failure !== null)
    return (
      <>
        <BackgroundFailure type="trials" title="The experiment failed on this design" />
        {fallback}
      </>
    );
  if (experiments === null)
    return (
      <div className={styles["card"]} aria-busy="true">
        <h3>Running the experiment on this design</h3>
        <Skeleton lines={6} />
      </div>
    );
  const whatIfNote = hasWhatIf ? <p>These results ignore the active what-if failures.</p> : null;
  if (optimization === "all")
    return (
      <>
        <HelpfulOptimizations experiments={experiments} isCurrent={isCurrent} />
        {whatIfNote}
      </>
    );
  const [best, second] = experiments;
  if (best === undefined)
    return (
      <>
        {fallback}
        <p>To run this experiment, your design needs {optimizations[optimization].prerequisite}.</p>
      </>
    );
  const helps = best.verdict === "pays" || best.verdict === "early";
  return (
    <>
      <section className={styles["card"]} aria-label="In this design" aria-busy={!isCurrent}>
        <h3>{formatExperimentHeadline(design, best)}</h3>
        {helps ? (
          <>
            <ExperimentChart experiment={best} />
            <dl className={styles["effects"]}>
              {describeExperimentEffects(design, best).map(([label, change]) => (
                <div key={label}>
                  <dt>{label}</dt>
                  <dd>{change}</dd>
                </div>
              ))}
            </dl>
          </>
        ) : (
          <p>{explainExperiment(best)}</p>
        )}
        <div className={styles["buttons"]}>
          {best.verdict === "ruled-out" ? null : <ApplyExperimentButton experiment={best} isCurrent={isCurrent} />}
          {examples}
        </div>
      </section>
      {whatIfNote}
      {second === undefined ? null : (
        <p>
          {formatExperimentHeadline(design, second)}. {explainExperiment(second)}
        </p>
      )}
      {helps && optimizations[optimization].isHitRatio ? (
        <p>
          <b>Plan for a cold cache.</b> The hit ratio is an assumption. With an empty cache,{" "}
          {nodeName(design, best.node)} returns to {formatUtilization(best.before.utilization)} utilization.
        </p>
      ) : null}
    </>
  );
}

function HelpfulOptimizations({
  experiments,
  isCurrent,
}: {
  readonly experiments: readonly OptimizationExperiment[];
  readonly isCurrent: boolean;
}) {
  const design = useDesign();
  const helpful = experiments.flatMap((experiment) => (experiment.verdict === "pays" ? experiment : []));
  return (
    <section className={styles["card"]} aria-label="In this design" aria-busy={!isCurrent}>
      <h3>
        {helpful.length === 0 ? "No tested optimization helps at this load" : "Optimizations that help this design"}
      </h3>
      {helpful.length === 0 ? <p>Increase the load to see which optimization helps first.</p> : null}
      {helpful.map((experiment) => (
        <div key={experiment.optimization} className={styles["offer"]}>
          <p>
            <b>{formatExperimentName(design, experiment)}</b>
            <br />
            {explainExperiment(experiment)}
          </p>
          <ApplyExperimentButton experiment={experiment} isCurrent={isCurrent} />
        </div>
      ))}
    </section>
  );
}
