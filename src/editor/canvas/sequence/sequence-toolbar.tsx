import type { ReactElement } from "react";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import styles from "./sequence.module.css";

const buttons = [
  { id: "call-add", label: "Trace path", keys: "A" },
  { id: "call-text", label: "Edit as text", keys: "Enter" },
  { id: "call-connection", label: "Connection settings", keys: "C" },
] as const;

export function SequenceToolbar(): ReactElement {
  return (
    <fieldset className={styles["toolbar"]} aria-label="Sequence actions">
      {buttons.map(({ id, label, keys }) => (
        <ActionLabel key={id} id={id} aria-keyshortcuts={keys}>
          <span className={styles["caption"]}>
            {label}
            <span aria-hidden="true">
              <Kbd keys={keys} />
            </span>
          </span>
        </ActionLabel>
      ))}
      <ActionLabel id="call-reset" className={styles["reset"]} />
    </fieldset>
  );
}
