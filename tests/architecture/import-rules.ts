import { findImports, type ImportTarget, resolveImport } from "./imports.ts";
import {
  extendedPanes,
  featureDependencies,
  isTest,
  layers,
  locate,
  type SourceLocation,
  testPackages,
} from "./layers.ts";

export interface Violation {
  readonly line: number;
  readonly message: string;
}

/** Checks one file's imports against the layers. `tree` has every path that an import can resolve to. */
export function checkImports(path: string, text: string, tree: ReadonlySet<string>): readonly Violation[] {
  const source = locate(path);
  if (source === null) return [{ line: 1, message: "the file is in no layer of tests/architecture/layers.ts" }];
  return findImports(path, text).flatMap((reference) =>
    resolveImport(path, reference, tree).flatMap((target) => {
      const error = checkTarget(source, target);
      return error === null ? [] : [{ line: reference.line, message: `${reference.specifier ?? "import"}: ${error}` }];
    }),
  );
}

/** Modules that the build loads by path. */
const entryPoint = /^src\/(?:api\/(?:api|types)|cli\/main)\.ts$/;

/** Finds modules that no production code imports. Test helpers belong in `tests/support/`. */
export function findTestHelpers(
  paths: readonly string[],
  readFile: (path: string) => string,
  tree: ReadonlySet<string>,
): readonly string[] {
  const production = paths.filter((path) => !isTest(path));
  const imported = new Set(
    production
      .flatMap((path) => findImports(path, readFile(path)).flatMap((reference) => resolveImport(path, reference, tree)))
      .flatMap((target) => (target.type === "file" ? target.path : [])),
  );
  return production.filter((path) => /(?<!\.d)\.tsx?$/.test(path) && !imported.has(path) && !entryPoint.test(path));
}

function checkTarget(source: SourceLocation, target: ImportTarget): string | null {
  if (target.type === "unresolved") return target.message;
  if (target.type === "package") return checkPackage(source, target.name);
  if (isManualPage(source, target.path)) return null;
  const location = locate(target.path);
  if (location === null) return checkNonSourceFile(source, target.path);
  if (isTest(target.path) && !isTest(source.path)) return "only tests may import a test";
  if (extendsPane(source, location)) return null;
  return checkLayers(source, location) ?? checkModules(source, location);
}

function isManualPage({ path }: SourceLocation, target: string): boolean {
  return path.startsWith("src/editor/manual/") && target.startsWith("docs/");
}

function extendsPane(source: SourceLocation, target: SourceLocation): boolean {
  if (source.layer.name !== "feature-ui" || target.layer.name !== "panes") return false;
  return extendedPanes[source.module ?? ""]?.includes(target.module ?? "") ?? false;
}

function checkPackage({ path, layer, module }: SourceLocation, name: string): string | null {
  const modulePackages = module === null ? undefined : layer.modulePackages?.[module];
  const isAllowed =
    layer.packages?.includes(name) ||
    modulePackages?.includes(name) ||
    (isTest(path) && testPackages.includes(name)) ||
    (name.startsWith("node:") && (isTest(path) || layer.runsOnNode));
  return isAllowed ? null : `${layer.name} may not use the package ${name}`;
}

function checkNonSourceFile({ path, layer }: SourceLocation, target: string): string | null {
  if (target.startsWith("tests/")) return isTest(path) ? null : "only tests may import tests/";
  const isManifest = target === "package.json";
  const isDoc = target.startsWith("docs/");
  const isAllowed =
    ((isManifest || isDoc) && (layer.runsOnNode || isTest(path))) ||
    // The io layer reads package.json, because reports include the app version.
    (isManifest && layer.name === "io") ||
    (target.startsWith("public/") && path.endsWith(".html"));
  return isAllowed ? null : `${layer.name} may not import ${target}`;
}

function checkLayers({ path, layer }: SourceLocation, { layer: target }: SourceLocation): string | null {
  if (layer === target || layer.mayImport.includes(target.name)) return null;
  const isEarlierPureLayer = target.isPure && layers.indexOf(target) < layers.indexOf(layer);
  if (isTest(path) && (isEarlierPureLayer || layer.testsMayImport?.includes(target.name))) return null;
  return `${layer.name} may not import ${target.name}`;
}

function checkModules(source: SourceLocation, target: SourceLocation): string | null {
  if (source.module === null || target.module === null || source.module === target.module) return null;
  if (source.layer === target.layer && source.layer.hasIsolatedModules) {
    return `${source.module} may not import its sibling ${target.module} in ${source.layer.name}`;
  }
  const areFeatures = [source, target].every(({ path }) => path.startsWith("src/features/"));
  if (areFeatures && !featureDependencies[source.module]?.includes(target.module)) {
    return `the ${source.module} feature may not import the ${target.module} feature`;
  }
  return null;
}
