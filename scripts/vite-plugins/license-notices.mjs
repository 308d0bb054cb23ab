import { join, resolve } from "node:path";
import { describeLicense } from "../lib/describe-license.mjs";
import { root } from "../lib/processes.mjs";

export const licenseFileName = "third-party-licences.md";

/**
 * No module imports these packages. The kernel includes code from AssemblyScript's standard library, and the build
 * copies the prices of language models.
 */
const inlinedPackages = ["assemblyscript", "@pydantic/genai-prices"];

const introduction = [
  "# Licenses",
  "Plimsoll is under the MIT license. It includes the following packages, each under its own license.",
  "Product names and logos are trademarks of their owners. Plimsoll shows them only to identify products in a diagram, which doesn't imply endorsement. The licenses in this file grant no trademark rights.",
];

/**
 * Writes the license, NOTICE file, and source URL of every bundled package to one file.
 * @param {() => Readonly<Record<string, readonly string[]>>} [listRemarks] returns additional paragraphs by package
 * name. These packages are listed even if no module imports them.
 * @returns {{ write: import("vite").Plugin, collect: () => import("vite").Plugin }} `collect` is for the workers that
 * are bundled separately
 */
export function licenseNotices(listRemarks = () => ({})) {
  /** @type {Set<string>} */
  const folders = new Set();

  /**
   * @param {import("vite").Rolldown.OutputBundle} bundle
   * @param {string} projectRoot the folder that the paths of assets are relative to
   */
  function addPackages(bundle, projectRoot) {
    const paths = Object.values(bundle).flatMap((file) =>
      file.type === "chunk" ? file.moduleIds : file.originalFileNames,
    );
    for (const path of paths) {
      const [folder] = /^[^\0]*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path.replaceAll("\\", "/")) ?? [];
      if (folder !== undefined) folders.add(resolve(projectRoot, folder));
    }
  }

  return {
    collect: () => ({
      name: "plimsoll-collect-licenses",
      generateBundle(_options, bundle) {
        addPackages(bundle, this.environment.config.root);
      },
    }),
    write: {
      name: "plimsoll-license-notices",
      apply: "build",
      generateBundle(_options, bundle) {
        addPackages(bundle, this.environment.config.root);
        const remarks = listRemarks();
        for (const name of [...inlinedPackages, ...Object.keys(remarks)]) folders.add(join(root, "node_modules", name));
        // One version of a package can be installed in several folders.
        const sections = new Set([...folders].map((folder) => describeLicense(folder, remarks)));
        const source = `${[...introduction, ...[...sections].sort()].join("\n\n")}\n`;
        this.emitFile({ type: "asset", fileName: licenseFileName, source });
      },
    },
  };
}
