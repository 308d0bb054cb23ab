import { X, Zap } from "lucide-react";
import { describeEffect } from "#src/core/what-if/format-effect.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./what-if-status.module.css";

/** Names the failures that an interview, goal, or exercise applies to all metrics. The player names them itself. */
export function WhatIfStatus() {
  const session = useSessionCommands();
  const isPlayerShown = useUi(playbackSlice, (state) => state.run !== null);
  const description = useSession(({ design, whatIfEffects, redaction }) =>
    redaction === null ? whatIfEffects.map((effect) => describeEffect(design, effect)).join(", ") : "",
  );
  if (description === "" || isPlayerShown) return null;
  return (
    <div className={styles["status"]} role="status">
      <Zap size={14} aria-hidden="true" />
      <span>What if: {description}</span>
      <IconButton label="Clear what-if" size="small" icon={<X />} onClick={() => session.setWhatIfEffects([])} />
    </div>
  );
}
