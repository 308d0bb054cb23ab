import type { Design, Scenario } from "../document.ts";
import { checkEffects } from "../file/check-references.ts";
import type { Path, ValidationErrorList } from "../file/validation-error.ts";

export function checkScenarioTargets(
  design: Design,
  scenario: Scenario,
  path: Path,
  errors: ValidationErrorList,
): void {
  const targets = new Set([...design.nodes.keys(), ...design.edges.keys()]);
  checkEffects({ path, fields: { ...scenario } }, targets, errors);
}
