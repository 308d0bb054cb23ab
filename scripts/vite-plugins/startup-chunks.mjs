/** @typedef {(id: string) => readonly string[]} ImportsOf */

/**
 * Returns the given modules and everything that they import.
 * @param {readonly string[]} roots
 * @param {ImportsOf} importsOf
 */
export function closureOf(roots, importsOf) {
  const closure = new Set(roots);
  for (const id of closure) for (const imported of importsOf(id)) closure.add(imported);
  return closure;
}

/**
 * Merges the modules and styles of the home page, the editor, and the analysis worker into a few chunks. By default,
 * each module that a lazy view also imports gets its own chunk. Each chunk costs the main thread more than 1 ms to
 * load, repeats the names that it imports, and compresses worse than a larger one.
 *
 * Modules share a chunk only if the same groups of pages and workers import them, so a worker never loads DOM code, and
 * chunks have no import cycles. Each additional group can double the number of chunks.
 * @returns {import("vite").Plugin}
 */
export function startupChunks() {
  /** @type {Map<string, string>} */
  const chunkNames = new Map();
  return {
    name: "plimsoll-startup-chunks",
    apply: "build",
    outputOptions: (options) => ({
      ...options,
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [{ name: (id) => chunkNames.get(id) ?? null }],
      },
    }),
    buildEnd(error) {
      if (error !== undefined) return;
      const modules = new Map([...this.getModuleIds()].map((id) => [id, this.getModuleInfo(id)]));
      const ids = [...modules.keys()].sort();
      /** @type {ImportsOf} */
      const staticImports = (id) => modules.get(id)?.importedIds ?? [];
      /** @type {ImportsOf} */
      const allImports = (id) => [...staticImports(id), ...(modules.get(id)?.dynamicallyImportedIds ?? [])];
      const findModule = (/** @type {string} */ path) =>
        ids.find((id) => id.endsWith(`/src/${path}`)) ?? this.error(`The build has no module src/${path}`);

      const page = findModule("index.html");
      const application = findModule("app/application.tsx");
      const editor = findModule("app/editor-screen.tsx");
      const analysisWorker = findModule("app/workers/analysis.worker.ts");
      const analysis = closureOf([analysisWorker], staticImports);
      const startup = closureOf([application, editor, analysisWorker], staticImports);

      const fallbackPages = allImports(findModule("app/main.ts")).filter((id) => id !== application);
      const entries = ids.filter((id) => modules.get(id)?.isEntry && id !== page);
      // Only these workers need the text parser, so the others and the embedded page don't load it.
      const smallEntries = entries.filter((id) => !/\/(?:import|interview)\.worker\.ts$/.test(id));
      const groups = [
        closureOf([page], staticImports),
        closureOf(fallbackPages, allImports),
        closureOf([application], staticImports),
        analysis,
        closureOf(smallEntries, staticImports),
        closureOf(entries, allImports),
      ];
      // A worker can't preload, so its dynamic imports stay in its own chunk, which `preloadLists` finds by name.
      const workerLoaders = [...analysis].filter((id) => modules.get(id)?.dynamicallyImportedIds.length);
      const unmerged = closureOf(
        [application, editor, analysisWorker, ...workerLoaders],
        (id) => modules.get(id)?.importers ?? [],
      );

      /** @type {Map<string, string>} */
      const namesByImporters = new Map();
      for (const id of ids) {
        if (unmerged.has(id) || !startup.has(id)) continue;
        const key = groups.map((group) => group.has(id)).join();
        const name = namesByImporters.get(key) ?? `startup${namesByImporters.size}`;
        namesByImporters.set(key, name);
        chunkNames.set(id, name);
      }
    },
  };
}
