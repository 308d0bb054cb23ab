import { groupBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { ImportedComponent, ImportedGraph } from "../../import/imported-graph.ts";
import { roleOfName } from "./type-clues.ts";

const pipelineTool =
  /\b(?:ci ?[/-]? ?cd|github actions?|gitlab (?:ci|runner)|jenkins|circle ?ci|travis ci|argo ?cd|flux ?cd|spinnaker|code ?(?:build|deploy|pipeline|commit)|cloud (?:build|deploy)|azure (?:devops|pipelines)|(?:build|deploy(?:ment)?|release|ci) pipeline|terraform|cloud ?formation|cdk|pulumi|ansible|sonarqube)\b/i;
const pipelineInput =
  /\b(?:git(?:hub|lab)?|bitbucket|repo(?:sitory)?|source code|vs ?code|dev(?:eloper|ops)?s?|engineers?)\b/i;
const controlService =
  /^(?:aws |amazon |azure |google )?(?:iam(?! (?:service|api|server|db|database))|ecr|acr|acm|(?:elastic )?(?:container|artifact|docker|image) registry|docker ?hub|certificates? manager|cloud ?trail|guard ?duty|security hub|systems manager|cost explorer|managed identity|auto ?scaling$)\b|^(?:aws|azure) (?:backup|budgets|config|policy)\b|^(?:rds|db|database|ebs) (?:snapshot|backup)s?$/i;

/**
 * Keeps requests out of the tools that deploy and manage a system. A delivery pipeline is skipped, and the connections
 * of a service such as IAM carry no traffic.
 * @param icons the words for each component's icon, by key
 */
export function separateTooling(graph: ImportedGraph, icons?: ReadonlyMap<string, string | undefined>): ImportedGraph {
  const { components, connections } = graph;
  const keysOf = (list: readonly ImportedComponent[]) => new Set(list.map(({ key }) => key));
  // In "API (deployed by Terraform)", the tool is only mentioned.
  const matching = (pattern: RegExp, list: readonly ImportedComponent[]) =>
    keysOf(
      list.filter(({ key, name }) => pattern.test(name.replace(/\(.*/, "")) || pattern.test(icons?.get(key) ?? "")),
    );
  const leaves = components.filter(({ isGroup, kind, skipped }) => !isGroup && kind === undefined && !skipped);
  // A frame that's named for Terraform contains what it deploys.
  const frames = matching(
    /\bci\b|cicd|(?:build|deploy\w*|release) pipeline/i,
    components.filter(({ isGroup }) => isGroup),
  );
  const tools = new Set([
    ...matching(pipelineTool, leaves),
    ...keysOf(leaves.filter(({ parent }) => frames.has(parent ?? ""))),
  ]);
  const [inputs, controls] = [matching(pipelineInput, leaves), matching(controlService, leaves)];
  const callers = groupBy(connections, ({ target }) => target);
  const callersOf = (key: string) => (callers.get(key) ?? []).map(({ source }) => source);
  // A tool that the system calls, such as Jenkins behind a load balancer, is one of its components.
  const system = keysOf(leaves.filter(({ name }) => /router|server|broker/.test(roleOfName(name) ?? "")));
  for (const key of [...tools, ...inputs, ...controls]) system.delete(key);
  const uncalled = [...tools].filter((key) => !callersOf(key).some((caller) => system.has(caller)));
  const pipeline = reachableFrom(uncalled, (key) => callersOf(key).filter((caller) => inputs.has(caller)));
  const connected = new Set(
    connections.flatMap(({ source, target }) => (pipeline.has(source) ? [] : [source, target])),
  );
  // If little else is drawn, the pipeline is the system.
  const isAside = leaves.length - pipeline.size >= 3;
  return {
    ...graph,
    components: components.map((one) =>
      isAside && (pipeline.has(one.key) || (controls.has(one.key) && !connected.has(one.key)))
        ? { ...one, skipped: "Deploys or manages the system, and serves no requests" }
        : one,
    ),
    connections: connections.map((one) =>
      controls.has(one.source) || controls.has(one.target) ? { ...one, isDisplayOnly: true } : one,
    ),
  };
}
