import { posix } from "node:path";
import { coreModules } from "./layers.ts";

/** The files that each production file imports, including for types and on demand. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

const maxFilesPerFolder = 50;
/** The kernel compiles to WebAssembly as one flat unit. */
const kernelFolder = "src/core/engine/simulation/kernel";

function importsOf(graph: ImportGraph): readonly (readonly [from: string, to: string])[] {
  return [...graph].flatMap(([from, targets]) => targets.map((to) => [from, to] as const));
}

function coreModuleOf(path: string): string | undefined {
  return /^src\/(?:core|analysis)\/([^/]+)\//.exec(path)?.[1];
}

export function findCrowdedFolders(graph: ImportGraph): readonly string[] {
  const counts = new Map<string, number>();
  for (const folder of [...graph.keys()].map(posix.dirname)) counts.set(folder, (counts.get(folder) ?? 0) + 1);
  return [...counts]
    .filter(([folder, count]) => count > maxFilesPerFolder && folder !== kernelFolder)
    .map(([folder, count]) => `${folder} has ${count} source files`);
}

/** Returns the imports that form each cycle among sibling folders. A folder and its subfolders count as one unit. */
export function findFolderCycles(graph: ImportGraph): readonly (readonly string[])[] {
  const arcs = new Map<string, Map<string, string>>();
  for (const [from, to] of importsOf(graph)) {
    const [source, target] = [from.split("/"), to.split("/")];
    const depth = source.findIndex((name, index) => name !== target[index]) + 1;
    // The component library sits between two layers of `src/`, which the layer rules check.
    if (depth < 2 || depth >= Math.min(source.length, target.length)) continue;
    const folder = source.slice(0, depth).join("/");
    arcs.set(folder, (arcs.get(folder) ?? new Map()).set(target.slice(0, depth).join("/"), `${from} imports ${to}`));
  }
  const cycles: string[][] = [];
  const visited = new Set<string>();
  const visit = (folder: string, ancestors: readonly string[], imports: readonly string[]): void => {
    if (ancestors.includes(folder)) cycles.push(imports.slice(ancestors.indexOf(folder)));
    if (visited.has(folder)) return;
    visited.add(folder);
    for (const [next, example] of arcs.get(folder) ?? []) visit(next, [...ancestors, folder], [...imports, example]);
  };
  for (const folder of arcs.keys()) visit(folder, [], []);
  return cycles;
}

/** Finds imports of a core module that isn't in an earlier row of `coreModules`. */
export function findUpwardImports(graph: ImportGraph): readonly string[] {
  const rowOf = (module: string): number => coreModules.findIndex((row) => row.includes(module));
  return importsOf(graph).flatMap(([from, to]) => {
    const [source, target] = [coreModuleOf(from), coreModuleOf(to)];
    if (source === undefined || target === undefined || source === target) return [];
    return rowOf(target) < rowOf(source) ? [] : [`${from} imports ${to}`];
  });
}
