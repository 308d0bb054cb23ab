import { useMemo } from "react";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { findById } from "#src/core/util/collections.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";

function selectComparedDigits({ comparison: { progress, result }, proposalId }: SessionState): number | undefined {
  const comparison = progress?.early ?? result?.value;
  return proposalId !== null && findById(comparison?.options, proposalId) ? comparison?.costDigits : undefined;
}

/** Rounds the open proposal's cost as its comparison does, so that the pane shows one total. */
export function useComparedCost<Report extends HeadlineReport>(report: Report | null): Report | null {
  const digits = useSession(selectComparedDigits);
  return useMemo(
    () => (report === null || digits === undefined ? report : { ...report, cost: { ...report.cost, digits } }),
    [report, digits],
  );
}
