import { renameDesign } from "#src/core/design/commands/rename-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isComposing } from "#src/editor/widgets/is-composing.ts";
import { useTextEditing } from "#src/editor/widgets/use-text-editing.ts";
import styles from "./top-bar.module.css";

/** Edits the design's name inline. Blank input reverts to the previous name. */
export function DesignName() {
  const name = useSession((state) => state.design.name);
  const isReadOnly = useIsReadOnly();
  const { run } = useSessionCommands();
  const textInput = useTextEditing({
    label: "name of the design",
    committedText: name,
    commit: (text) => (text.trim() === "" ? null : run("Rename design", renameDesign, { name: text })),
    normalize: (text, before) => text.trim() || before,
  });
  return (
    <input
      {...textInput.handlers}
      className={styles["name"]}
      aria-label="Design name"
      value={textInput.text}
      readOnly={isReadOnly}
      maxLength={limits.labelLength}
      size={Math.min(40, Math.max(8, textInput.text.length))}
      spellCheck={false}
      onKeyDown={(event) => {
        if (!isComposing(event) && (event.key === "Enter" || event.key === "Escape")) event.currentTarget.blur();
      }}
    />
  );
}
