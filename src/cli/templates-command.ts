import type { TemplateList } from "#src/api/types.ts";
import { findById, idsOf } from "#src/core/util/collections.ts";
import { templates } from "#src/io/templates/templates.ts";
import { InvalidInputError } from "./cli-errors.ts";
import { formatJson, type OutputFlags, print } from "./standard-streams.ts";

/** Prints the list of templates, or one template's design file. */
export async function printTemplates(name: string | undefined, { json }: OutputFlags): Promise<void> {
  if (name !== undefined) {
    const template = findById(templates, name);
    if (template === undefined) {
      throw new InvalidInputError([`${name}: $: template not found; expected one of ${idsOf(templates).join(", ")}`]);
    }
    print((await template.load()).trimEnd());
    return;
  }
  if (json) {
    const list = templates.map(({ id, title, summary }) => ({ id, title, summary }));
    print(formatJson({ format: "plimsoll-templates", version: 1, templates: list } satisfies TemplateList));
    return;
  }
  for (const template of templates) print(`${template.id.padEnd(28)} ${template.title}: ${template.summary}`);
}
