import { Search, X } from "lucide-react";
import { type ComponentPropsWithRef, useLayoutEffect, useRef } from "react";
import { isFormField } from "../dom-events.ts";
import { Kbd } from "../kbd.tsx";
import { listen } from "../listen.ts";
import { isComposing, matchShortcut } from "../shortcuts.ts";
import styles from "./field.module.css";
import searchStyles from "./search-field.module.css";

interface SearchFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
  /** A shortcut that focuses this field, unless another field has focus. It's shown while the field is empty. */
  readonly hintKey?: string;
  readonly placeholder?: string;
  readonly inputProps?: Omit<ComponentPropsWithRef<"input">, "value" | "onChange" | "ref">;
}

export function SearchField({ label, value, onChange, hintKey, placeholder, inputProps }: SearchFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  // Register before paint, so that the shortcut works as soon as the field is visible.
  useLayoutEffect(() => {
    if (hintKey === undefined) return;
    const keys = [hintKey];
    function onKeyDown(event: KeyboardEvent): void {
      if (event.defaultPrevented || isComposing(event) || isFormField(event.target)) return;
      if (matchShortcut(event, keys) === null) return;
      event.preventDefault();
      input.current?.focus();
      // Select the text, so that typing starts a new search.
      input.current?.select();
    }
    return listen(document, "keydown", onKeyDown);
  }, [hintKey]);
  return (
    <search className={styles["box"]}>
      <span className={styles["leading"]} aria-hidden="true">
        <Search />
      </span>
      <input
        {...inputProps}
        ref={input}
        type="search"
        className={styles["input"]}
        aria-label={label}
        aria-keyshortcuts={hintKey}
        autoComplete="off"
        spellCheck={false}
        placeholder={placeholder}
        value={value}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={(event) => {
          if (isComposing(event)) return;
          inputProps?.onKeyDown?.(event);
          if (event.key !== "Escape" || event.defaultPrevented) return;
          event.preventDefault();
          if (value === "") event.currentTarget.blur();
          else onChange("");
        }}
      />
      <span className={styles["trailing"]}>
        {value === "" && hintKey !== undefined ? <Kbd keys={hintKey} /> : null}
        {value === "" ? null : (
          <button
            type="button"
            className={searchStyles["clear"]}
            aria-label="Clear search"
            onClick={() => {
              onChange("");
              input.current?.focus();
            }}
          >
            <X />
          </button>
        )}
      </span>
    </search>
  );
}
