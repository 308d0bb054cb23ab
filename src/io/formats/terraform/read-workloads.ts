import { definedFields, lookUpAll } from "#src/core/util/collections.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { indexBy } from "#src/io/import/collections.ts";
import { type Access, isPublic } from "#src/io/import/evidence.ts";
import { buildGraph, type WorkloadGraph } from "../workloads/build-graph.ts";
import { findProvider } from "../workloads/find-externals.ts";
import { ReadBudget } from "../workloads/read-budget.ts";
import { type AddressResolver, emptySettings, type Workload } from "../workloads/workload.ts";
import { callPath } from "./find-references.ts";
import { flatten } from "./read-resources.ts";
import { type Component, ofType, type Resource, sets, textOf, valuesAt, valuesOf } from "./resource.ts";

export const containerType = /_(?:ecs_service|cloud_run_\w+|container_(?:app|group)|apprunner_service|web_app)$/;
const sidecarImage = /nginx|envoy|proxy|datadog|newrelic|fluent|xray|collector|exporter|cloudwatch|redis|busybox/;
const hostPath = /^name$|client_alias\.dns_name$|discovery_name$/;

/** Some types depend on how the resource is used. */
export function kindOf(component: Component): string {
  const { kind, incoming } = component;
  const roles = incoming.map(({ role }) => role);
  if (/^(?:queue|pub-sub)$/.test(kind) && roles.includes("dead letters")) return "dead-letter-queue";
  if (kind === "relational-database" && roles.includes("replication")) return "read-replica";
  if (textOf(component, "protocol_type") === "WEBSOCKET") return "websocket-gateway";
  return sets([component], /^schedule_expression$/) ? "task-scheduler" : kind;
}

/** Finds the types, limits, and calls that the same components would have in a Compose file. */
export function readWorkloads(
  components: readonly Component[],
  resources: readonly Resource[],
  accessOf: (component: Component) => Access,
): WorkloadGraph {
  const workloads = new Map<Component, Workload>();
  for (const component of components) {
    const { address: key, label: name, type, attributes, unresolved = [], at = { file: "", line: 1 } } = component;
    const base = { ...emptySettings(), key, name, at, access: accessOf(component) };
    const kind = kindOf(component);
    const product = textOf(component, "engine") || (/redis|_replication_group/.test(type) ? "Redis" : "");
    // References already give a function's other calls.
    const variables = [...attributes, ...unresolved].flatMap(({ path }) => {
      const name = /(?:environment.variables|^app_settings)\.(\w+)$/.exec(path)?.[1] ?? "";
      return findProvider(name) ? { name, text: "", at, isUnset: true } : [];
    });
    const declared = { ...base, variables, product, kind: kind === "auto-scaling-group" ? "service" : kind };
    workloads.set(component, containerType.test(type) ? readContainers(component, base) : declared);
  }
  for (const { source, target: callee, evidence } of components.flatMap(({ outgoing }) => outgoing)) {
    const target = workloads.get(callee);
    const evidenceKind = /references|variables/.test(evidence) ? "declared" : "shape";
    if (target) workloads.get(source)?.links.push({ evidenceKind, target, evidence, at: target.at });
  }
  const byHost = indexBy(ofType(components, containerType), (service) =>
    [service, ...ofType(service.neighbors, /discovery_service$/)].flatMap(({ attributes }) =>
      valuesAt(attributes, hostPath),
    ),
  );
  const domains = valuesOf(ofType(resources, /_namespace$/), "name");
  const resolve: AddressResolver = ({ host }) => {
    const [name = "", domain = ""] = host.split(/\.(.*)/);
    const isPrivate =
      domains.includes(domain) || /\b(?:local|internal|azurecontainerapps|azurewebsites)\b/.test(domain);
    return lookUpAll(workloads, (byHost.get(host) ?? byHost.get(isPrivate ? name : "") ?? []).slice(0, 1));
  };
  return buildGraph([...workloads.values()], resolve, new ReadBudget());
}

/** The first container that isn't a sidecar gives the image and the command. */
function readContainers({ resources }: Component, base: Workload): Workload {
  const { at } = base;
  const attributes = resources
    .flatMap(({ type, attributes }) => (containerType.test(type) || type.endsWith("_definition") ? attributes : []))
    .filter(({ isSensitive, path }) => !isSensitive && !/init_container|health_?check|probe/i.test(path))
    .flatMap((each) =>
      each.path === "container_definitions" ? flatten({ container: parseJsonOrNull(each.value) }) : each,
    );
  const byPrefix = (pattern: RegExp) =>
    [...Map.groupBy(attributes, ({ key }) => pattern.exec(key)?.[0])].flatMap(([prefix, list]) =>
      prefix ? [list] : [],
    );
  const hasUnknowns = resources.some(({ unresolved }) => unresolved?.some(({ path }) => callPath.test(path)));
  const variables = byPrefix(/^.*\b(?:env|\w*environment(?:_variables)?|secrets|app_settings)\.[^.]+/).map((list) => {
    const [[name], [{ path = "", value = "" } = {}]] = [valuesAt(list, /\.name$/), list];
    const [text = ""] = name === undefined ? [value] : valuesAt(list, /\.value$/);
    const isUnset = text === "" && (list.length > 1 || (hasUnknowns && findProvider(name ?? "") !== undefined));
    return { name: name ?? path.replace(/^.*\./, ""), text, at: { ...at }, isUnset };
  });
  const containers = byPrefix(/^.*\bcontainer(?:s|_definitions)?\.[^.]+|^(?:site|source)_config/).map((list) => {
    const words = [/\.entry_?point$/i, /(?<!Check)\.(?:commands?|start_command|app_command_line)$/, /\.args$/];
    const [image] = valuesAt(list, /\.(?:image|image_identifier|docker_image(?:_name)?)$/);
    const command = words.flatMap((path) => valuesAt(list, path)).map((text) => ({ text, at }));
    return { ...base, command, ...definedFields({ image }) };
  });
  const main = containers.find(({ image = "" }) => !sidecarImage.test(image));
  const ports = valuesAt(attributes, /(?:container_?|target_)port$/i).map(Number);
  return { ...(main ?? containers[0] ?? base), variables, ports: isPublic(base) ? [443] : ports };
}
