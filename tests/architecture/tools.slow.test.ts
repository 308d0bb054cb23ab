import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import manifest from "../../package.json" with { type: "json" };
import { resolveBin, root, runNode } from "../../scripts/lib/processes.mjs";
import { isTest, locate } from "./layers.ts";
import { projectFiles, sourceFiles } from "./project-files.ts";

// A checker passes silently if it finds no files or skips an unknown rule. These tests run each checker with the
// project's configuration on a fixture that breaks every rule.

const invalidProject: Readonly<Record<string, string>> = {
  "src/app/main.ts": `import "./view.tsx";
`,
  "src/app/view.tsx": `import { used } from "#src/core/util/BadName.ts";
import { useEffect } from "react";

export function View({ value }: { value: number }) {
  if (value === 0) return null;
  useEffect(() => {
    document.title = String(value) + used;
  }, []);
  return <div onClick={() => undefined}>x</div>;
}
`,
  "src/core/util/BadName.ts": `import { Shape } from "./shape.ts";

async function later(ms: number): Promise<number> {
  return ms;
}
export const used = (list: readonly number[]): number => list[0];
export function unused(shape: any, names: string[]): Shape | undefined {
  const idle = 1;
  later(1);
  names.forEach(async (name) => {
    await later(name.length);
  });
  document.title = shape!.name;
  console.log( 'spaced' );
}
export default unused;
`,
  "src/core/util/shape.ts":
    "export interface Shape {\n  readonly size?: number;\n}\nexport const shape: Shape = { size: undefined };\n",
  "src/core/util/long.ts": `${"// one of many lines\n".repeat(401)}export const long = 1;\n`,
  "src/core/util/barrel.ts": `export * from "./shape.ts";\n`,
  "src/core/util/forgotten.ts": "export const forgotten = 1;\n",
};

let fixtureDir = "";

beforeAll(() => {
  fixtureDir = mkdtempSync(join(tmpdir(), "plimsoll-invalid-project-"));
  for (const [path, text] of Object.entries(invalidProject)) {
    mkdirSync(dirname(join(fixtureDir, path)), { recursive: true });
    writeFileSync(join(fixtureDir, path), text);
  }
  for (const path of ["package.json", "tsconfig.json", "src/tsconfig.pure.json", "biome.json"]) {
    cpSync(join(root, path), join(fixtureDir, path));
  }
  symlinkSync(join(root, "node_modules"), join(fixtureDir, "node_modules"), "dir");
});

afterAll(() => rmSync(fixtureDir, { recursive: true, force: true }));

async function runExpectingFailure(packageName: string, command: string, args: readonly string[]): Promise<string> {
  const { code, output } = await runNode(resolveBin(packageName, command), args, { cwd: fixtureDir, capture: true });
  expect(code, output).not.toBe(0);
  return output;
}

