import { useState } from "react";
import type { SessionState } from "#src/editor/session/session.ts";
import { requireClipboard } from "#src/editor/shared/write-clipboard.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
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
  async function run(handler: ShareHandler): Promise<void> {
    try {
      setStatus({ words: await handler(session.getState()), over: note });
    } catch (error) {
      setStatus({ words: describeExportError(error), over: note });
    }
  }
  return (
    <div className={styles["deeds"]}>
      <p role="status">{(status.over === note && status.words) || note}</p>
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
