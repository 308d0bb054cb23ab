import { Command } from "cmdk";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { classNames } from "./class-names.ts";
import styles from "./command-palette.module.css";
import { isolateRtl } from "./isolate-rtl.tsx";
import { Kbd } from "./kbd.tsx";

export interface PaletteCommand {
  readonly id: string;
  readonly label: string;
  readonly keywords?: readonly string[];
  readonly hint?: string | undefined;
  readonly icon?: ReactNode;
  readonly shortcut?: string | undefined;
  /** If set, the command is disabled. It stays in the list so that the user can read the reason. */
  readonly disabledReason?: string | undefined;
  readonly onRun: () => void;
}

export interface PaletteGroup {
  readonly id: string;
  readonly heading: string;
  readonly commands: readonly PaletteCommand[];
}

interface CommandPaletteProps {
  readonly onClose: () => void;
  /** Returns the matching commands, best first, or all commands for an empty query. */
  readonly find: (text: string) => readonly PaletteGroup[];
  readonly placeholder?: string;
  readonly label?: string;
  /** The field starts with this text selected. */
  readonly initialQuery?: string;
}

/** A searchable command list. Enter runs the highlighted command, or shows why it's disabled. */
export function CommandPalette({
  onClose,
  find,
  placeholder = "Search or run a command",
  label = "Commands",
  initialQuery = "",
}: CommandPaletteProps) {
  const [element, setElement] = useState<HTMLDialogElement | null>(null);
  useLayoutEffect(() => {
    if (element === null) return;
    element.showModal();
    const input = element.querySelector("input");
    input?.focus();
    input?.select();
    return () => element.close();
  }, [element]);
  const [query, setQuery] = useState(initialQuery);
  const [errorMessage, setErrorMessage] = useState("");
  const list = useRef<HTMLDivElement>(null);
  function search(text: string): void {
    setQuery(text);
    setErrorMessage("");
    // The list scrolls to the previous highlight before the highlight moves to the first result.
    requestAnimationFrame(() => list.current?.scrollTo({ top: 0 }));
  }
  const groups = find(query.trim()).filter(({ commands }) => commands.length > 0);
  return (
    <dialog
      ref={setElement}
      className={styles["dialog"]}
      aria-label={label}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      onClick={(event) => {
        if (event.target === event.currentTarget) onClose();
      }}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <Command label={label} loop shouldFilter={false}>
        <Command.Input className={styles["input"]} placeholder={placeholder} value={query} onValueChange={search} />
        <p className={styles["refusal"]} role="status">
          {errorMessage}
        </p>
        <Command.List ref={list} className={styles["list"]} label={label}>
          {query === "" ? null : (
            <Command.Empty className={styles["empty"]}>No results. Try a different search.</Command.Empty>
          )}
          {/* The key includes the query, so that the highlight resets when the query changes. */}
          {groups.map((group) => (
            <Command.Group key={`${group.id} ${query}`} heading={group.heading}>
              {group.commands.map((command) => (
                <Item key={command.id} command={command} onClose={onClose} onUnavailable={setErrorMessage} />
              ))}
            </Command.Group>
          ))}
        </Command.List>
      </Command>
    </dialog>
  );
}

interface ItemProps {
  readonly command: PaletteCommand;
  readonly onClose: () => void;
  readonly onUnavailable: (reason: string) => void;
}

function Item({ command, onClose, onUnavailable }: ItemProps) {
  const unavailable = command.disabledReason !== undefined;
  const hint = command.disabledReason ?? command.hint;
  return (
    <Command.Item
      value={command.id}
      className={classNames(styles["item"], unavailable && styles["unavailable"])}
      onSelect={() => {
        if (command.disabledReason !== undefined) {
          onUnavailable(`“${command.label}” is unavailable: ${command.disabledReason}`);
          return;
        }
        onClose();
        command.onRun();
      }}
    >
      {command.icon}
      <span className={styles["label"]}>
        {isolateRtl(command.label)}
        {hint === undefined ? null : <span className={styles["hint"]}>{isolateRtl(hint)}</span>}
      </span>
      {command.shortcut === undefined || unavailable ? null : <Kbd keys={command.shortcut} />}
    </Command.Item>
  );
}
