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
 * Merges the modules of the home page and the editor into a few chunks. By default, each module that a lazy view also
 * imports gets its own chunk, and each chunk costs the main thread more than 1 ms to load.
 *
 * Modules share a chunk only if the same pages and workers import them, so a worker never loads DOM code, and chunks
 * have no import cycles.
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
      const home = closureOf([application], staticImports);
      const editor = closureOf([findModule("app/editor-screen.tsx")], staticImports);
      const entries = ids.filter((id) => modules.get(id)?.isEntry && id !== page);
      const otherRoots = [...entries, ...allImports(findModule("app/main.ts")).filter((id) => id !== application)];
      const otherClosures = [
        closureOf([page], staticImports),
        ...otherRoots.flatMap((id) => [closureOf([id], staticImports), closureOf([id], allImports)]),
      ];
      // Merging modules with styles would reorder CSS rules. Radix has one index module, which hides the widgets that
      // each screen uses.
      const unmerged = closureOf(
        ids.filter((id) => /\.css$|\/node_modules\/@radix-ui\//.test(id)),
        (id) => modules.get(id)?.importers ?? [],
      );

      /** @type {Map<string, string>} */
      const namesByImporters = new Map();
      for (const id of ids) {
        if (unmerged.has(id) || !(home.has(id) || editor.has(id))) continue;
        const key = [home, ...otherClosures].map((closure) => closure.has(id)).join();
        const name = namesByImporters.get(key) ?? `startup${namesByImporters.size}`;
        namesByImporters.set(key, name);
        chunkNames.set(id, name);
      }
    },
  };
}
