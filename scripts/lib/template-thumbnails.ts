import { catalog, kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { logoOf } from "#src/io/logos/logo-of.ts";
import { renderThumbnailSvg } from "#src/io/svg/thumbnail-svg.ts";
import { featuredTemplates, templates } from "#src/io/templates/templates.ts";

/** About one screen of gallery cards. */
const firstScreenCount = 15;

/**
 * Returns SVG thumbnails with logos, keyed by `TEMPLATE_ID-THEME`, for the templates that the home page shows first.
 * The others render when they scroll into view, because each file repeats its logos in the npm package.
 */
export async function renderTemplateThumbnails(): Promise<ReadonlyMap<string, string>> {
  const thumbnails = new Map<string, string>();
  for (const { id, load } of new Set([...templates.slice(0, firstScreenCount), ...featuredTemplates])) {
    const read = readDesignFile(await load(), kindDirectory);
    if (!read.ok) throw new Error(`Can't render the thumbnail of template ${id}, because its design file is invalid.`);
    for (const theme of ["light", "dark"] as const)
      thumbnails.set(`${id}-${theme}`, renderThumbnailSvg(read.value, catalog, theme, null, logoOf));
  }
  return thumbnails;
}
