import { useEffect } from "react";
import { Button } from "#src/editor/widgets/button.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import styles from "../application.module.css";

/** It isn't modal, because the file can turn out to be a design, which opens without a dialog. */
export function ImportProgress({ text, onCancel }: { readonly text: string; readonly onCancel: () => void }) {
  useEffect(() => {
    const onKeyDown = ({ key }: KeyboardEvent) => key === "Escape" && onCancel();
    document.addEventListener("keydown", onKeyDown);
    return () => document.removeEventListener("keydown", onKeyDown);
  }, [onCancel]);
  return (
    <section className={styles["backup"]} aria-label="Import progress">
      <p role="status">{text}</p>
      <ProgressBar label={text} value={null} delayMs={0} />
      <Button size="small" onClick={onCancel}>
        Cancel
      </Button>
    </section>
  );
}
