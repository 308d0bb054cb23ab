/** Other plugins generate these modules, so a file's own text doesn't show whether its cached copy is current. */
const generatedModule = /\/(?:kernel-binary|hosted-model-table|thumbnail-urls)\.ts|logo-(?:artwork|index|loaders)/;

/**
 * Caches transformed modules in node_modules between test runs, because transforming the source takes longer than most
 * test files.
 * @returns {import("vitest/config").Plugin}
 */
export function testCache() {
  return {
    name: "plimsoll-test-cache",
    config: () => ({ test: { fsModuleCache: true } }),
    configureVitest({ defineCacheKeyGenerator }) {
      defineCacheKeyGenerator(({ id, sourceCode }) =>
        generatedModule.test(id) || sourceCode.includes("import.meta.glob") ? false : "",
      );
    },
  };
}
