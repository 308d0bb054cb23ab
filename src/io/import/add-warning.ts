import { moreWarningsMessage } from "#src/core/design/file/warning-list.ts";
import { limits } from "#src/core/design/limits.ts";
import type { ImportWarning } from "./imported-graph.ts";

/** Adds a warning unless it's a repeat. The first one beyond the limit becomes a notice that the list is incomplete. */
export function addWarning(warnings: ImportWarning[], warning: ImportWarning): void {
  if (warnings.length > limits.problems || warnings.some(({ message }) => message === warning.message)) return;
  warnings.push(warnings.length < limits.problems ? warning : { message: moreWarningsMessage });
}
