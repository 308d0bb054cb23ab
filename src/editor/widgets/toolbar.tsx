import type { ComponentPropsWithRef, KeyboardEvent, ReactElement } from "react";
import { keepFocus } from "./dom-events.ts";

/** A row of buttons of any type that is one Tab stop. A click leaves the keyboard focus where it is. */
export function Toolbar(props: ComponentPropsWithRef<"div">): ReactElement {
  return <div role="toolbar" onKeyDown={moveFocus} onMouseDown={keepFocus} {...props} />;
}

function moveFocus(event: KeyboardEvent): void {
  const buttons = [...event.currentTarget.querySelectorAll<HTMLElement>("button:enabled")].filter(
    ({ offsetWidth }) => offsetWidth > 0,
  );
  const index = buttons.indexOf(event.target as HTMLElement);
  const targets: Readonly<Record<string, number>> = {
    ArrowLeft: index - 1,
    ArrowRight: (index + 1) % buttons.length,
    Home: 0,
    End: -1,
    // The browser then continues from the outermost button.
    Tab: event.shiftKey ? 0 : -1,
  };
  const target = targets[event.key];
  if (index === -1 || target === undefined || event.ctrlKey || event.metaKey) return;
  buttons.at(target)?.focus();
  if (event.key !== "Tab") event.preventDefault();
}
