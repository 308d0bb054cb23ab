import { kindDirectory } from "#library/catalog.ts";
import { prefer } from "#src/analysis/inference/find-missing-calls.ts";
import { addTo, ascending, definedFields, indexById, onlyItem, unique } from "#src/core/util/collections.ts";
import type { GraphReader, ReadInput, SourceFile } from "#src/io/import/graph-reader.ts";
import type {
  ImportedComponent,
  ImportedConnection,
  ImportedGraph,
  ImportWarning,
} from "#src/io/import/imported-graph.ts";
import { indexBy } from "../../import/collections.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { folderOf } from "../../import/paths.ts";
import { catchReadError, ReadError } from "../../import/read-error.ts";
import { buildGraph, checkWorkloadCount, type WorkloadGraph } from "../workloads/build-graph.ts";
import { isUnsetAddress } from "../workloads/find-addresses.ts";
import type { AddressResolver, Backend, Workload } from "../workloads/workload.ts";
import { addGroup, isActive } from "../workloads/workload.ts";
import { collect, countAt, fieldsAt, itemsAt, nodeAt, textAt, textsAt, type YamlNode } from "../workloads/yaml-node.ts";
import { ProjectLoader } from "./load-project.ts";
import { readPorts, readService, serviceKey } from "./read-service.ts";
import { isBaseFile, selectFiles } from "./select-files.ts";

export const readGraph: GraphReader = (input) => catchReadError(() => readProject(input));

interface Service extends Workload {
  /** The key in `services`. */
  readonly id: string;
  readonly node: YamlNode;
}

function readProject(input: ReadInput): ImportedGraph {
  const loader = new ProjectLoader(input.findFile);
  const projects = findProjects(input.files, loader);
  const selected = projects[input.page ?? 0] === undefined ? 0 : (input.page ?? 0);
  const [main = input.files[0], ...others] = projects[selected] ?? [];
  // Only the selected project's warnings apply.
  loader.warnings.length = 0;
  const { files, environment, folder } = selectFiles([main, ...others], loader);
  const root = loader.load(files, environment, folder);
  const definitions = fieldsAt(root, "services").filter(([, node]) => node.tag !== "!reset");
  if (root === undefined || (definitions.length === 0 && nodeAt(root, "x-plimsoll") === undefined)) {
    const [missing] = loader.warnings.filter(({ at }) => at !== undefined);
    const message = missing
      ? "The Compose file has no services of its own, so import it with the files that it includes."
      : "The Compose file has no services.";
    throw new ReadError(message, missing?.at ?? nodeAt(root, "services")?.at ?? firstLineOf(main));
  }
  checkWorkloadCount(definitions.map(([, node]) => node));
  const services = definitions.map(
    ([id, node]): Service => ({ ...readService(id, node, { root, environment, loader }), id, node }),
  );
  skipServices(
    services,
    input.profiles?.length ? input.profiles : environment.get("COMPOSE_PROFILES")?.text.split(/[ ,]+/),
  );
  const groups = groupByNetwork(services);
  addLinks(services);
  const { components, connections } = buildGraph(services, createResolver(services), loader.budget);
  const merged = `These files were merged, and later ones override earlier ones: ${files.map(({ path }) => path).join(", ")}.`;
  return {
    ...addExported({ components: [...groups, ...components], connections }, root),
    missingInputs: [...loader.missing],
    warnings: [
      ...(others.length > 1 ? [{ message: merged }] : []),
      ...loader.warnings,
      ...(environment.size > 0 ? [] : warnUnset(services)),
    ],
    ...definedFields({
      isExport: nodeAt(root, "x-plimsoll") && true,
      title:
        textAt(root, "x-plimsoll", "name") ?? (environment.get("COMPOSE_PROJECT_NAME")?.text || textAt(root, "name")),
      pages: projects.length > 1 ? { names: projects.map(([first]) => first?.path ?? ""), selected } : undefined,
    }),
  };
}

/**
 * Returns the lists of files to merge. That's all the files that no other includes, unless folders define the same
 * service, which makes them separate projects.
 */
