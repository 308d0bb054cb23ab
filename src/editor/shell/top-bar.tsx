import { ChevronDown, PanelRight, Presentation, Redo2, Undo2 } from "lucide-react";
import type { ReactElement, ReactNode } from "react";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { limits } from "#src/core/design/limits.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { CommandPaletteButton } from "#src/editor/shared/command-palette-button.tsx";
import { useAction, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useTextEditing } from "#src/editor/widgets/fields/use-text-editing.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { PlimsollMark } from "#src/editor/widgets/plimsoll-mark.tsx";
import { isComposing } from "#src/editor/widgets/shortcuts.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { MainMenu } from "./main-menu.tsx";
import { SaveIndicator } from "./save-indicator.tsx";
import styles from "./top-bar.module.css";

interface TopBarProps {
  readonly onHome: () => void;
  readonly onSearch: () => void;
  readonly tools: ReactNode;
  readonly people: ReactNode;
  readonly shareEntries: ReactElement;
}

export function TopBar({ onHome, onSearch, tools, people, shareEntries }: TopBarProps) {
  return (
    <header className={styles["bar"]}>
      <button type="button" className={styles["home"]} onClick={onHome} aria-label="All designs">
        <PlimsollMark size={24} />
      </button>
      <h1 className={styles["title"]}>
        <DesignName />
      </h1>
      <SaveIndicator />
      <UndoRedoButtons />
      <div className={styles["tools"]}>{tools}</div>
      <div className={styles["people"]}>{people}</div>
      <CommandPaletteButton className={styles["search"]} onClick={onSearch} />
      <MetricsToggle />
      <PresentButton />
      <AnalysisButton />
      <ShareButtons entries={shareEntries} />
      <MainMenu shareEntries={shareEntries} />
    </header>
  );
}

/** A split button that opens the share dialog or a menu of direct exports. */
function ShareButtons({ entries }: { readonly entries: ReactElement }) {
  const share = useAction("share-best");
  return (
    <span className={styles["share"]}>
      {share !== null && (
        <Button variant="primary" onClick={share.action.run}>
          Share
        </Button>
      )}
      <Menu
        align="end"
        trigger={<Button variant="primary" aria-label="Export" icon={<ChevronDown size={14} />} />}
        items={entries}
      />
    </span>
  );
}

function PresentButton() {
  const found = useAction("present");
  if (found === null) return null;
  const { action, disabledReason } = found;
  return (
    <Button
      className={styles["present"]}
      icon={<Presentation />}
      aria-label="Present"
      aria-disabled={disabledReason !== null}
      aria-keyshortcuts="Alt+Z"
      onClick={() => disabledReason === null && action.run()}
    >
      <span>Present</span>
    </Button>
  );
}

function AnalysisButton() {
  const toggle = useToggleAction("toggle-pane");
  if (toggle === null) return null;
  return (
    <Button
      className={styles["analysis"]}
      icon={<PanelRight />}
      aria-label="Analysis"
      pressed={toggle.isOn}
      onClick={toggle.run}
    >
      <span>Analysis</span>
    </Button>
  );
}

/** Shows or hides the metrics on the canvas. */
function MetricsToggle() {
  const defaultToggle = useToggleAction("figures");
  // Interviews replace the default toggle with their own.
  const interviewToggle = useToggleAction("reveal");
  const toggle = interviewToggle ?? defaultToggle;
  if (toggle === null) return null;
  const { name, isOn, run, shortcuts } = toggle;
  return (
    <Tooltip content={name} shortcut={shortcuts[0]}>
      <Button
        role="switch"
        className={styles["metrics"]}
        aria-checked={isOn}
        aria-keyshortcuts={shortcuts[0]}
        onClick={run}
      >
        {interviewToggle === null ? "Metrics" : name}
        <span className={styles["switch"]} aria-hidden="true" />
      </Button>
    </Tooltip>
  );
}

/** Returns a toggle action with its current state, or null if it isn't registered. */
function useToggleAction(id: string) {
  const found = useAction(id);
  const isOn = useSession(() => found?.action.isOn?.() ?? false);
  return found === null ? null : { ...found.action, isOn };
}

function UndoRedoButtons() {
  const undoLabel = useSession((state) => state.undoLabel);
  const redoLabel = useSession((state) => state.redoLabel);
  const undo = useAction("undo");
  const redo = useAction("redo");
  return (
    <span className={styles["history"]}>
      <IconButton
        label={undoLabel === null ? "Undo" : `Undo: ${undoLabel}`}
        shortcut="Ctrl+Z"
        icon={<Undo2 size={16} />}
        disabled={undo === null || undo.disabledReason !== null}
        onClick={() => undo?.action.run()}
      />
      <IconButton
        label={redoLabel === null ? "Redo" : `Redo: ${redoLabel}`}
        shortcut="Ctrl+Shift+Z"
        icon={<Redo2 size={16} />}
        disabled={redo === null || redo.disabledReason !== null}
        onClick={() => redo?.action.run()}
      />
    </span>
  );
}

/** Edits the design's name inline. Blank input reverts to the previous name. */
function DesignName() {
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
      size={clamp(textInput.text.length, 8, 40)}
      spellCheck={false}
      onKeyDown={(event) => {
        if (!isComposing(event) && (event.key === "Enter" || event.key === "Escape")) event.currentTarget.blur();
      }}
    />
  );
}
