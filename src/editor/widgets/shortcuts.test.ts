import { describe, expect, it, test } from "vitest";
import { type Keystroke, matchShortcut, typesCharacter } from "./shortcuts.ts";

/** All editor shortcuts, plus keys whose positions collide with them on other keyboard layouts. */
const shortcuts = [
  ...["Ctrl+Z", "Ctrl+Shift+Z", "Ctrl+Y", "Ctrl+A", "Ctrl+D", "Ctrl+K", "Ctrl+/", "Ctrl+S", "Ctrl+O"],
  ...["Ctrl+=", "Ctrl+Plus", "Ctrl+-", "Ctrl+0", "Shift+1", "Shift+2", "1", "2", "6", "-", "/", "?"],
  ...["V", "H", "C", "X", "N", "T", "F", "Shift+X", "Shift+F", "Alt+Shift+D", "Ctrl+Shift+M", "Ctrl+Shift+L"],
  ...["Delete", "Backspace", "Escape", "F2", "F6", "Shift+F6", "Ctrl+Alt+C", "Ctrl+Alt+V", "Alt+Z", "7", "E"],
  ...["Ctrl+]", "Ctrl+Shift+]"],
];

/** Builds a keyboard event from the typed character, the physical key code, and the modifiers. */
function keystroke(key: string, code: string, modifierNames: string = ""): Keystroke {
  const isPressed = (name: string) => modifierNames.split(" ").includes(name);
  const modifiers = {
    ctrlKey: isPressed("ctrl"),
    metaKey: isPressed("meta"),
    shiftKey: isPressed("shift"),
    altKey: isPressed("alt"),
  };
  return { key, code, ...modifiers, getModifierState: (name) => name === "AltGraph" && isPressed("altgr") };
}

type Row = readonly [expected: string | null, key: string, code: string, modifierNames?: string];

