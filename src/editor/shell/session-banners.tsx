import { X, Zap } from "lucide-react";
import { describeEffect } from "#src/analysis/what-if/format-effect.ts";
import type { SaveState } from "#src/editor/session/session.ts";
import { downloadDesignFile } from "#src/editor/shared/download-design-file.ts";
import { AnalysisFailureBanner } from "#src/editor/shared/failed-analysis/analysis-failure-banner.tsx";
import { useIsSimulating } from "#src/editor/ui-store/playback.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./what-if-status.module.css";

/** Shows banners for save, lock, and analysis problems, with actions that resolve them. */
export function SessionBanners() {
  const session = useSessionCommands();
  const saveState = useSession((state) => state.saveState);

  const exportButton = (
    <Button size="small" onClick={() => void downloadDesignFile(session, session.getStored())}>
      Export design file
    </Button>
  );

  return (
    <>
      <WhatIfStatus />
      {saveState.state === "failed" && (
        <Banner
          tone="over"
          title="Your latest edits aren't saved"
          actions={
            <>
              {exportButton}
              <Button size="small" onClick={() => void session.flush()}>
                Retry now
              </Button>
            </>
          }
        >
          {saveState.message} Your edits are still in this tab, and Plimsoll will retry automatically.
        </Banner>
      )}
      {saveState.state === "read-only" && saveState.isFollowing !== true && (
        <Banner
          tone="near"
          actions={
            <>
              <ResumeEditingButton saveState={saveState} />
              {exportButton}
            </>
          }
        >
          {saveState.message}
        </Banner>
      )}
      <AnalysisFailureBanner />
    </>
  );
}

function ResumeEditingButton({ saveState }: { readonly saveState: Extract<SaveState, { state: "read-only" }> }) {
  const session = useSessionCommands();
  if (saveState.isTrashed === true)
    return (
      <Button size="small" onClick={() => void session.restoreFromTrash()}>
        Restore
      </Button>
    );
  if (saveState.canTakeOver === false)
    return (
      <Button size="small" onClick={() => location.reload()}>
        Reload
      </Button>
    );
  return (
    <Button size="small" onClick={() => void session.takeOver()}>
      Take over editing
    </Button>
  );
}

/** Names the failures that an interview, goal, or exercise applies to all metrics. The player names them itself. */
function WhatIfStatus() {
  const session = useSessionCommands();
  const isPlayerShown = useIsSimulating();
  const description = useSession(({ design, whatIfEffects, redaction }) =>
    redaction === null ? whatIfEffects.map((effect) => describeEffect(design, effect)).join(", ") : "",
  );
  if (description === "" || isPlayerShown) return null;
  return (
    <div className={styles["status"]} role="status">
      <Zap size={14} />
      <span>What if: {description}</span>
      <IconButton label="Clear what-if" size="small" icon={<X />} onClick={() => session.setWhatIfEffects([])} />
    </div>
  );
}
