import { kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Template } from "#src/io/templates/templates.ts";

export async function loadTemplateDesign(template: Template): Promise<Design | null> {
  const read = readDesignFile(await template.load(), kindDirectory);
  return valueOrNull(read);
}

/** Loads a template as a new design, or reports an error. */
export async function startFromTemplate(
  template: Template,
  onChoose: (design: Design) => void,
  onError: (message: string) => void,
): Promise<void> {
  const design = await loadTemplateDesign(template).catch(() => null);
  if (design === null) {
    onError(`Couldn't load the "${template.title}" template. Reload the page and try again.`);
    return;
  }
  onChoose(design);
}
