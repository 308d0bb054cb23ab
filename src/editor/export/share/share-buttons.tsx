import { useState } from "react";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { requireClipboard } from "#src/editor/shared/write-clipboard.ts";
import { exportWaitMessage, useIsExportWaiting } from "#src/editor/ui-store/export-wait.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { describeExportError } from "../describe-export-error.ts";
import styles from "./share.module.css";

/** Returns a status message. It appears next to the buttons because the dialog covers toasts. */
export type ShareHandler = (state: SessionState) => string | Promise<string>;

interface ShareButtonsProps {
  /** The handlers, by button label. The last one is the primary button. */
  readonly handlers: Readonly<Record<string, ShareHandler>>;
  readonly note: string;
  readonly disabled?: boolean;
}

export function ShareButtons({ handlers, note, disabled = false }: ShareButtonsProps) {
  const session = useSessionCommands();
  const [status, setStatus] = useState({ words: "", over: note });
  const [isRunning, setRunning] = useState(false);
  const isWaiting = useIsExportWaiting() && isRunning;
  const isComputing = useSession(analysisStatusOf) === "computing";
  async function run(handler: ShareHandler): Promise<void> {
    // Each further click would download another file when the analysis ends.
    if (isWaiting) return;
    setRunning(true);
    try {
      setStatus({ words: await handler(session.getState()), over: note });
    } catch (error) {
      setStatus({ words: describeExportError(error), over: note });
    }
    setRunning(false);
  }
  const outcome = status.over === note ? status.words : "";
  return (
    <div className={styles["deeds"]}>
      {(isComputing || isWaiting) && <ProgressBar label="Computing" value={null} />}
      <p role="status">{isWaiting ? exportWaitMessage : outcome || note}</p>
      {Object.entries(handlers).map(([text, handler], index, all) => (
        <Button
          key={text}
          variant={index === all.length - 1 ? "primary" : "default"}
          disabled={disabled}
          onClick={() => void run(handler)}
        >
          {text}
        </Button>
      ))}
    </div>
  );
}

export const copyHandler =
  (text: string, description: string): ShareHandler =>
  async () => {
    await requireClipboard().writeText(text);
    return `Copied ${description}.`;
  };
