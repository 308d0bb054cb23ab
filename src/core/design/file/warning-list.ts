import { formatQuantity } from "#src/core/util/plurals.ts";
import { limits } from "../limits.ts";
import type { Path } from "./validation-error.ts";

/** A warning about corrected input that hasn't been mapped to a line and column yet. */
export interface InputWarning {
  readonly path: Path;
  readonly message: string;
  /** True if the warning refers to the key rather than its value. */
  readonly atKey?: boolean;
}

export const moreWarningsMessage = `Only the first ${limits.problems} warnings are shown.`;

/** Collects up to `limits.problems` warnings. Identical messages are merged and reported at the first path. */
export class WarningList {
  readonly #byMessage = new Map<string, { readonly warning: InputWarning; count: number }>();

  add(path: Path, message: string, atKey = false): void {
    const existing = this.#byMessage.get(message);
    if (existing !== undefined) existing.count += 1;
    else if (this.#byMessage.size < limits.problems)
      this.#byMessage.set(message, { warning: { path, message, atKey }, count: 1 });
    else this.#byMessage.set("", { warning: { path: [], message: moreWarningsMessage }, count: 1 });
  }

  get all(): readonly InputWarning[] {
    return [...this.#byMessage.values()].map(({ warning, count }) =>
      count === 1
        ? warning
        : {
            ...warning,
            message: `${warning.message.replace(/\.$/, "")} (${formatQuantity(count - 1, "more occurrence")}).`,
          },
    );
  }
}
