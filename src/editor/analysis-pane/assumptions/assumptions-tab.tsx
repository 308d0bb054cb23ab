import { describeThroughputEffect } from "#src/core/assumptions/describe-default-value.ts";
import { allowsGuesses } from "#src/core/design/guesses.ts";
import { formatCount } from "#src/core/util/format.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { PaneSection, TabBody } from "../pane-section.tsx";
import styles from "./assumptions.module.css";
import { AutoSizedSection } from "./auto-sized-section.tsx";
import { DefaultValuesSection } from "./default-values-section.tsx";
import { GuessesSection } from "./guesses-section.tsx";
import { type Assumptions, useAssumptions } from "./use-assumptions.ts";

const CapacityEstimate = lazyComponent<object>(async () => (await import("./capacity-estimate.tsx")).CapacityEstimate);
const SensitivityAnalysis = lazyComponent<object>(
  async () => (await import("./sensitivity-analysis.tsx")).SensitivityAnalysis,
);

/** Lists the values that the results depend on but the user didn't set. */
export function AssumptionsTab() {
  const assumptions = useAssumptions(true);
  const { design, status, autoSized, count } = assumptions;
  const hasMetrics = status !== "unavailable";
  return (
    <TabBody>
      <div className={styles["headline"]}>
        <h2>{formatHeadline(count)}</h2>
        <p>
          <KeyAssumption {...assumptions} />
        </p>
      </div>
      <GuessesSection {...assumptions} />
      {hasMetrics ? <DefaultValuesSection {...assumptions} /> : null}
      {hasMetrics && allowsGuesses(design) ? <AutoSizedSection design={design} components={autoSized} /> : null}
      <PaneSection id="capacity-estimate" aside="Users, storage, and bandwidth" isCollapsible>
        <CapacityEstimate />
      </PaneSection>
      <PaneSection id="sensitivity" aside="Throughput, latency, and availability" isCollapsible>
        <SensitivityAnalysis />
      </PaneSection>
    </TabBody>
  );
}

function formatHeadline(count: number | null): string {
  if (count === null) return "Testing assumptions…";
  if (count === 0) return "No assumptions to review";
  return count === 1 ? "1 assumption affects these results" : `${formatCount(count)} assumptions affect these results`;
}

function KeyAssumption({ defaults: [first] }: Assumptions) {
  if (first === undefined)
    return "Plimsoll fills in the values that you haven't set. Change the ones that don't match your system.";
  const effect = describeThroughputEffect(first, first.text.field.unit);
  return (
    <>
      {isolateRtl(first.text.name)} matters most.{" "}
      {effect === null ? (
        isolateRtl(first.text.outcome)
      ) : (
        <>
          {effect.lead} <b>{effect.result}</b>.
        </>
      )}
    </>
  );
}
