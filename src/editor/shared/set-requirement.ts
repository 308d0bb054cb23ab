import { setRequirements } from "#src/core/design/commands/design-commands.ts";
import { type RequirementField, requirementFields } from "#src/core/design/requirements.ts";
import { inSentence } from "#src/core/util/format.ts";
import type { Session } from "#src/editor/session/session.ts";

/** Sets one requirement, or clears it if `amount` is undefined. Returns an error message, or null on success. */
export function setRequirement(
  session: Session,
  name: RequirementField["name"],
  amount: number | undefined,
): string | null {
  const { [name]: _, ...others } = session.getDesign().requirements;
  const title = requirementFields.find((field) => field.name === name)?.title ?? name;
  const requirements = amount === undefined ? others : { ...others, [name]: amount };
  return session.run(`Set ${inSentence(title)}`, setRequirements, { requirements }, `requirements ${name}`);
}
