import { describe, expect, it } from "vitest";
import { findCrowdedFolders, findFolderCycles, findUpwardImports } from "./folder-rules.ts";

const graphOf = (imports: Record<string, string[]>) => new Map(Object.entries(imports));

describe("findFolderCycles", () => {
  it("finds a cycle of folders whose files form no cycle", () => {
    const graph = graphOf({
      "src/io/a/1.ts": ["src/io/b/deep/1.ts"],
      "src/io/b/2.ts": ["src/io/c/1.ts"],
      "src/io/c/2.ts": ["src/io/a/2.ts"],
    });
    expect(findFolderCycles(graph)).toEqual([[...graph].map(([from, [to]]) => `${from} imports ${to}`)]);
  });

  it("accepts a shared dependency, and imports between a folder and its subfolder", () => {
    const graph = graphOf({
      "src/io/1.ts": ["src/io/a/1.ts"],
      "src/io/a/1.ts": ["src/io/b/1.ts", "src/io/c/1.ts", "src/io/2.ts"],
      "src/io/b/1.ts": ["src/io/c/1.ts"],
    });
    expect(findFolderCycles(graph)).toEqual([]);
  });
});

describe("findCrowdedFolders", () => {
  const folderOf = (length: number) => new Map(Array.from({ length }, (_, index) => [`src/io/${index}.ts`, []]));

  it("allows 50 files, but not 51", () => {
    expect(findCrowdedFolders(folderOf(50))).toEqual([]);
    expect(findCrowdedFolders(folderOf(51))).toEqual(["src/io has 51 source files"]);
  });
});

describe("findUpwardImports", () => {
  it.each([
    ["risks", "metrics", 0],
    ["risks", "risks", 0],
    ["metrics", "risks", 1],
    ["risks", "assumptions", 1],
  ])("checks %s importing %s", (from, to, count) => {
    expect(findUpwardImports(graphOf({ [`src/analysis/${from}/a.ts`]: [`src/analysis/${to}/b.ts`] }))).toHaveLength(
      count,
    );
  });
});
