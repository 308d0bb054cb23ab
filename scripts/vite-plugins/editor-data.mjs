import { basename } from "node:path";
import { findEditorAsset } from "../lib/editor-assets.mjs";

/** The editor loads each of these on demand, so its build has one module per file. */
const dataModules = [
  /^@fontsource\/inter\/.*\.woff2\?inline$/,
  /\.(?:plimsoll|question)\.json\?raw$/,
  /\.answer\.json$/,
];

/**
 * Makes the npm package's Node bundle import the built editor's WOFF fonts, templates, interview questions, and model
 * answers, so that the package has one copy.
 * @returns {import("vite").Plugin}
 */
export function editorData() {
  return {
    name: "plimsoll-editor-data",
    enforce: "pre",
    resolveId: {
      filter: { id: dataModules },
      handler: (id) => ({ id: findEditorAsset(basename(id).replace(/\.[^.]+$/, "")), external: true }),
    },
  };
}
