import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import type { ChangeRow, ChoiceRow, ImportChoices, PreviewRow, ToggleRow } from "./import-preview.ts";
import { addWarning, type ImportWarning, type SourceLocation, type UnreadLimit } from "./imported-graph.ts";

/** Collects the preview's rows while a design is built, and returns the user's answer to each. */
export class ImportRows {
  readonly guessed: (ToggleRow | ChoiceRow)[] = [];
  readonly skipped: ToggleRow[] = [];
  readonly skippedLimits: PreviewRow[] = [];
  readonly changes: ChangeRow[] = [];
  /** The nodes whose guessed caller the user rejected. No other caller is proposed for them. */
  readonly declinedIds = new Set<string>();
  /** Starts each row's ID, because the graphs of two formats can use the same keys. */
  prefix = "";
  /** The inputs that this import lacks, and that an earlier one may have read. */
  lostInputs: readonly string[] = [];
  /** True if the edge limit left out a connection. The import is then refused. */
  hasTooManyEdges = false;
  readonly #warnings: ImportWarning[] = [];
  readonly #truncations = new Set<string>();
  readonly #answers: ReadonlyMap<string, boolean | string>;

  constructor({ answers = {} }: ImportChoices) {
    this.#answers = new Map(Object.entries(answers));
  }

  /** Adds a row to keep or drop, or to include or skip, and returns whether the item belongs in the design. */
  toggle(list: "guessed" | "skipped", row: PreviewRow, isOnByDefault: boolean): boolean {
    const answered = this.offer(row, isOnByDefault);
    this[list].push(answered);
    return answered.isOn;
  }

  /** Lists a component's sizes and limits that the design doesn't get, in one row per cause. */
  skipLimits({ id, name = id }: DesignNode, limits: readonly UnreadLimit[], location?: SourceLocation): void {
    for (const [reason, group] of Map.groupBy(limits, (limit) => limit.reason ?? "No matching setting")) {
      const at = group[0]?.at ?? location;
      const title = `${name}: ${unique(group.map(({ attribute }) => attribute)).join(", ")}`;
      this.skippedLimits.push({ id: `limit:${this.skippedLimits.length}`, title, reason, at });
    }
  }

  /** Adds a change to an existing design, and returns whether to make it. */
  change(row: Omit<ChangeRow, "type" | "isOn">, isOnByDefault: boolean): boolean {
    const answered = { ...this.offer(row, isOnByDefault), change: row.change };
    this.changes.push(answered);
    return answered.isOn;
  }

  /** Adds the removal of a setting or connection. It's off by default if a missing input could explain it. */
  remove(row: Omit<ChangeRow, "type" | "isOn">, isOnByDefault: boolean): boolean {
    if (this.lostInputs.length === 0) return this.change(row, isOnByDefault);
    const names = formatNameList(this.lostInputs);
    this.warn({ message: `This update lacks ${names}, so it doesn't remove settings or connections by default.` });
    return this.change({ ...row, reason: `${row.reason}. A missing file might be the cause` }, false);
  }

  /** Adds a guess with alternatives, and returns the index of the selected option. */
  choose(row: Omit<ChoiceRow, "type" | "selected">): number {
    const id = this.prefix + row.id;
    const index = Math.max(0, row.options.indexOf(String(this.#answers.get(id))));
    this.guessed.push({ ...row, id, type: "choice", selected: row.options[index] ?? "" });
    return index;
  }

  /** Lists what the import left out first. Those warnings are few, and are exempt from the limit on the others. */
  get warnings(): readonly ImportWarning[] {
    return [...[...this.#truncations].map((message) => ({ message })), ...this.#warnings];
  }

  warn(warning: ImportWarning): void {
    addWarning(this.#warnings, warning);
  }

  warnTruncated(message: string): void {
    this.#truncations.add(message);
  }

  /** Returns the first `max` items, and warns if there are more. */
  limit<Item>(items: readonly Item[], max: number, pluralNoun: string): readonly Item[] {
    if (items.length > max)
      this.warnTruncated(
        `Only the first ${formatCount(max)} of ${formatCount(items.length)} ${pluralNoun} were imported.`,
      );
    return items.slice(0, max);
  }

  /** Returns a row with the user's answer, without adding it to a list. */
  offer(row: PreviewRow, isOnByDefault: boolean): ToggleRow {
    const id = this.prefix + row.id;
    const answer = this.#answers.get(id);
    return { ...row, id, type: "toggle", isOn: typeof answer === "boolean" ? answer : isOnByDefault };
  }
}
