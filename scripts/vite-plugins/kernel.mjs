import { readFileSync } from "node:fs";
import { join } from "node:path";
import { compileKernel } from "../lib/compile-kernel.mjs";
import { root } from "../lib/processes.mjs";

/**
 * Replaces `kernel-binary.ts` with the compiled simulator kernel in the app, the CLI, and the tests.
 * @returns {import("vite").Plugin}
 */
export function kernelBinary() {
  return {
    name: "plimsoll-kernel-binary",
    enforce: "pre",
    async load(id) {
      if (!id.split("?", 1)[0]?.endsWith("/src/core/engine/simulation/kernel-binary.ts")) return null;
      const binary = Buffer.from(await compileKernel()).toString("base64");
      return { code: `export const kernelBinary = { base64: ${JSON.stringify(binary)} };`, map: null };
    },
  };
}

/**
 * Adds AssemblyScript's license to the third-party licenses, because the kernel includes code from its standard
 * library.
 * @param {string} fileName name of the third-party license file
 * @returns {import("vite").Plugin}
 */
export function kernelLicense(fileName) {
  return {
    name: "plimsoll-kernel-licence",
    apply: "build",
    generateBundle: {
      order: "post",
      handler(_options, bundle) {
        const list = bundle[fileName];
        if (list?.type !== "asset") throw new Error(`The build output is missing ${fileName}`);
        const folder = join(root, "node_modules/assemblyscript");
        const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
        const text = readFileSync(join(folder, "LICENSE"), "utf8");
        list.source = `${list.source}\n## ${name} - ${version} (${license})\n\n${text.trim()}\n`;
      },
    },
  };
}
