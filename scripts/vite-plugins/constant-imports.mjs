const namedProjectImport = /^import \{([^}]+)\} from ("[.#][^"]+");$/gm;

/**
 * Binds each import from this project to a constant in tests. Vitest otherwise calls a getter on every use of an
 * import, which V8 can't inline. The values are the same, because no export is reassigned and no files form a cycle.
 * @returns {import("vite").Plugin}
 */
export function constantImports() {
  return {
    name: "plimsoll-constant-imports",
    apply: (_config, { mode }) => mode === "test",
    enforce: "post",
    transform: {
      filter: { id: { include: /\.tsx?$/, exclude: /\/node_modules\// } },
      handler(source) {
        const code = source.replace(namedProjectImport, (_statement, names, specifier, offset) => {
          const module = `__module${offset}`;
          return `import * as ${module} from ${specifier}; const {${names.replaceAll(" as ", ": ")}} = ${module};`;
        });
        // Every line keeps its number, so the source map still applies.
        return { code, map: null };
      },
    },
  };
}
