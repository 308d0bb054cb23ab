import { findById, idsOf } from "#src/core/util/collections.ts";
import { templates } from "#src/io/templates/templates.ts";
import { InvalidInputError } from "./cli-errors.ts";

/** Prints the list of templates, or one template's design file. */
export async function printTemplates(
  name: string | undefined,
  asJson: boolean,
  print: (text: string) => void,
): Promise<void> {
  if (name !== undefined) {
    const template = findById(templates, name);
    if (template === undefined) {
      throw new InvalidInputError([`${name}: $: template not found; expected one of ${idsOf(templates).join(", ")}`]);
    }
    print((await template.load()).trimEnd());
    return;
  }
  if (asJson) {
    const list = templates.map(({ id, title, group, summary, tags }) => ({ id, title, group, summary, tags }));
    print(JSON.stringify({ format: "plimsoll-templates", version: 1, templates: list }, null, 2));
    return;
  }
  for (const template of templates) print(`${template.id.padEnd(28)} ${template.title}: ${template.summary}`);
}
