import type { ReactElement } from "react";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { RetryButton } from "./retry-button.tsx";

/** Says why the analysis stopped, and offers to run it again. */
export function AnalysisFailureBanner(): ReactElement | null {
  const session = useSessionCommands();
  const failure = useSession((state) => state.analysisFailure);
  if (failure === null) return null;
  return (
    <Banner tone="over" actions={<RetryButton onRetry={session.retryAnalysis} />}>
      {failure}
    </Banner>
  );
}
