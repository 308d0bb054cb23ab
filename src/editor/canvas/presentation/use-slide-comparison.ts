import { useEffect, useState } from "react";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { requestComparison } from "#src/editor/shared/comparison/request-comparison.ts";
import { useLoad, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";

/**
 * Returns the comparison that the pane shows. Its columns share their rounding, so a slide can't compare fewer.
 * @returns undefined while it runs, and null if it failed
 */
export function useSlideComparison(): OptionComparison | null | undefined {
  const session = useSessionCommands();
  const revision = useSession(({ modelRevision }) => modelRevision);
  const openId = useSession(({ proposalId }) => proposalId);
  const load = useLoad();
  const [comparison, setComparison] = useState<OptionComparison | null>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the request reads the design and the load from the session.
  useEffect(() => {
    setComparison(undefined);
    const request = requestComparison(session).catch(() => null);
    return onResolved(request, setComparison);
  }, [session, openId, revision, load]);
  return comparison;
}
