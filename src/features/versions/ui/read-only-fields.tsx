import { type ReactNode, useEffect, useRef } from "react";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldsLocked } from "#src/editor/widgets/fields/field-store.ts";
import { listen } from "#src/editor/widgets/listen.ts";
import styles from "./versions.module.css";

/** Makes the settings inside it read-only. Typing is blocked with an explanation, and choice controls are disabled. */
export function ReadOnlyFields({ when, children }: { readonly when: string; readonly children: ReactNode }) {
  const session = useSessionCommands();
  const status = useSession(({ saveState }) => (saveState.state === "read-only" ? saveState.message : ""));
  const message = `${status}. You can edit it ${when}.`;
  const container = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = container.current;
    if (element === null) return;
    // Use the native event, because React's `onBeforeInput` fires too late to block the character.
    const blockInput = (event: Event) => {
      if (event.target instanceof HTMLInputElement && event.target.type === "search") return;
      event.preventDefault();
      session.notify("info", message);
    };
    return listen(element, "beforeinput", blockInput);
  }, [session, message]);
  return (
    <div ref={container} className={styles["lookedAt"]}>
      <FieldsLocked value={true}>{children}</FieldsLocked>
    </div>
  );
}
