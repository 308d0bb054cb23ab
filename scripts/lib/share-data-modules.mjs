import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, relative, sep } from "node:path";

/** Matches a minified module that only exports one literal, such as a template or a font, and captures its name. */
const DATA_MODULE = /^(?:var|const) \w+=[`"{].*;export\{\w+ as (\w+)\};\s*$/s;

/** Gives large data modules their own chunks, so that both builds have identical files. */
export const dataChunkGroups = ["logo-artwork", "kernel-binary"].map((name) => ({
  name,
  test: new RegExp(`/${name}\\.ts$`),
}));

/**
 * Replaces each data module of the CLI with a reexport of the editor's identical file, so that the package contains it
 * once.
 * @param {string} nodeFolder
 * @param {string} editorAssets
 */
export function shareDataModules(nodeFolder, editorAssets) {
  const editorFiles = new Map(
    readdirSync(editorAssets)
      .filter((name) => name.endsWith(".js"))
      .map((name) => [readFileSync(join(editorAssets, name), "utf8"), name]),
  );
  const prefix = relative(nodeFolder, editorAssets).replaceAll(sep, "/");
  for (const name of readdirSync(nodeFolder)) {
    const text = readFileSync(join(nodeFolder, name), "utf8");
    const editorFile = editorFiles.get(text);
    const exported = editorFile === undefined ? undefined : DATA_MODULE.exec(text)?.[1];
    if (exported !== undefined)
      writeFileSync(join(nodeFolder, name), `export{${exported}}from"${prefix}/${editorFile}";`);
  }
}
