import { type ReactNode, useState } from "react";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import type { ComparisonQuery } from "#src/editor/session/ports.ts";
import { useBackgroundAnalysis } from "#src/editor/shared/use-background-analysis.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PlanStatus } from "../scaling/plan-status.tsx";

interface ComparisonRun {
  /** Unless `isCurrent` is set, it's for earlier inputs. */
  readonly comparison: OptionComparison | null;
  readonly isCurrent: boolean;
  /** The progress or the error, with a button that cancels or restarts. Null once the comparison is complete. */
  readonly status: ReactNode;
  readonly hasFailed: boolean;
}

const keyOf = ({ load, ids, contentKey }: ComparisonQuery): string => JSON.stringify([load, ids, contentKey]);

/** Compares in a worker while the caller is mounted. Opening another of the compared proposals reuses the result. */
export function useComparison(query: ComparisonQuery): ComparisonRun {
  const session = useSessionCommands();
  const { result, progress, failure } = useSession((state) => state.comparison);
  const [canceledKey, setCanceledKey] = useState<string | null>(null);
  const key = keyOf(query);
  const isCurrent = result?.question.type === "comparison" && keyOf(result.question) === key;
  const isCanceled = canceledKey === key;
  useBackgroundAnalysis(query, !isCurrent && !isCanceled);
  function restart(): void {
    setCanceledKey(null);
    session.startBackgroundAnalysis(query);
  }
  const state = isCanceled ? "canceled" : failure === null ? "running" : "failed";
  const texts = { running: "Comparing…", canceled: "Canceled.", failed: `Couldn't compare. ${failure}` };
  const status = (
    <PlanStatus
      status={state}
      text={texts[state]}
      progress={progress}
      onCancel={() => setCanceledKey(key)}
      onRestart={restart}
    />
  );
  if (isCurrent) return { comparison: result.value, isCurrent, status: null, hasFailed: false };
  // A change of the query stops the run, which clears its progress.
  const early = progress?.early;
  return {
    comparison: early ?? result?.value ?? null,
    isCurrent: early !== undefined,
    status,
    hasFailed: failure !== null,
  };
}
