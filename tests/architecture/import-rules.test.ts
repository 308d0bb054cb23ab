import { describe, expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { acceptedImports, exampleTree, rejectedImports } from "./import-examples.ts";
import { checkImports, findTestHelpers } from "./import-rules.ts";
import { featureDependencies, layers } from "./layers.ts";

describe("the layer definitions", () => {
  it("allow imports only from earlier layers", () => {
    const names = layers.map(({ name }) => name);
    for (const [index, layer] of layers.entries()) {
      expect(names.slice(0, index), layer.name).toEqual(expect.arrayContaining([...layer.mayImport]));
    }
  });

  it("allow imports only from earlier features", () => {
    const names = Object.keys(featureDependencies);
    for (const [index, [name, dependencies]] of Object.entries(featureDependencies).entries()) {
      expect(names.slice(0, index), name).toEqual(expect.arrayContaining([...dependencies]));
    }
  });

  it("have unique names", () => {
    expect(new Set(layers.map(({ name }) => name)).size).toBe(layers.length);
  });

  it("allow only packages that package.json lists", () => {
    const allowed = layers.flatMap(({ packages = [], modulePackages = {} }) => [
      ...packages,
      ...Object.values(modulePackages).flat(),
    ]);
    expect(Object.keys({ ...manifest.devDependencies, ...manifest.optionalDependencies })).toEqual(
      expect.arrayContaining([...new Set(allowed)]),
    );
  });
});

describe("checkImports", () => {
  it.each(rejectedImports)("rejects in %s: %s", (file, code, message) => {
    expect(checkImports(file, `\n${code}\n`, exampleTree)).toMatchObject([
      { message: expect.stringContaining(message) },
    ]);
  });

  it.each(acceptedImports)("accepts in %s: %s", (file, code) => {
    expect(checkImports(file, `${code}\n`, exampleTree)).toEqual([]);
  });

  it("reports the line number", () => {
    const text = `import { a } from "./result.ts";\n\nimport { b } from "#src/core/design/document.ts";\n`;
    expect(checkImports("src/core/util/random.ts", text, exampleTree).map(({ line }) => line)).toEqual([3]);
  });
});

describe("findTestHelpers", () => {
  it("finds a module that only a test imports", () => {
    const files = new Map([
      ["src/cli/main.ts", `import "./run.ts";`],
      ["src/cli/run.ts", ""],
      ["src/cli/run.test.ts", `import "./run.ts"; import "./samples.ts";`],
      ["src/cli/samples.ts", ""],
    ]);
    const paths = [...files.keys()];
    expect(findTestHelpers(paths, (path) => files.get(path) ?? "", new Set(paths))).toEqual(["src/cli/samples.ts"]);
  });
});
