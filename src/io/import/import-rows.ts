import type { ChoiceRow, ImportChoices, ToggleRow } from "./import-preview.ts";
import type { ImportWarning } from "./imported-graph.ts";

/** A longer list of warnings isn't useful. */
const maxWarnings = 50;

/** Collects the preview's rows while a design is built, and returns the user's answer to each. */
export class ImportRows {
  readonly guessed: (ToggleRow | ChoiceRow)[] = [];
  readonly skipped: ToggleRow[] = [];
  readonly warnings: ImportWarning[] = [];
  readonly #answers: ReadonlyMap<string, boolean | string>;

  constructor({ answers = {} }: ImportChoices) {
    this.#answers = new Map(Object.entries(answers));
  }

  /** Adds a row to keep or drop, or to include or skip, and returns whether the item belongs in the design. */
  toggle(list: "guessed" | "skipped", row: Omit<ToggleRow, "type" | "isOn">, isOnByDefault: boolean): boolean {
    const isOn = this.isOn(row.id, isOnByDefault);
    this[list].push({ ...row, type: "toggle", isOn });
    return isOn;
  }

  isOn(id: string, isOnByDefault: boolean): boolean {
    const answer = this.#answers.get(id);
    return typeof answer === "boolean" ? answer : isOnByDefault;
  }

  /** Adds a guess with alternatives, and returns the index of the selected option. */
  choose(row: Omit<ChoiceRow, "type" | "selected">): number {
    const index = Math.max(0, row.options.indexOf(String(this.#answers.get(row.id))));
    this.guessed.push({ ...row, type: "choice", selected: row.options[index] ?? "" });
    return index;
  }

  warn(warning: ImportWarning): void {
    if (this.warnings.length < maxWarnings && !this.warnings.some(({ message }) => message === warning.message))
      this.warnings.push(warning);
  }
}
