import type { ReactNode } from "react";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { Popover } from "#src/editor/widgets/popover.tsx";
import styles from "./top-bar.module.css";

/** Names the parts of the design that its watched text file lacks. */
export function BrowserOnlyNote({ parts }: { readonly parts: readonly string[] }): ReactNode {
  const trigger = (
    <button type="button" className={styles["saved"]}>
      Only in this browser: {parts.join(", ")}
    </button>
  );
  return (
    <Popover label="Only in this browser" trigger={trigger}>
      <p>
        The text file doesn't have your <strong>{joinWithAnd(parts)}</strong>. To get everything into a file, export a
        design file (.plimsoll.json), and watch that instead.
      </p>
    </Popover>
  );
}
