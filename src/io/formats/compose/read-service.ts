import { definedFields, keyBy, minBy, sumBy, unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { UnreadLimit } from "#src/io/import/imported-graph.ts";
import { publicAccess } from "../../import/evidence.ts";
import { firstLineOf } from "../../import/graph-reader.ts";
import { baseName } from "../../import/paths.ts";
import { configFile } from "../../import/size-limits.ts";
import { isInfrastructureImage } from "../workloads/classify-workload.ts";
import { parseBytes, parseCores, parseDurationMs, parseWhole } from "../workloads/quantities.ts";
import type { SourceText, Variable, Workload } from "../workloads/workload.ts";
import { emptySettings } from "../workloads/workload.ts";
import {
  collect,
  countAt,
  fieldsAt,
  itemsAt,
  nodeAt,
  textAt,
  textsAt,
  toInlineFile,
  type YamlNode,
} from "../workloads/yaml-node.ts";
import type { Environment } from "./interpolate.ts";
import { type ProjectLoader, unsetTag } from "./load-project.ts";
import { type BuildStage, parseDockerfile } from "./parse-dockerfile.ts";

interface Project {
  readonly root: YamlNode;
  readonly environment: Environment;
  readonly loader: ProjectLoader;
}

interface Port {
  readonly target: number;
  readonly published: number | undefined;
}

export const serviceKey = (name: string): string => `services.${name}`;

/** A longer range carries media streams, and has no service's address. */
const maxPortsPerRange = 10;

/** Expands a port or a range, such as "8000-8002/tcp". An unknown port is 0. */
function expandPorts(text = ""): number[] {
  const [first = 0, last = first] = text.split("-").map((port) => Number.parseInt(port, 10) || 0);
  return Array.from({ length: clamp(last - first + 1, 1, maxPortsPerRange) }, (_, index) => first + index);
}

export function readPorts(service: YamlNode): Port[] {
  return itemsAt(service, "ports").flatMap((port) => {
    const [target, published] = port.text?.split(":").reverse() ?? [textAt(port, "target"), textAt(port, "published")];
    const outside = expandPorts(published);
    return expandPorts(target).map((port, index) => ({ target: port, published: outside[index] || undefined }));
  });
}

/** Reads the settings of one service. Its links to the other services are added later. */
export function readService(id: string, service: YamlNode, project: Project): Workload {
  const ports = readPorts(service);
  const numbers = ports.map(({ published, target }) => published ?? target);
  const mainPort = [443, 80].find((port) => numbers.includes(port)) ?? numbers[0];
  // "docker compose config" prints an absolute path, whose last folder can be the whole project.
  const context = textAt(service, "build", "context")?.replace(/^\/.*/, ".");
  const [kind, name = id, parent, product] = ["kind", "name", "parent", "product"].map((key) =>
    textAt(service, "labels", `plimsoll.${key}`),
  );
  const build = nodeAt(service, "build");
  const isLocalBuild = build && !context?.includes(":");
  const stage = build && !kind ? readStage(build, project) : undefined;
  // A Dockerfile's values cite the build.
  const { at } = build ?? service;
  const commandOf = (key: string, text: string | undefined) =>
    nodeAt(service, key) || !text ? itemsAt(service, key) : [{ text, at }];
  const defaults = [...(stage?.env ?? "").matchAll(/(?:\n(\w+) |\s(\w+)=)(?:"(.*?)"|(\S*))/g)].map(
    ([, spaced = "", name = spaced, quoted = "", text = quoted]) => ({ name, text, at: { ...at } }),
  );
  return {
    ...emptySettings(),
    key: serviceKey(id),
    name,
    at: service.at,
    command: [
      ...commandOf("entrypoint", stage?.entrypoint),
      ...commandOf("command", nodeAt(service, "entrypoint") ? undefined : stage?.cmd),
    ].map(({ text = "", at }) => ({ text, at })),
    // Build arguments count, because frontends get their URLs that way.
    variables: readVariables(service, "env_file", "build.args environment", project, defaults),
    labels: readVariables(service, "label_file", "labels deploy.labels", project),
    configs: readConfigs(service, project, stage?.copy),
    ports: [...ports.map(({ target }) => target), ...textsAt(service, "expose").flatMap(expandPorts)],
    ...readSizes(service),
    ...definedFields({
      kind,
      parent: parent && serviceKey(parent),
      isExported: kind !== undefined,
      product,
      image: stage && isInfrastructureImage(stage.image) ? stage.image : textAt(service, "image"),
      buildName: isLocalBuild ? baseName(context ?? "").replace(/^\.+$/, "") : undefined,
      access:
        mainPort === undefined
          ? undefined
          : publicAccess(`${name} publishes ${mainPort ? `port ${mainPort}` : "a port"}`, true),
    }),
  };
}

function readStage(build: YamlNode, { loader }: Project): BuildStage | undefined {
  const { text: context = ".", at } = nodeAt(build, "context") ?? build;
  const file = loader.find(`${context}/${textAt(build, "dockerfile") ?? "Dockerfile"}`, at);
  if (!file && !nodeAt(build, "dockerfile_inline")) loader.addMissing("Dockerfile");
  const text = (textAt(build, "dockerfile_inline") ?? file?.text ?? "").slice(0, 50_000);
  loader.budget.spend(0, 5 * text.length, at);
  return parseDockerfile(text, textAt(build, "target"));
}

/** The values in the mappings override those in the files. */
function readVariables(
  service: YamlNode,
  filesKey: string,
  mappings: string,
  { environment, loader }: Project,
  defaults: readonly Variable[] = [],
): Variable[] {
  const variables = keyBy(defaults, (variable) => variable.name);
  for (const file of itemsAt(service, filesKey)) {
    const path = file.text ?? textAt(file, "path") ?? "";
    const outer = textAt(file, "format") === "raw" ? "raw" : [environment, variables];
    const values = loader.readEnvFile(path, file.at, outer, textAt(file, "required") !== "false");
    for (const [name, variable] of values ?? []) variables.set(name, variable);
  }
  for (const [name, { text, at, tag }] of collect(service, mappings).flatMap((node) => fieldsAt(node)))
    if (/^[\w.-]{1,200}$/.test(name) && tag !== "!reset")
      variables.set(name, { name, text: text ?? "", at, isUnset: text === undefined || tag === unsetTag });
  return [...variables.values()];
}

/** The files that a mounted folder or a proxy's build context usually has. A folder's files can't be listed. */
const usualConfigs = ["nginx.conf", "default.conf", "default.conf.template", "haproxy.cfg", "Caddyfile", "envoy.yaml"];

const proxyConfigTargets =
  /\/etc\/(?:nginx|haproxy|caddy|envoy)(?:\/(?:conf\.d|templates|sites-enabled)(?:\/\w+)?)?(?:\/[\w.-]*(?:\.conf|\.cfg|\.ya?ml|\.template|Caddyfile))?\/?$/;

function readConfigs(service: YamlNode, { root, loader }: Project, copies = ""): SourceText[] {
  const readPath = (path: string | undefined, { at }: YamlNode, target = ""): SourceText[] => {
    if (path === undefined) return [];
    if (configFile.test(path) && !loader.find(path, at)) loader.addMissing(path);
    const paths = configFile.test(path) ? [path] : usualConfigs.map((name) => `${path}/${name}`);
    return unique(proxyConfigTargets.test(target) ? [path, ...paths] : paths)
      .flatMap((candidate) => loader.find(candidate, at) ?? [])
      .map((file) => ({ text: file.text, at: firstLineOf(file) }));
  };
  const mounted = itemsAt(service, "volumes").flatMap((volume) => {
    const [source = "", target = ""] = volume.text?.split(":") ?? [textAt(volume, "source"), textAt(volume, "target")];
    // A mount of the whole project is source code, and any other name without a slash is a volume.
    const isPath = /^\.\.?\/./.test(source) || (textAt(volume, "type") === "bind" && source !== ".");

    const configs = readPath(isPath ? source : undefined, volume, target);
    if (isPath && configs.length === 0 && proxyConfigTargets.test(target))
      loader.warnMissing(source, volume.at, "routes");
    return configs;
  });
  const declared = itemsAt(service, "configs").flatMap((reference) => {
    const config = nodeAt(root, "configs", reference.text ?? textAt(reference, "source") ?? "");
    const content = nodeAt(config, "content");
    if (content) return toInlineFile(content);
    return config === undefined ? [] : readPath(textAt(config, "file"), config);
  });
  const context = nodeAt(service, "build", "context");
  const built = context === undefined || /^[./]*$/.test(context.text ?? "") ? [] : readPath(context.text, context);
  const copied = copies.split("\n", 50).flatMap((line) => {
    const [source, target = ""] = line.split(" ").slice(-2);
    return context && proxyConfigTargets.test(target) ? readPath(`${context.text}/${source}`, context, target) : [];
  });
  return [...mounted, ...declared, ...(copied.length > 0 ? copied : built)];
}

/** Limits that have no setting. */
const otherLimits = `blkio_config cpu_percent cpu_rt_period cpu_rt_runtime cpu_shares gpus mem_swappiness memswap_limit
  pids_limit shm_size storage_opt sysctls ulimits deploy.placement.max_replicas_per_node deploy.resources.limits.pids
  deploy.resources.reservations.devices deploy.resources.reservations.generic_resources`.split(/\s+/);

/** Counts the CPUs in a list such as "0-3,8". */
function countCpus(list: string): number | undefined {
  const ranges = list.split(",").map((range) => range.split("-").map((cpu) => Number.parseInt(cpu, 10)));
  return parseCores(String(sumBy(ranges, ([first = 0, last = first]) => last - first + 1)));
}

function readSizes(service: YamlNode): Pick<Workload, "sizes" | "unread"> {
  const unread: UnreadLimit[] = [];
  const read = (attribute: string, parse?: (text: string) => number | undefined): number | undefined => {
    const node = nodeAt(service, ...attribute.split("."));
    // 0 and -1 mean no limit.
    if (node === undefined || node.tag === "!reset" || (/^(?:0|-1)$/.test(node.text ?? "") && parse !== countCpus))
      return undefined;
    const value = parse?.(node.text ?? "");
    const reason = node.tag === unsetTag ? "Its variable has no value" : "The value isn't valid";
    if (value === undefined) unread.push({ attribute, at: node.at, ...(parse && { reason }) });
    return value;
  };
  const toBytes = (text: string): number | undefined => parseBytes(text, 1024);

  const quota = read("cpu_quota", parseWhole);
  const cpuLimits = [
    read("deploy.resources.limits.cpus", parseCores) ?? read("cpus", parseCores),
    quota && quota / (read("cpu_period", parseWhole) || 100_000),
    read("cpuset", countCpus),
    read("cpu_count", parseWhole),
  ].flatMap((cpus) => cpus || []);
  const memoryLimit = read("deploy.resources.limits.memory", toBytes) ?? read("mem_limit", toBytes);
  const [reserved] = ["deploy.resources.reservations.memory", "mem_reservation"].flatMap(
    (attribute) => read(attribute, memoryLimit === undefined ? toBytes : undefined) ?? [],
  );
  for (const attribute of otherLimits) read(attribute);
  const mode = nodeAt(service, "deploy", "mode");
  const isGlobal = mode?.text === "global";
  if (isGlobal)
    unread.push({ attribute: "deploy.mode", reason: "One instance per node, so the count is unknown", at: mode.at });
  const check = nodeAt(service, "healthcheck");
  const isChecked =
    check?.fields !== undefined && textAt(check, "disable") !== "true" && textsAt(check, "test")[0] !== "NONE";
  const sizes = definedFields({
    // Compose starts one container unless the file says otherwise.
    instances: isGlobal ? undefined : (read("deploy.replicas", parseWhole) ?? read("scale", parseWhole)) || 1,
    cpuLimit: minBy(cpuLimits, (cpus) => cpus),
    cpuRequest: read("deploy.resources.reservations.cpus", parseCores),
    memoryBytes: memoryLimit ?? reserved,
    // The defaults are Docker's.
    healthCheck: isChecked
      ? {
          intervalMs: parseDurationMs(textAt(check, "interval")) ?? 30_000,

          failureThreshold: countAt(check, "retries") || 3,
        }
      : undefined,
  });
  return { sizes, unread };
}
