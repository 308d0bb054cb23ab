import { limits } from "#src/core/design/limits.ts";
import { descending, unique } from "#src/core/util/collections.ts";
import { fail } from "#src/core/util/result.ts";
import type { GraphReader, ReadInput } from "#src/io/import/graph-reader.ts";
import type { ImportedGraph } from "#src/io/import/imported-graph.ts";
import { findPage, rankEnvironment } from "#src/io/import/pages.ts";
import { catchReadError, ReadError } from "#src/io/import/read-error.ts";
import { buildGraph } from "../terraform/build-graph.ts";
import { addValueReferences, callPath } from "../terraform/find-references.ts";
import { type Instance, toResources } from "../terraform/read-resources.ts";
import type { Resource } from "../terraform/resource.ts";
import { expandEnvironment } from "./expansion.ts";
import { type Environment, Project } from "./project.ts";
import { reasonOf, referencesIn, toPlainText } from "./values.ts";

const onlyModules =
  "The resources are in modules outside the import, so import a folder that contains them or the output of “terraform show -json”.";
/** The number of environments to try if the preferred ones create no components. */
const maxCandidates = 6;

/** Reads one environment of Terraform source. The others are pages. */
export const readGraph: GraphReader = (input) => {
  try {
    return catchReadError(() => readEnvironment(input));
  } catch {
    return fail({ message: "The Terraform source has a value that's too large to read." });
  }
};

function readEnvironment(input: ReadInput): ImportedGraph {
  const project = new Project(input);
  const environments = project.listEnvironments();
  const names = environments.map(({ name }) => name);
  const page = input.pageName === undefined ? input.page : findPage(names, input.pageName);
  const requested = environments[page ?? -1];
  const hasStaging = names.some((name) => rankEnvironment(name) === 1);
  // Another environment never stands in for production.
  const candidates = requested
    ? [requested]
    : environments
        .toSorted(descending((each) => rank(each, hasStaging)))
        .filter((each, _, [best = each]) => rankEnvironment(best.name) >= 0 || rankEnvironment(each.name) < 0)
        .slice(0, maxCandidates);
  let problem = new ReadError("A variable file has no resources, so import its folder instead.");
  for (const environment of candidates) {
    const { instances, skippedModules, warnings, missingInputs, unreadSources, moves } = expandEnvironment(
      project,
      environment,
    );
    const graph = buildGraph(resolveMarks(instances));
    const hasComponents = graph.components.some(({ isGroup }) => !isGroup);
    const [skipped] = skippedModules.values();
    const [unread] = unreadSources;
    const isEmpty = graph.components.every((each) => each.isGroup || each.supportRole !== undefined);
    if (isEmpty && unread !== undefined) throw new ReadError(onlyModules, skipped?.at, unread);
    // An empty page still lets the user choose another.
    if (hasComponents || (names.length > 1 && environment === candidates.at(-1)))
      return {
        ...graph,
        moves,
        unreadFiles: input.files
          .filter((file) => !project.usedFiles.has(file) && !environment.variableFiles.includes(file))
          .map(({ path }) => path),
        components: [...graph.components, ...skippedModules.values()],
        warnings: [...warnings, ...graph.warnings],
        missingInputs: [...missingInputs],
        unreadSources: [...unreadSources],
        ...(names.length > 1 && { pages: { names, selected: environments.indexOf(environment) } }),
      };
    problem = new ReadError(
      skipped === undefined
        ? "The Terraform source has no servers, data stores, or other resources that serve requests."
        : onlyModules,
      skipped?.at,
    );
  }
  throw problem;
}

/** Prefers production, then anything but an example or a stage before staging, then the largest. */
function rank({ name, size }: Environment, hasStaging: boolean): number {
  const isMinor = /example|sample|\btests?\b/.test(name) || (hasStaging && rankEnvironment(name) > 1);
  return size && 2 * Number(rankEnvironment(name) < 0) + Number(!isMinor) + size / (size + 1);
}

/** Turns the marks in attributes into references and unresolved values. */
function resolveMarks(instances: readonly Instance[]): readonly Resource[] {
  const byId = toResources(instances);
  const resources = unique(byId).filter((each) => each !== undefined);
  // Reading their sizes would take seconds, only for the import to reject them.
  if (resources.filter(({ depth }) => depth === 0).length > limits.nodes)
    throw new ReadError("The Terraform source has more than 5,000 components, so import one module at a time.");
  for (const resource of resources) {
    const unresolved = new Map<string, string>();
    for (const attribute of resource.attributes.splice(0)) {
      const { path, block, value } = attribute;
      // A name that's built from another resource's name is no connection.
      for (const target of path === "name" && !resource.type.includes("_iam_")
        ? []
        : referencesIn(value).flatMap((id) => byId[id] ?? []))
        resource.references.push({ target, path: path === "depends_on" ? "" : path, block });
      const [reason, text] = [reasonOf(value), toPlainText(value)];
      if (reason !== undefined) unresolved.set(path, reason);
      // Part of a script or a JSON document is still useful, but part of a name or a size is wrong.
      const isDocument = /^\s*[[{]|^arn:/.test(text) || (callPath.test(path) && /\s/.test(text));
      if (text !== "" && (reason === undefined || isDocument)) resource.attributes.push({ ...attribute, value: text });
    }
    resource.unresolved = [...unresolved].map(([path, reason]) => ({ path, reason }));
  }
  addValueReferences(resources);
  return resources;
}
