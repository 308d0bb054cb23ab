import type { ReactElement } from "react";
import type { BackgroundAnalysisType } from "#src/editor/session/ports.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { RetryButton } from "./retry-button.tsx";

interface BackgroundFailureProps {
  readonly type: BackgroundAnalysisType;
  /** Names the missing result, such as "Couldn't check fixes". */
  readonly title: string;
}

/** Says why a background analysis failed, and offers to run it again. Renders nothing unless it failed. */
export function BackgroundFailure({ type, title }: BackgroundFailureProps): ReactElement | null {
  const session = useSessionCommands();
  const failure = useSession((state) => state[type].failure);
  if (failure === null) return null;
  return (
    <Banner tone="near" title={title} actions={<RetryButton onRetry={() => session.retryBackgroundAnalysis(type)} />}>
      {failure}
    </Banner>
  );
}