describe("the type checker", () => {
  it("rejects an unchecked index and an explicit undefined", async () => {
    const output = await runExpectingFailure("typescript", "tsc", ["-p", "tsconfig.json"]);
    expect(output).toContain("src/core/util/BadName.ts(6,");
    expect(output).toContain("exactOptionalPropertyTypes");
    expect(output).not.toContain("'document'");
  });

  it("rejects DOM globals in pure layers", async () => {
    const output = await runExpectingFailure("typescript", "tsc", ["-p", "src/tsconfig.pure.json"]);
    expect(output).toContain("Cannot find name 'document'");
  });

  it("includes every file", async () => {
    const listFiles = async (project: string) => {
      // An incremental run would take 20 s to compute its cache.
      const args = ["-p", project, "--listFilesOnly", "--incremental", "false", "--tsBuildInfoFile", "null"];
      const { output } = await runNode(resolveBin("typescript", "tsc"), args, { capture: true });
      return new Set(output.split("\n").map((line) => line.trim().replace(root, "")));
    };
    const all = await listFiles("tsconfig.json");
    const code = projectFiles.filter((path) =>
      /^(?:src|component-library|scripts|tests)\/.*(?<!\.d)\.(?:ts|tsx|mjs)$/.test(path),
    );
    expect(code.filter((path) => !all.has(path))).toEqual([]);

    const pure = await listFiles("src/tsconfig.pure.json");
    const isPure = (path: string) => path.endsWith(".ts") && !isTest(path) && locate(path)?.layer.isPure === true;
    expect(sourceFiles.filter(isPure).filter((path) => !pure.has(path))).toEqual([]);
    expect([...pure].filter((path) => /lib\.(?:dom|webworker)|@types\/node\//.test(path))).toEqual([]);
  });
});

describe("the linter", () => {
  const rules = [
    "a11y/useKeyWithClickEvents",
    "assist/source/organizeImports",
    "correctness/noUnusedVariables",
    "correctness/useExhaustiveDependencies",
    "correctness/useHookAtTopLevel",
    "nursery/noFloatingPromises",
    "nursery/noMisusedPromises",
    "performance/noReExportAll",
    "style/noDefaultExport",
    "style/noExcessiveLinesPerFile",
    "style/noNonNullAssertion",
    "style/useFilenamingConvention",
    "style/useImportType",
    "suspicious/noConsole",
    "suspicious/noExplicitAny",
  ];
  let output = "";
  let reported: ReadonlySet<string> = new Set();
  beforeAll(async () => {
    const args = ["check", "--max-diagnostics=200", "."];
    output = await runExpectingFailure("@biomejs/biome", "biome", args);
    reported = new Set(output.match(/\b(?:lint|assist)\/[\w/]+/g)?.map((name) => name.replace(/^lint\//, "")));
  });

  it.each(rules)("enforces %s", (rule) => {
    expect([...reported]).toContain(rule);
  });

  it("checks formatting", () => {
    expect(output).toContain("Formatter would have printed");
  });
});

describe("the unused code check", () => {
  it("finds an unused file, export, and package", async () => {
    const output = await runExpectingFailure("knip", "knip", ["--no-progress"]);
    expect(output).toContain("src/core/util/forgotten.ts");
    expect(output).toMatch(/unused\s+function\s+src\/core\/util\/BadName\.ts/);
    expect(output).toMatch(/dexie\s+package\.json/);
  });
});

interface LockedPackage {
  readonly version?: string;
  readonly license?: string;
  readonly optional?: boolean;
  readonly hasInstallScript?: boolean;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

describe("the lockfile", () => {
  const lock: { readonly packages: Readonly<Record<string, LockedPackage>> } = JSON.parse(
    readFileSync(join(root, "package-lock.json"), "utf8"),
  );
  const locked = Object.entries(lock.packages).filter(([path]) => path !== "");

  it("pins the exact versions in package.json", () => {
    const declared = { ...manifest.optionalDependencies, ...manifest.devDependencies };
    for (const [name, version] of Object.entries(declared)) {
      expect(version, name).toMatch(/^\d+\.\d+\.\d+$/);
      expect(lock.packages[`node_modules/${name}`]?.version, name).toBe(version);
    }
  });

  it("has no required package with an install script", () => {
    const withScript = locked.filter(([, { hasInstallScript, optional }]) => hasInstallScript && !optional);
    expect(withScript.map(([path]) => path)).toEqual([]);
  });

  it("contains only packages with approved licenses", () => {
    const approved = /\b(?:MIT|ISC|Apache-2\.0|BSD-[23]-Clause|0BSD|CC0-1\.0|Python-2\.0|OFL-1\.1|EPL-2\.0)\b/;
    // These packages use MPL-2.0 and aren't bundled.
    const unbundled = /\/(?:lightningcss[\w-]*|axe-core|@axe-core\/playwright|@resvg\/resvg-wasm)$/;
    // This package uses the free Bitstream Vera license, and its manifest gives no SPDX identifier.
    const font = "node_modules/dejavu-fonts-ttf";
    const unapproved = locked.filter(
      ([path, { license = "" }]) =>
        !approved.test(license) && !(license === "MPL-2.0" && unbundled.test(path)) && path !== font,
    );
    expect(unapproved.map(([path, { license }]) => `${path}: ${license}`)).toEqual([]);
  });

  it("lists the binaries of native tools for every platform", () => {
    const paths = new Set(locked.map(([path]) => path.replace(/^.*node_modules\//, "")));
    const missing = locked.flatMap(([, { optionalDependencies = {} }]) =>
      Object.keys(optionalDependencies).filter((name) => !paths.has(name)),
    );
    expect(missing).toEqual([]);
  });
});
