import { pathToFileURL } from "node:url";
import { bundleForNode } from "../lib/bundle.mjs";

/**
 * Renders the template thumbnails as SVG files and lists them in `thumbnail-urls.ts`. The home page then shows them
 * without laying out the designs or downloading all logos.
 * @returns {import("vite").Plugin}
 */
export function templateThumbnails() {
  return {
    name: "plimsoll-template-thumbnails",
    apply: "build",
    enforce: "pre",
    load: {
      filter: { id: /\/src\/io\/templates\/thumbnail-urls\.ts$/ },
      async handler() {
        const bundle = await bundleForNode("scripts/lib/template-thumbnails.ts");
        /** @type {typeof import("../lib/template-thumbnails.ts")} */
        const { renderTemplateThumbnails } = await import(pathToFileURL(bundle).href);
        const entries = [...(await renderTemplateThumbnails())].map(([key, source]) => {
          const reference = this.emitFile({ type: "asset", name: `${key}.svg`, source });
          return `${JSON.stringify(key)}: import.meta.ROLLUP_FILE_URL_${reference}`;
        });
        return { code: `export const thumbnailUrls = { ${entries.join(", ")} };`, map: null };
      },
    },
  };
}
