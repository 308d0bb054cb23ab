import { Code, Gauge, Redo2, Undo2 } from "lucide-react";
import type { ReactNode } from "react";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import { designName, toStoredName } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { clamp } from "#src/core/util/numbers.ts";
import { CommandPaletteButton } from "#src/editor/shared/command-palette-button.tsx";
import { useAction, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { useTextEditing } from "#src/editor/widgets/fields/use-text-editing.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { PlimsollMark } from "#src/editor/widgets/plimsoll-mark.tsx";
import { isEnterOrEscape } from "#src/editor/widgets/shortcuts.ts";
import { Tooltip } from "#src/editor/widgets/tooltip.tsx";
import { useAnalyzeActionId } from "./analyze-action.ts";
import { MainMenu } from "./main-menu.tsx";
import { ProposalBadge } from "./proposal-badge.tsx";
import { SaveIndicator } from "./save-indicator.tsx";
import styles from "./top-bar.module.css";

interface TopBarProps {
  readonly onHome: () => void;
  readonly onSearch: () => void;
  readonly tools: ReactNode;
  readonly people: ReactNode;
  readonly controls?: ReactNode;
}

export function TopBar({ onHome, onSearch, tools, people, controls }: TopBarProps): ReactNode {
  const share = useAction("share-best");
  const analyzeId = useAnalyzeActionId();
  return (
    <header className={styles["bar"]}>
      <button type="button" className={styles["home"]} onClick={onHome} aria-label="All designs">
        <PlimsollMark size={24} />
      </button>
      <h1 className={styles["title"]}>
        <DesignName />
      </h1>
      <ProposalBadge />
      <SaveIndicator />
      <span className={styles["history"]}>
        <HistoryButton id="undo" shortcut="Ctrl+Z" icon={<Undo2 size={16} />} />
        <HistoryButton id="redo" shortcut="Ctrl+Shift+Z" icon={<Redo2 size={16} />} />
      </span>
      <div className={styles["tools"]}>{tools}</div>
      <div className={styles["people"]}>{people}</div>
      <CommandPaletteButton className={styles["search"]} onClick={onSearch} />
      {controls ?? (
        <>
          <ActionToggle id="toggle-text" label="Text" icon={<Code />} />
          <ActionToggle id={analyzeId} label="Analyze" icon={<Gauge />} />
          <Button className={styles["share"]} variant="primary" onClick={share?.action.run}>
            Share
          </Button>
        </>
      )}
      <MainMenu hasTopBarActions={controls !== undefined} />
    </header>
  );
}

interface ActionToggleProps {
  readonly id: string;
  readonly label: string;
  readonly icon: ReactNode;
}

/** Renders nothing unless the action is registered. */
function ActionToggle({ id, label, icon }: ActionToggleProps): ReactNode {
  const action = useAction(id)?.action;
  const isOn = useSession(() => action?.isOn?.() ?? false);
  if (action === undefined) return null;
  const [shortcut] = action.shortcuts;
  return (
    <Tooltip content={label} shortcut={shortcut}>
      <Button
        className={styles["toggle"]}
        icon={icon}
        pressed={isOn}
        aria-keyshortcuts={shortcut?.replace("Ctrl", "Control")}
        onClick={action.run}
      >
        {label}
      </Button>
    </Tooltip>
  );
}

function HistoryButton({
  id,
  ...button
}: {
  readonly id: "undo" | "redo";
  readonly shortcut: string;
  readonly icon: ReactNode;
}) {
  const step = useSession((state) => state[`${id}Label`]);
  const found = useAction(id);
  return (
    <IconButton
      {...button}
      label={step === null ? capitalize(id) : `${capitalize(id)}: ${step}`}
      disabled={found?.disabledReason !== null}
      onClick={() => found?.action.run()}
    />
  );
}

/** Edits the design's name inline. Blank input restores the automatic name. */
function DesignName() {
  const name = useSession((state) => designName(state.stored));
  const isAutomatic = useSession((state) => state.stored.name === defaultDesignName);
  const isReadOnly = useIsReadOnly();
  const { run } = useSessionCommands();
  const textInput = useTextEditing({
    label: "name of the design",
    committedText: name,
    commit: (text) => run("Rename design", renameDesign, { name: toStoredName(text) }),
  });
  return (
    <input
      {...textInput.handlers}
      className={styles["name"]}
      aria-label="Design name"
      value={textInput.text}
      placeholder={name}
      readOnly={isReadOnly}
      maxLength={limits.labelLength}
      size={clamp((textInput.text || name).length, 8, 40)}
      spellCheck={false}
      onFocus={(event) => {
        textInput.handlers.onFocus();
        if (isAutomatic) event.currentTarget.select();
      }}
      onKeyDown={(event) => {
        if (isEnterOrEscape(event)) event.currentTarget.blur();
      }}
    />
  );
}