function findProjects(files: readonly SourceFile[], loader: ProjectLoader): readonly (readonly SourceFile[])[] {
  if (files.length === 1) return [files];
  const names = new Map(
    files.map((file) => [
      file,
      fieldsAt(loader.load([file], loader.environmentOf(folderOf(file.path))), "services").map(([name]) => name),
    ]),
  );

  const tops = prefer(files, (file) => !loader.referenced.has(file.path));
  const bases = tops.filter(isBaseFile).sort(ascending(({ path }) => path.split("/").length));
  const roots = unique([...bases, ...tops]);
  const definers = indexBy(bases, (file) => names.get(file) ?? []);
  const hasConflict = [...definers.values()].some((group) => new Set(group.map(({ path }) => folderOf(path))).size > 1);
  return hasConflict ? [...indexBy(roots, ({ path }) => [folderOf(path)]).values()] : [roots];
}

function skipServices(services: readonly Service[], activeProfiles?: readonly string[]): void {
  const enabled = new Set(activeProfiles);
  const isEnabled = ({ node }: Service): boolean => {
    const profiles = textsAt(node, "profiles");
    return profiles.length === 0 || profiles.some((profile) => enabled.has(profile));
  };
  // If every service needs a profile, skipping them would leave nothing to import.
  const enablesAll = enabled.has("*") || !services.some(isEnabled);
  const awaited = new Set(
    services
      .flatMap(({ node }) => fieldsAt(node, "depends_on"))
      .filter(([, dependency]) => textAt(dependency, "condition") === "service_completed_successfully")
      .map(([id]) => id),
  );
  for (const service of services) {
    const { id, node } = service;
    if (!enablesAll && !isEnabled(service))
      service.skipped = `Only in the ${textsAt(node, "profiles").slice(0, 3).join(" or ")} profile`;
    else if (awaited.has(id) || textAt(node, "deploy", "mode")?.endsWith("-job")) service.supportRole = "oneTime";
    else if (countAt(collect(node, "deploy.replicas scale")[0]) === 0) service.skipped = "Has 0 replicas";
  }
}

/** A network is a group if it isolates several services from the others. */
function groupByNetwork(services: readonly Service[]): ImportedComponent[] {
  return [...indexBy(services, ({ node }) => [onlyItem(fieldsAt(node, "networks"))?.[0]])].flatMap(
    ([name, members]) => {
      const isolatesSeveral = members.length > 1 && members.length <= 0.75 * services.length;
      if (name === "default" || !isolatesSeveral || services.every(({ node }) => nodeAt(node, "networks", name)))
        return [];
      return addGroup({ key: `networks.${name}`, name, kind: "network" }, members);
    },
  );
}

/** Proxies that find their routes in the labels or variables of the other services. */
const discoveringProxies: readonly (readonly [image: RegExp, routeKey: RegExp, evidence: string])[] = [
  [/traefik(?::|@|$)/, /^traefik\.(?:enable|(?:http|tcp)\.|frontend\.|port)/, "Traefik labels"],
  [/caddy-docker-proxy/, /^caddy(?:_\d+)?\.reverse_proxy/, "Caddy labels"],
  [/nginx-proxy(?::|@|$)/, /^VIRTUAL_HOST$/, "VIRTUAL_HOST"],
];

function addLinks(services: readonly Service[]): void {
  const byId = indexById(services);
  for (const { node, links } of services) {
    const link = (id: string | undefined, { at }: YamlNode, evidence: string): void => {
      const target = byId.get(id ?? "");
      if (target) links.push({ evidenceKind: evidence === "links" ? "address" : "shape", target, evidence, at });
    };
    for (const [id, item] of fieldsAt(node, "depends_on")) link(id, item, "depends_on");
    // Compose adds a dependency for each of these.
    for (const key of ["links", "volumes_from"])
      for (const item of itemsAt(node, key)) link(item.text?.split(":")[0], item, key);
    for (const key of ["network_mode", "ipc", "pid"])
      for (const item of itemsAt(node, key)) link(item.text?.split("service:")[1], item, key);
  }
  for (const [pattern, routeKey, evidence] of discoveringProxies) {
    const proxy = services.find(({ id, skipped, image = id }) => !skipped && pattern.test(image));
    for (const workload of services) {
      const settings = [...(workload.labels ?? []), ...workload.variables];
      const route = settings.find(({ name }) => routeKey.test(name));
      if (route !== undefined && !settings.some(({ name, text }) => name === "traefik.enable" && text === "false"))
        proxy?.links.push({
          target: workload,
          evidence,
          at: route.at,
          ...readTraefikService(workload),
        });
    }
  }
}

