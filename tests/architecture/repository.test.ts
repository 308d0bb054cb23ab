import { beforeAll, describe, expect, it } from "vitest";
import { codeRules } from "./code-rules.ts";
import { findCrowdedFolders, findFolderCycles, findUpwardImports } from "./folder-rules.ts";
import { checkImports, findTestHelpers, type Violation } from "./import-rules.ts";
import { findImports, resolveImport } from "./imports.ts";
import { isTest, layers, locate } from "./layers.ts";
import { projectFiles, projectTree, readProjectFile, sourceFiles } from "./project-files.ts";

const sources = new Set(sourceFiles);
const rules = [
  ...codeRules,
  {
    name: "follows the import rules",
    appliesTo: (path: string) => sources.has(path),
    check: (path: string, text: string): readonly Violation[] => checkImports(path, text, projectTree),
  },
].map((rule) => ({ ...rule, violations: [] as string[] }));

// All rules check one file before the next, so that each file is parsed once.
beforeAll(() => {
  for (const file of projectFiles) {
    const text = readProjectFile(file);
    for (const { appliesTo, check, violations } of rules)
      if (appliesTo(file))
        violations.push(...check(file, text).map(({ line, message }) => `${file}:${line} ${message}`));
  }
});

describe("the repository", () => {
  it.each(rules)("$name", ({ appliesTo, violations }) => {
    expect(projectFiles.filter(appliesTo).length).toBeGreaterThan(50);
    expect(violations).toEqual([]);
  });

  it("has files and imports to check", () => {
    expect(sourceFiles.length).toBeGreaterThan(100);
    const imports = sourceFiles.slice(0, 200).flatMap((file) => findImports(file, readProjectFile(file)));
    expect(imports.length).toBeGreaterThan(200);
  });

  it("has no test helpers in the source tree", () => {
    expect(findTestHelpers(sourceFiles, readProjectFile, projectTree)).toEqual([]);
  });

  it.each(layers)("has files in the $name layer", (layer) => {
    expect(sourceFiles.some((file) => locate(file)?.layer === layer)).toBe(true);
  });
});

describe("the source folders", () => {
  const production = new Set(sourceFiles.filter((path) => /\.(?:tsx?|mjs)$/.test(path) && !isTest(path)));
  const graph = new Map<string, readonly string[]>();

  beforeAll(() => {
    for (const path of production) {
      const targets = findImports(path, readProjectFile(path))
        .flatMap((reference) => resolveImport(path, reference, projectTree))
        .flatMap((target) => (target.type === "file" && production.has(target.path) ? target.path : []));
      graph.set(path, targets);
    }
    expect([...graph.values()].flat().length).toBeGreaterThan(graph.size);
  });

  it("form no cycle", () => {
    expect(findFolderCycles(graph)).toEqual([]);
  });

  it("have at most 50 files each", () => {
    expect(findCrowdedFolders(graph)).toEqual([]);
  });

  it("follow the order of core modules", () => {
    expect(findUpwardImports(graph)).toEqual([]);
  });
});
