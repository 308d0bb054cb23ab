import { closureOf } from "./startup-chunks.mjs";

/**
 * Shortens the list of files that Vite preloads for each dynamic import. By default, the list also names the files that
 * the importing chunk has already loaded, and their hashed names don't compress.
 * @returns {import("vite").Plugin}
 */
export function preloadLists() {
  /** @type {Map<string, readonly string[]>} */
  const importsByChunk = new Map();
  /** @type {import("vite").ResolveModulePreloadDependenciesFn} */
  const resolveDependencies = (_file, dependencies, { hostId }) => {
    // Preloading adds elements to the document, and a worker has none.
    if (/\.worker-|\/background-runner-/.test(hostId)) return [];
    const loaded = closureOf([hostId], (name) => importsByChunk.get(name) ?? []);
    return dependencies.filter((name) => !loaded.has(name));
  };
  return {
    name: "plimsoll-preload-lists",
    apply: "build",
    config: () => ({ build: { modulePreload: { polyfill: false, resolveDependencies } } }),
    generateBundle: {
      order: "pre",
      handler(_options, bundle) {
        for (const file of Object.values(bundle)) {
          if (file.type === "chunk") importsByChunk.set(file.fileName, file.imports);
        }
      },
    },
  };
}
