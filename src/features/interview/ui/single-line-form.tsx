import { CornerDownLeft } from "lucide-react";
import type { RefObject } from "react";
import { limits } from "#src/core/design/limits.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import styles from "./interview.module.css";

interface SingleLineFormProps {
  readonly label: string;
  readonly inputRef?: RefObject<HTMLInputElement | null>;
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly onEnter: (text: string) => void;
}

/** A text input that submits on Enter and then clears. */
export function SingleLineForm({ label, inputRef, text, onChange, onEnter }: SingleLineFormProps) {
  return (
    <form
      className={styles["line"]}
      onSubmit={(event) => {
        event.preventDefault();
        if (text.trim() !== "") onEnter(text.trim());
        onChange("");
      }}
    >
      <input
        ref={inputRef}
        className={styles["field"]}
        aria-label={label}
        placeholder={label}
        maxLength={limits.textFieldLength}
        value={text}
        onChange={(event) => onChange(event.target.value)}
      />
      <IconButton type="submit" label="Submit" icon={<CornerDownLeft />} />
    </form>
  );
}
