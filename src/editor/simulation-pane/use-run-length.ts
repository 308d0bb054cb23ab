import { useMemo } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { useSimulationSetup } from "#src/editor/ui-store/simulation-setup.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { computeDefaultRunLength, type RunLength } from "./run-length.ts";

/** Returns the next run's length from the user's settings, or else a default for the design. */
export function useRunLength(): RunLength {
  const [{ seconds, replications, scenario }] = useSimulationSetup();
  const arrivalsPerSecond = useSession(({ report, design }) =>
    report === null ? estimateArrivalRate(design) : totalArrivalRate(report),
  );
  const selectedScenario = useSession(({ design }) => design.scenarios.get(scenario ?? ""));
  return useMemo(
    () =>
      computeDefaultRunLength(arrivalsPerSecond, selectedScenario, {
        ...(seconds !== null && { seconds }),
        ...(replications !== null && { replications }),
      }),
    [arrivalsPerSecond, selectedScenario, seconds, replications],
  );
}

function totalArrivalRate({ nodes }: AnalysisReport): number {
  return nodes.reduce((sum, { arrivalsPerSecond }) => sum + arrivalsPerSecond, 0);
}

/**
 * Estimates the total req/s across all nodes until the analysis finishes. Assumes that each request reaches half of the
 * nodes.
 */
function estimateArrivalRate({ journeys, nodes }: Design): number {
  let perSecond = 0;
  for (const { ratePerSecond = 0 } of journeys.values()) perSecond += ratePerSecond;
  return (perSecond * nodes.size) / 2;
}
