type SlideCommand = "next" | "previous" | "first" | "last" | "ignore";

/** The navigation keys of common slide programs, which clickers also send. */
const commands: ReadonlyMap<string, SlideCommand> = new Map([
  ...["ArrowRight", "ArrowDown", "PageDown", " ", "Enter", "n"].map((key) => [key, "next"] as const),
  ...["ArrowLeft", "ArrowUp", "PageUp", "Backspace", "p"].map((key) => [key, "previous"] as const),
  ["Home", "first"],
  ["End", "last"],
]);

/** Simulate outage and the laser pointer, which don't change the design. */
const allowedLetters = ["x", "k"];

/**
 * Returns the meaning of a key during a presentation, or null if it keeps its editor shortcut. Slide programs also use
 * digits, letters (B blanks the screen), periods, and F5, so those must not pick a tool, edit, or reload the page.
 */
export function slideCommandOf(key: string): SlideCommand | null {
  const name = key.length === 1 ? key.toLowerCase() : key;
  const isIgnored = /^([\p{L}\p{N}.,]|Delete|F5)$/u.test(name) && !allowedLetters.includes(name);
  return commands.get(name) ?? (isIgnored ? "ignore" : null);
}
