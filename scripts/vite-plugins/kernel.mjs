import { compileKernel } from "../lib/compile-kernel.mjs";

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
