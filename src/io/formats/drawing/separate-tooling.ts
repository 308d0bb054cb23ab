import { groupBy } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import type { ImportedComponent, ImportedGraph } from "../../import/imported-graph.ts";
import { roleOfName } from "./type-clues.ts";

const pipelineTool =
  /\b(?:ci ?[/-]? ?cd|github actions?|gitlab (?:ci|runner)|jenkins|circle ?ci|travis ci|argo ?cd|flux ?cd|spinnaker|code ?(?:build|deploy|pipeline|commit)|cloud (?:build|deploy)|azure (?:devops|pipelines)|(?:build|deploy(?:ment)?|release|ci) pipeline|terraform|cloud ?formation|cdk|pulumi|ansible|sonarqube)\b/i;
/** Code, packaging, and process managers. The whole name must match, because "Docker API" serves requests. */
const buildTool =
  /^(?:(?:shared|common) (?:packages?|lib(?:s|rary|raries)?|code|modules?|types|utils)|docker[ -]?(?:compose(?:\.ya?ml)?|file)|helm(?: charts?)?|kubectl|systemd|supervisord|(?:mono|turbo)repo|webpack|maven|gradle|eslint|(?:unit|e2e|integration) tests)\s*$/i;
const pipelineInput =
  /\b(?:git(?:hub|lab)?|bitbucket|repo(?:sitory)?|source code|vs ?code|dev(?:eloper|ops)?s?|engineers?)\b/i;
const controlService =
  /^(?:aws |amazon |azure |google )?(?:iam(?! (?:service|api|server|db|database))|ecr|acr|acm|(?:elastic )?(?:container|artifact|docker|image) registry|docker ?hub|certificates? manager|cloud ?trail|guard ?duty|security hub|systems manager|cost explorer|health ?checks?(?! \w)|managed identity|auto ?scaling$)\b|^(?:aws|azure) (?:backup|budgets|config|policy)\b|^(?:rds|db|database|ebs) (?:snapshot|backup)s?$/i;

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
    ...matching(buildTool, leaves),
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
  // An arrow to a library is an import, and not a call.
  const senders = new Set(connections.map(({ source }) => source));
  for (const key of matching(buildTool, leaves)) if (!senders.has(key)) pipeline.add(key);
  const connected = new Set(
    connections.flatMap(({ source, target }) => (pipeline.has(source) ? [] : [source, target])),
  );
  // If little else is drawn, the pipeline is the system.
  const isAside = leaves.length - pipeline.size >= 3;
  return {
    ...graph,
    components: components.map((one) =>
      isAside && (pipeline.has(one.key) || (controls.has(one.key) && !connected.has(one.key)))
        ? { ...one, skipped: "Builds, deploys, or manages the system, and serves no requests" }
        : one,
    ),
    connections: connections.map((one) =>
      controls.has(one.source) || controls.has(one.target) ? { ...one, isDisplayOnly: true } : one,
    ),
  };
}
