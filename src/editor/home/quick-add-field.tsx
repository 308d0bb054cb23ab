import { Plus } from "lucide-react";
import { useState } from "react";
import type { Design, Problem } from "#src/core/design/document.ts";
import { mainImportFormats } from "#src/editor/shared/import-request.ts";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import styles from "./quick-add-field.module.css";

const hint = `Type components and press Enter, or drop a file: ${mainImportFormats}.`;

export function QuickAddField({ onAdd }: { readonly onAdd: (design: Design) => void }) {
  const [text, setText] = useState("");
  const [error, setError] = useState<Problem | undefined>();
  async function createDesign(): Promise<void> {
    // The text parser loads on first use.
    const { designFromText } = await import("./design-from-text.ts");
    const read = designFromText(text);
    if (read.ok) onAdd(read.value);
    else setError(read.problem[0]);
  }
  return (
    <div>
      <div className={styles["line"]}>
        <Plus size={16} aria-hidden="true" />
        <input
          aria-label="Type components to start a new design"
          placeholder="users 1k/s -> api -> redis"
          data-imports-pasted-files
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={({ target }) => {
            setText(target.value);
            setError(undefined);
          }}
          aria-invalid={error !== undefined}
          onKeyDown={(event) => {
            if (event.key === "Enter" && !isComposing(event) && text.trim() !== "") void createDesign();
          }}
        />
      </div>
      <p className={styles["hint"]} aria-live="polite">
        {error === undefined ? hint : `${error.message} Expected ${error.expected}.`}
      </p>
    </div>
  );
}
