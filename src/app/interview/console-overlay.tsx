import { DrawingTools } from "#src/editor/palette/drawing-tools.tsx";
import { QuickAdd } from "#src/editor/quick-add/quick-add.tsx";
import { useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { ParticipantsBarHost } from "#src/features/collaboration/ui/participants-bar-host.tsx";
import styles from "./canvas-frame.module.css";

/** Shows the participants on the console's canvas, plus editing tools if the candidate grants edit access. */
export function ConsoleOverlay() {
  const isReadOnly = useIsReadOnly();
  return (
    <>
      <div className={styles["people"]} data-over-drawing>
        <ParticipantsBarHost />
      </div>
      {!isReadOnly && (
        <>
          <div className={styles["tools"]} data-over-drawing>
            <DrawingTools />
          </div>
          <div className={styles["line"]} data-over-drawing>
            <QuickAdd />
          </div>
        </>
      )}
    </>
  );
}
