import { once } from "#src/core/util/once.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { readOptionalWasm } from "./optional-package.ts";

export const svgRenderer = once(async () => {
  const binary = readOptionalWasm("@resvg/resvg-wasm", "index_bg.wasm", "PNG");
  const { initWasm, Resvg } = await import("@resvg/resvg-wasm");
  await initWasm(binary).catch((error: unknown) => {
    // The package outlives a reload of this module, and has no way to query its state.
    if (!errorMessageOf(error).startsWith("Already initialized")) throw error;
  });
  return Resvg;
});