/** Containers that name the same Traefik service share its requests. */
function readTraefikService({ labels = [], sizes }: Workload): Omit<Backend, "target"> {
  const configured = labels.filter(({ name }) => name.startsWith("traefik.http.services."));
  const weight = configured.find(({ name, text }) => name.endsWith(".server.weight") && /^\d+$/.test(text))?.text ?? 1;
  return definedFields({
    targetGroup: configured[0]?.name.split(".")[3],
    weight: Number(weight) * (sizes.instances ?? 1),
  });
}

/** Resolves a host as Docker's DNS does. A port on localhost leads to the service that publishes it. */
function createResolver(services: readonly Service[]): AddressResolver {
  const byId = indexBy(services, ({ id }) => [id.toLowerCase(), `tasks.${id.toLowerCase()}`]);
  const byAlias = indexBy(services, ({ node }) =>
    [
      ...collect(node, "container_name hostname"),
      ...fieldsAt(node, "networks").flatMap(([, network]) => collect(network, "aliases ipv4_address")),
    ].map(({ text }) => text?.toLowerCase()),
  );
  const byPort = indexBy(services, ({ node }) => readPorts(node).map(({ published }) => published));
  const linkAliases = new Map(
    services.map(({ node, key }) => [
      key,
      new Map(
        textsAt(node, "links")
          .map((link) => link.toLowerCase().split(":"))
          .map(([id = "", alias = id]) => [alias, id]),
      ),
    ]),
  );
  return ({ host, port }, caller) => {
    const id = linkAliases.get(caller.key)?.get(host) ?? host;
    const matches = (host === "localhost" ? byPort.get(port ?? 80) : (byId.get(id) ?? byAlias.get(host))) ?? [];
    // Services that share a host name are usually a copy-and-paste error, or alternatives in different profiles.
    const running = prefer(matches, isActive);
    return running.length === 1 ? running : [];
  };
}

function warnUnset(workloads: readonly Workload[]): ImportWarning[] {
  const variable = workloads.flatMap(({ variables, skipped }) => (skipped ? [] : variables)).find(isUnsetAddress);
  if (variable === undefined) return [];
  const { name, at } = variable;
  return [{ message: `${name} has no value, so some connections might be missing. Import the .env file too.`, at }];
}

/** Adds the components and connections that `writeCompose` lists under `x-plimsoll`. */
function addExported({ components, connections }: WorkloadGraph, root: YamlNode): WorkloadGraph {
  const others = fieldsAt(root, "x-plimsoll", "components").map(([id, node]): ImportedComponent => {
    const [kind, name = id, parent, product] = ["kind", "name", "parent", "product"].map((key) => textAt(node, key));
    return {
      key: serviceKey(id),
      name,
      at: node.at,
      isGroup: kindDirectory.isContainer(kind ?? ""),
      ...definedFields({
        kind,
        parent: parent && serviceKey(parent),
        hints: product === undefined ? undefined : [product],
      }),
    };
  });
  const counts = new Map<string, number>();
  const listed = itemsAt(root, "x-plimsoll", "connections").map((node): ImportedConnection => {
    const [source = "", target = ""] = ["from", "to"].map((key) => serviceKey(textAt(node, key) ?? ""));
    const pair = `${source}>${target}`;
    const count = addTo(counts, pair, 1);
    return {
      key: count === 1 ? pair : `${pair}#${count}`,
      source,
      target,
      at: node.at,
      isDisplayOnly: textAt(node, "displayOnly") === "true",
      ...definedFields({ label: textAt(node, "label") }),
    };
  });
  const unlisted = connections.filter(
    ({ source, target }) => !counts.has(`${source}>${target}`) && !counts.has(`${target}>${source}`),
  );
  return { components: [...components, ...others], connections: [...unlisted, ...listed] };
}
