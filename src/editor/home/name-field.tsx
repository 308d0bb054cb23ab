import { useEffect, useState } from "react";
import { limits } from "#src/core/design/limits.ts";
import { isComposing } from "#src/editor/widgets/is-composing.ts";
import { useTextEditing } from "#src/editor/widgets/use-text-editing.ts";
import styles from "./designs.module.css";
import type { Renaming } from "./start-renaming.ts";

interface NameFieldProps {
  readonly name: string;
  readonly start: () => Renaming;
  readonly onEnd: () => void;
}

/** Renames a design inline on its card. Blank input reverts to the previous name. */
export function NameField({ name, start, onEnd }: NameFieldProps) {
  const [savedName, setSavedName] = useState(name);
  const [renaming] = useState(start);
  // Finish saving the name if the user navigates away while the field is open.
  useEffect(() => () => void renaming.end(), [renaming]);
  const textInput = useTextEditing({
    label: "name of the design",
    committedText: savedName,
    commit(text) {
      if (text.trim() === "") return null;
      setSavedName(text);
      renaming.write(text);
      return null;
    },
    normalize: (text, before) => text.trim() || before,
    // Close the field only after the save finishes, or the list might briefly show a stale name.
    onLeave: () => void renaming.end().then(onEnd),
  });
  return (
    <input
      {...textInput.handlers}
      className={styles["rename"]}
      aria-label="Design name"
      value={textInput.text}
      maxLength={limits.labelLength}
      // biome-ignore lint/a11y/noAutofocus: The field appears only after the user chooses Rename.
      autoFocus
      onFocus={(event) => {
        textInput.handlers.onFocus();
        event.target.select();
      }}
      onKeyDown={(event) => {
        if (!isComposing(event) && (event.key === "Enter" || event.key === "Escape")) event.currentTarget.blur();
      }}
    />
  );
}
