import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { ascending } from "#src/core/util/collections.ts";
import type { ReadInput } from "#src/io/import/graph-reader.ts";
import type { ImportedGraph, ImportWarning } from "#src/io/import/imported-graph.ts";
import { describeMissingPage, environmentIn, findPage, rankEnvironment } from "#src/io/import/pages.ts";
import { ReadError } from "#src/io/import/read-error.ts";
import type { ReadBudget } from "../workloads/read-budget.ts";
import type { YamlNode } from "../workloads/yaml-node.ts";
import { buildOverlay } from "./build-overlay.ts";
import { findEnvironments } from "./find-environments.ts";
import { isKustomization } from "./kustomization-file.ts";
import { ManifestFiles } from "./manifest-files.ts";

interface EnvironmentManifests extends Pick<ImportedGraph, "pages" | "listing" | "unreadSources"> {
  readonly nodes: readonly YamlNode[];
  readonly budget: ReadBudget;
  readonly warnings: ImportWarning[];
}

/** Returns the manifests of the selected environment. The default is the largest of those closest to production. */
export function readEnvironment(input: ReadInput): EnvironmentManifests {
  const { environments, unlisted } = findEnvironments(input);
  const names = environments.map(({ name }) => name);
  const [best] = environments
    .toSorted(ascending(({ name }) => name.length - (environmentIn(name)?.length ?? 0)))
    .sort(ascending(({ files }) => -Number(files.some(isKustomization))))
    .sort(ascending(({ workloadCount }) => -workloadCount))
    .sort(ascending(({ name }) => rankEnvironment(name)));
  const page = input.pageName === undefined ? input.page : findPage(names, input.pageName);
  const selected = names.length === 1 ? 0 : (page ?? names.indexOf(best?.name ?? ""));
  const environment = environments[selected];
  if (environment === undefined)
    throw new ReadError(describeMissingPage(names, input.pageName ?? selected + 1), { file: "", line: 1 });
  const files = new ManifestFiles(input.findFile);
  const warnings: ImportWarning[] = [];
  const nodes = environment.files.flatMap((file) =>
    isKustomization(file) ? buildOverlay(file, files, warnings) : files.parse(file),
  );
  if (unlisted.length > 0)
    warnings.push({
      message: `Skipped ${formatNameList(unlisted.map(({ path }) => path))}, which no kustomization lists.`,
    });
  const { budget, listing } = files;
  // Secrets are often kept out of Git, and they deploy no workload.
  const unreadSources = listing.missing.filter(
    (path) => !/(?:secret|credential)s?(?:\.\w+)+$|(?:^|\/)secrets\//i.test(path),
  );
  return {
    nodes,
    budget,
    listing,
    unreadSources,
    warnings,
    ...(names.join() !== "." && { pages: { names, selected } }),
  };
}
