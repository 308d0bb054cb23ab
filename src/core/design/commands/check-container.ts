import type { Design } from "../document.ts";
import { checkId } from "../file/check-id.ts";
import { type Path, quote, type ValidationErrorList } from "../file/validation-error.ts";
import type { KindDirectory } from "../kind-directory.ts";

export function checkContainer(
  design: Design,
  parent: string | null | undefined,
  kinds: KindDirectory,
  path: Path,
  errors: ValidationErrorList,
): void {
  if (parent === null || parent === undefined) return;
  checkId(parent, path, design.nodes, "node", errors);
  const parentNode = design.nodes.get(parent);
  if (parentNode === undefined || kinds.isContainer(parentNode.kind)) return;
  errors.add({
    code: "not-allowed",
    path,
    message: `${quote(parent)} has type ${quote(parentNode.kind)}, which can't contain other components.`,
    expected: "a group ID",
  });
}