const layouts: Readonly<Record<string, readonly Row[]>> = {
  "US English": [
    ["Ctrl+Z", "z", "KeyZ", "ctrl"],
    ["Ctrl+Z", "z", "KeyZ", "meta"],
    ["Ctrl+Shift+Z", "Z", "KeyZ", "ctrl shift"],
    ["Ctrl+Y", "y", "KeyY", "ctrl"],
    ["Ctrl+=", "=", "Equal", "ctrl"],
    ["Ctrl+Plus", "+", "Equal", "ctrl shift"],
    ["Ctrl+-", "-", "Minus", "ctrl"],
    ["Ctrl+0", "0", "Digit0", "ctrl"],
    ["Ctrl+/", "/", "Slash", "ctrl"],
    ["Ctrl+]", "]", "BracketRight", "ctrl"],
    ["Ctrl+Shift+]", "}", "BracketRight", "ctrl shift"],
    ["Ctrl+Shift+]", "]", "BracketRight", "meta shift"],
    ["Shift+1", "!", "Digit1", "shift"],
    ["1", "1", "Digit1"],
    ["/", "/", "Slash"],
    ["?", "?", "Slash", "shift"],
    ["V", "v", "KeyV"],
    ["V", "V", "KeyV"],
    ["Shift+X", "X", "KeyX", "shift"],
    ["Alt+Shift+D", "D", "KeyD", "alt shift"],
    ["Delete", "Delete", "Delete"],
    ["Shift+F6", "F6", "F6", "shift"],
    [null, "v", "KeyV", "ctrl"],
    [null, "Delete", "Delete", "shift"],
    ["Alt+Z", "z", "KeyZ", "alt"],
  ],
  "US English on macOS, where Alt types other characters": [
    ["Alt+Shift+D", "Î", "KeyD", "alt shift"],
    ["Ctrl+Alt+C", "ç", "KeyC", "meta alt"],
  ],
  German: [
    ["Ctrl+Y", "y", "KeyZ", "ctrl"],
    ["Ctrl+Z", "z", "KeyY", "ctrl"],
    ["Ctrl+Shift+Z", "Z", "KeyY", "ctrl shift"],
    ["Ctrl+-", "-", "Slash", "ctrl"],
    ["Ctrl+/", "/", "Digit7", "ctrl shift"],
    ["Ctrl+=", "=", "Digit0", "ctrl shift"],
    ["Ctrl+Plus", "+", "BracketRight", "ctrl"],
    ["-", "-", "Slash"],
    ["/", "/", "Digit7", "shift"],
    ["?", "?", "Minus", "shift"],
    ["Shift+2", '"', "Digit2", "shift"],
    ["Ctrl+Alt+C", "c", "KeyC", "ctrl alt"],
    // Browsers report AltGr as AltGraph on Linux, and some report it as Ctrl+Alt on Windows.
    [null, "€", "KeyE", "altgr"],
    [null, "€", "KeyE", "ctrl alt"],
    [null, "{", "Digit7", "altgr"],
    [null, "{", "Digit7", "ctrl alt"],
    [null, "ß", "Minus", "ctrl"],
    [null, "ü", "BracketLeft"],
  ],
  "French (AZERTY)": [
    ["Ctrl+Z", "z", "KeyW", "ctrl"],
    ["Ctrl+Y", "y", "KeyY", "ctrl"],
    ["Ctrl+A", "a", "KeyQ", "ctrl"],
    ["Ctrl+Shift+M", "M", "Semicolon", "ctrl shift"],
    ["Ctrl+-", "-", "Digit6", "ctrl"],
    ["Ctrl+=", "=", "Equal", "ctrl"],
    ["Ctrl+0", "à", "Digit0", "ctrl"],
    ["Ctrl+/", "/", "Period", "ctrl shift"],
    ["1", "&", "Digit1"],
    ["2", "é", "Digit2"],
    ["Shift+1", "1", "Digit1", "shift"],
    ["Shift+2", "2", "Digit2", "shift"],
    ["-", "-", "Digit6"],
    ["/", "/", "Period", "shift"],
    ["?", "?", "KeyM", "shift"],
    [null, "w", "KeyZ", "ctrl"],
    [null, "q", "KeyA", "ctrl"],
  ],
  Dvorak: [
    ["Ctrl+Z", "z", "Slash", "ctrl"],
    ["Ctrl+Shift+Z", "Z", "Slash", "ctrl shift"],
    ["Ctrl+Y", "y", "KeyT", "ctrl"],
    ["Ctrl+K", "k", "KeyV", "ctrl"],
    ["Ctrl+-", "-", "Quote", "ctrl"],
    ["Ctrl+=", "=", "BracketRight", "ctrl"],
    ["/", "/", "BracketLeft"],
    ["?", "?", "BracketLeft", "shift"],
    ["V", "v", "Period"],
    ["Shift+1", "!", "Digit1", "shift"],
    [null, ";", "KeyZ", "ctrl"],
    [null, "[", "Minus", "ctrl"],
  ],
  Russian: [
    ["Ctrl+Z", "я", "KeyZ", "ctrl"],
    ["Ctrl+Shift+Z", "Я", "KeyZ", "ctrl shift"],
    ["Ctrl+Y", "н", "KeyY", "ctrl"],
    ["Ctrl+K", "л", "KeyK", "meta"],
    ["Ctrl+-", "-", "Minus", "ctrl"],
    ["Ctrl+=", "=", "Equal", "ctrl"],
    ["V", "м", "KeyV"],
    ["Shift+X", "Ч", "KeyX", "shift"],
    ["/", "/", "Backslash", "shift"],
    ["?", "?", "Digit7", "shift"],
    ["Shift+1", "!", "Digit1", "shift"],
    ["Ctrl+Alt+C", "с", "KeyC", "ctrl alt"],
    [null, ".", "Slash"],
  ],
  Arabic: [
    ["Ctrl+Z", "ئ", "KeyZ", "ctrl"],
    ["/", "ظ", "Slash"],
    ["1", "١", "Digit1"],
  ],
  "Japanese, romaji and kana": [
    ["Ctrl+Z", "z", "KeyZ", "ctrl"],
    ["Ctrl+Z", "っ", "KeyZ", "ctrl"],
    ["V", "ひ", "KeyV"],
    ["Ctrl+=", "=", "Minus", "ctrl shift"],
    ["Ctrl+Plus", "+", "Semicolon", "ctrl shift"],
    ["Ctrl+-", "-", "Minus", "ctrl"],
    ["/", "/", "Slash"],
  ],
  "Polish, characters typed with AltGr": [
    ["X", "x", "KeyX"],
    [null, "ź", "KeyX"],
    [null, "ż", "KeyZ"],
    [null, "ż", "KeyZ", "altgr"],
    [null, "ć", "KeyC", "ctrl alt"],
    [null, "ć", "KeyC", "altgr"],
  ],
};

describe("matchShortcut", () => {
  for (const [layout, rows] of Object.entries(layouts)) {
    for (const [expected, key, code, modifierNames = ""] of rows) {
      it(`${layout}: "${key}" on ${code} with modifiers [${modifierNames}] matches ${expected ?? "no shortcut"}`, () => {
        expect(matchShortcut(keystroke(key, code, modifierNames), shortcuts)).toBe(expected);
      });
    }
  }

  it("prefers the typed character to the physical key, regardless of shortcut order", () => {
    expect(matchShortcut(keystroke("-", "Digit6"), ["6", "-"])).toBe("-");
    expect(matchShortcut(keystroke("-", "Digit6"), ["6"])).toBe("6");
  });
});

test("typesCharacter identifies the shortcuts that conflict with text input", () => {
  expect(["V", "?", "Shift+1", "Ctrl+K", "Alt+Z", "Delete"].filter(typesCharacter)).toEqual(["V", "?", "Shift+1"]);
});
