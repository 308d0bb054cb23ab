import { basename } from "node:path";
import { findEditorAsset } from "../lib/editor-assets.mjs";
import { listIcons, listSimpleIcons } from "../lib/icon-sets.mjs";

/** Icons per file. A file is about 15 kB gzipped. */
const shardSize = 48;
const shardPrefix = "plimsoll-logo-artwork/icons-";

/**
 * Generates `logo-index.ts`, `logo-loaders.ts`, and `logo-artwork.ts` from the icon packages, in the app, the CLI, and
 * the tests.
 * @param {boolean} [usesEditorFiles] imports the built editor's icon files, so that the npm package has one copy
 * @returns {import("vite").Plugin}
 */
export function logoArtwork(usesEditorFiles = false) {
  /** @type {ReturnType<typeof listIcons> | undefined} */
  let icons;

  async function generate(/** @type {string} */ id) {
    icons ??= listIcons();
    if (id.includes(shardPrefix)) {
      const start = Number.parseInt(id.slice(id.indexOf(shardPrefix) + shardPrefix.length), 10) * shardSize;
      const artwork = await Promise.all(icons.slice(start, start + shardSize).map(({ read }) => read()));
      return `export default ${JSON.stringify(artwork)};`;
    }
    if (id.includes("/logo-index.ts")) {
      const titles = JSON.stringify(icons.map((icon) => [icon.id, icon.title]));
      return `export const iconTitles = new Map(${titles}); export const shardSize = ${shardSize};`;
    }
    const indexes = Array.from({ length: Math.ceil(icons.length / shardSize) }, (_, index) => index);
    if (id.includes("/logo-loaders.ts")) {
      const loaders = indexes.map((index) => `() => import("${shardPrefix}${index}")`);
      return `export const shardLoaders = [${loaders.join()}];`;
    }
    const imports = indexes.map((index) => `import shard${index} from "${shardPrefix}${index}";`);
    const shards = indexes.map((index) => `shard${index}`);
    return `${imports.join("")} export const logoArtwork = [${shards.join()}].flat();`;
  }

  return {
    name: "plimsoll-logo-artwork",
    enforce: "pre",
    resolveId: {
      filter: { id: /^plimsoll-logo-artwork\// },
      handler: (id) => (usesEditorFiles ? { id: findEditorAsset(basename(id)), external: true } : `\0${id}`),
    },
    load: {
      filter: { id: /\/src\/io\/logos\/logo-(?:artwork|index|loaders)\.ts(?:\?|$)|plimsoll-logo-artwork\/icons-/ },
      handler: async (id) => ({ code: await generate(id), map: null }),
    },
  };
}

/**
 * Returns the terms that the logo packages' own licenses don't give, for the license file.
 * @returns {Record<string, string[]>} paragraphs by package name
 */
export function listLogoTerms() {
  const apacheIcons = listSimpleIcons().filter(({ license }) => license === "Apache-2.0");
  return {
    "aws-icons": [
      "AWS Architecture Icons are © Amazon Web Services, Inc. or its affiliates, and the MIT license doesn't cover them. AWS allows its customers and partners to use them to create architecture diagrams: https://aws.amazon.com/architecture/icons/",
    ],
    "@likec4/icons": [
      "Azure architecture icons are © Microsoft Corporation, and the MIT license doesn't cover them. You can copy, distribute, and display them only for architecture diagrams, training materials, or documentation. Don't crop, flip, rotate, or distort them, or use them to represent your own product: https://learn.microsoft.com/azure/architecture/icons/",
      "Google Cloud icons are © Google LLC, and the MIT license doesn't cover them. For their terms, see https://cloud.google.com/icons",
    ],
    "@iconify-json/logos": ["SVG Logos by Gil Barbara, under CC0 1.0 Universal."],
    "simple-icons": [
      `These icons are under the Apache License 2.0, whose text is in the assemblyscript section: ${apacheIcons.map(({ title }) => title).join(", ")}.`,
    ],
  };
}
