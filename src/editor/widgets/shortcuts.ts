import type { KeyboardEvent as ReactKeyboardEvent } from "react";

/** The keyboard event fields that shortcut matching needs. */
export interface Keystroke {
  readonly key: string;
  readonly code: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly shiftKey: boolean;
  readonly altKey: boolean;
  /** Needed to detect AltGr, which has no dedicated event property. */
  readonly getModifierState?: (key: string) => boolean;
}

interface Shortcut {
  readonly key: string;
  readonly command: boolean;
  readonly shift: boolean;
  readonly alt: boolean;
}

/**
 * Parses a shortcut such as "Ctrl+Shift+Z". "Ctrl" means Command on macOS. The key comes last, and "+" is written
 * "Plus".
 */
function parseShortcut(text: string): Shortcut {
  const segments = text.split("+");
  const key = (segments.at(-1) ?? "").toLowerCase();
  const has = (modifier: string) => segments.slice(0, -1).includes(modifier);
  return { key: key === "plus" ? "+" : key, command: has("Ctrl"), shift: has("Shift"), alt: has("Alt") };
}

/**
 * Returns the shortcut that matches a keystroke on any layout, or null. It matches the typed character first, and falls
 * back to the physical key on non-Latin layouts such as Cyrillic, Greek, and Arabic.
 */
export function matchShortcut(event: Keystroke, shortcuts: readonly string[]): string | null {
  const isAltGr = isTypedWithAltGr(event);
  const keystroke = isAltGr ? { ...withoutModifiers, key: event.key, code: event.code } : event;
  const typed = unshiftedBrackets.get(keystroke.key) ?? keystroke.key.toLowerCase();
  const physicalKey = isAltGr ? null : usLayoutKey(keystroke);
  return (
    shortcuts.find((text) => matchesShortcut(keystroke, typed, parseShortcut(text))) ??
    (physicalKey === null
      ? undefined
      : shortcuts.find((text) => matchesShortcut(keystroke, physicalKey, parseShortcut(text)))) ??
    null
  );
}

/** A browser reports Ctrl+Shift+] as "}", except on macOS. */
const unshiftedBrackets: ReadonlyMap<string, string> = new Map([
  ["{", "["],
  ["}", "]"],
]);

const withoutModifiers = { ctrlKey: false, metaKey: false, shiftKey: false, altKey: false };

/**
 * AltGr types a character such as "@" or "ć". It isn't a shortcut modifier, even if the browser reports it as Ctrl+Alt.
 */
function isTypedWithAltGr(keystroke: Keystroke): boolean {
  if (keystroke.key.length !== 1) return false;
  if (keystroke.getModifierState?.("AltGraph") === true) return true;
  const isOther = !/^[a-z0-9]$/i.test(keystroke.key) && /^[\p{Script=Latin}\p{P}\p{S}]$/u.test(keystroke.key);
  return keystroke.ctrlKey && keystroke.altKey && !keystroke.metaKey && isOther;
}

function matchesShortcut(keystroke: Keystroke, key: string, shortcut: Shortcut): boolean {
  if (key !== shortcut.key || keystroke.altKey !== shortcut.alt) return false;
  if ((keystroke.ctrlKey || keystroke.metaKey) !== shortcut.command) return false;
  // Ignore an extra Shift for a symbol such as "?", which requires Shift on some layouts but not on others.
  const isSymbol = key.length === 1 && !/[a-z0-9[\]]/.test(key);
  return keystroke.shiftKey === shortcut.shift || (isSymbol && !shortcut.shift);
}

const symbolsByCode: ReadonlyMap<string, string> = new Map([
  ["Slash", "/"],
  ["BracketLeft", "["],
  ["BracketRight", "]"],
  ["Quote", "'"],
  ["Equal", "="],
  ["Minus", "-"],
]);

/** Returns the physical key's character on a US layout, or null if only the typed character should match. */
function usLayoutKey({ key, code, altKey }: Keystroke): string | null {
  // Match digits by physical key, because French and Czech layouts type them only with Shift.
  if (/^Digit[0-9]$/.test(code)) return /^[0-9]$/.test(key) ? null : code.slice(5);
  // On macOS, Alt changes Latin letters ("D" becomes "Î"), so use the physical key in that case.
  const usesTypedKey = altKey ? /^[a-z]$/i.test(key) : /^[\p{Script=Latin}!-~]$/u.test(key);
  if (usesTypedKey) return null;
  return /^Key[A-Z]$/.test(code) ? code.slice(3).toLowerCase() : (symbolsByCode.get(code) ?? null);
}

/**
 * True if a shortcut is a plain character, without Ctrl or Alt. Such a shortcut must not fire while the user is typing.
 */
export function typesCharacter(text: string): boolean {
  const { command, alt, key } = parseShortcut(text);
  return !command && !alt && key.length === 1;
}

/**
 * True if a key event is part of input method (IME) composition, so it must not commit a field or run a command. Safari
 * ends the composition before it sends the confirming Enter, so that event is detected by key code 229.
 */
export function isComposing(event: KeyboardEvent | ReactKeyboardEvent): boolean {
  const key = "nativeEvent" in event ? event.nativeEvent : event;
  return key.isComposing || key.keyCode === 229;
}

/** Returns true for the keys that end editing in a text field. */
export function isEnterOrEscape(event: ReactKeyboardEvent): boolean {
  return !isComposing(event) && (event.key === "Enter" || event.key === "Escape");
}
