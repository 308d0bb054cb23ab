import { definedFields } from "#src/core/util/collections.ts";
import type { ImportedSizes } from "#src/io/import/imported-graph.ts";
import { baseName } from "../../import/paths.ts";
import { parseBytes, parseCores, parseDurationMs } from "../workloads/quantities.ts";
import type { SourceText, Variable, Workload } from "../workloads/workload.ts";
import { countAt, fieldsAt, itemsAt, nodeAt, textAt, textsAt, type YamlNode } from "../workloads/yaml-node.ts";
import type { Environment } from "./interpolate.ts";
import { type ProjectLoader, unsetTag } from "./load-project.ts";

export interface Project {
  readonly root: YamlNode;
  readonly environment: Environment;
  readonly loader: ProjectLoader;
}

interface Port {
  readonly target: number;
  readonly published: number | undefined;
}

export const serviceKey = (name: string): string => `services.${name}`;

export function readPorts(service: YamlNode): Port[] {
  return itemsAt(service, "ports").map((port) => {
    const [target, published] = port.text?.split(":").reverse() ?? [textAt(port, "target"), textAt(port, "published")];
    // A range starts with its first port, and a protocol follows the number.
    return {
      target: Number.parseInt(target ?? "", 10) || 0,
      published: Number.parseInt(published ?? "", 10) || undefined,
    };
  });
}

/** Reads the settings of one service. Its links to the other services are added later. */
export function readService(name: string, service: YamlNode, project: Project): Workload {
  const ports = readPorts(service);
  const numbers = ports.map(({ published, target }) => published ?? target);
  const mainPort = [443, 80].find((port) => numbers.includes(port)) ?? numbers[0];
  // "docker compose config" prints an absolute path, whose last folder can be the whole project.
  const context = textAt(service, "build", "context")?.replace(/^\/.*/, ".");
  const kind = textAt(service, "labels", "plimsoll.kind");
  const exportedName = textAt(service, "labels", "plimsoll.name");
  const isLocalBuild = service.fields?.has("build") === true && !context?.includes(":");
  return {
    key: serviceKey(name),
    name: exportedName ?? name,
    at: service.at,
    command: ["entrypoint", "command"]
      .flatMap((key) => itemsAt(service, key))
      .map(({ text = "", at }) => ({ text, at })),
    variables: readVariables(service, project),
    configs: readConfigs(service, project),
    ports: [
      ...ports.map(({ target }) => target),
      ...textsAt(service, "expose").map((port) => Number.parseInt(port, 10)),
    ],
    links: [],
    sizes: readSizes(service),
    ...definedFields({
      kind,
      isExported: kind === undefined ? undefined : true,
      product: textAt(service, "labels", "plimsoll.product"),
      image: textAt(service, "image"),
      buildName: isLocalBuild ? baseName(context ?? "").replace(/^\.+$/, "") : undefined,
      caption: isLocalBuild && !service.fields?.has("image") ? `build ${context ?? "."}`.slice(0, 60) : undefined,
      exposure:
        mainPort === undefined
          ? undefined
          : `${exportedName ?? name} publishes ${mainPort ? `port ${mainPort}` : "a port"}`,
    }),
  };
}

/** Values in `environment` override those in `env_file`. Build arguments count, because frontends get their URLs that way. */
function readVariables(service: YamlNode, { environment, loader }: Project): Variable[] {
  const variables = new Map<string, Variable>();
  for (const file of itemsAt(service, "env_file")) {
    const path = file.text ?? textAt(file, "path") ?? "";
    const values = loader.readEnvFile(path, file.at, environment, textAt(file, "required") !== "false");
    loader.budget.spend(values?.size ?? 0, 0, file.at);
    for (const [name, variable] of values ?? []) variables.set(name, variable);
  }
  for (const [name, { text, at, tag }] of [
    ...fieldsAt(service, "build", "args"),
    ...fieldsAt(service, "environment"),
  ]) {
    // A name without a value passes on the variable of that name.
    const value = text ?? environment.get(name)?.text;
    if (/^[\w.-]{1,200}$/.test(name))
      variables.set(name, { name, text: value ?? "", at, isUnset: value === undefined || tag === unsetTag });
  }
  return [...variables.values()];
}

const configPaths = /(?:\.(?:conf|cfg|config|ya?ml|toml|properties|ini|vcl|template|alloy)|Caddyfile)$/;
/** The files that a mounted folder or a proxy's build context usually has. A folder's files can't be listed. */
const usualConfigs = ["nginx.conf", "default.conf", "default.conf.template", "haproxy.cfg", "Caddyfile", "envoy.yaml"];

const proxyConfigTargets =
  /\/etc\/(?:nginx|haproxy|caddy|envoy)(?:\/(?:conf\.d|templates|sites-enabled))?(?:\/[\w.-]*(?:\.conf|\.cfg|\.ya?ml|\.template|Caddyfile))?\/?$/;

function readConfigs(service: YamlNode, { root, loader }: Project): SourceText[] {
  const readPath = (path: string | undefined, { at }: YamlNode): SourceText[] => {
    if (path === undefined) return [];
    const paths = configPaths.test(path) ? [path] : usualConfigs.map((name) => `${path}/${name}`);
    return paths
      .flatMap((candidate) => loader.find(candidate, at) ?? [])
      .map((file) => ({ text: file.text, at: { file: file.path, line: 1 } }));
  };
  const mounted = itemsAt(service, "volumes").flatMap((volume) => {
    const source = volume.text?.split(":")[0] ?? textAt(volume, "source") ?? "";
    // A mount of the whole project is source code, and any other name without a slash is a volume.
    const isPath = /^\.\.?\/./.test(source) || (textAt(volume, "type") === "bind" && source !== ".");
    const configs = readPath(isPath ? source : undefined, volume);
    const target = volume.text?.split(":")[1] ?? textAt(volume, "target") ?? "";
    if (isPath && configs.length === 0 && proxyConfigTargets.test(target))
      loader.warnMissing(source, volume.at, "routes");
    return configs;
  });
  const declared = itemsAt(service, "configs").flatMap((reference) => {
    const config = nodeAt(root, "configs", reference.text ?? textAt(reference, "source") ?? "");
    const { text, at } = nodeAt(config, "content") ?? {};
    if (text !== undefined && at !== undefined)
      return [{ text, at: { file: at.file, line: Math.min(at.line + 1, at.endLine ?? at.line) } }];
    return config === undefined ? [] : readPath(textAt(config, "file"), config);
  });
  const context = nodeAt(service, "build", "context");
  const built = context === undefined || /^[./]*$/.test(context.text ?? "") ? [] : readPath(context.text, context);
  return [...mounted, ...declared, ...built];
}

function readSizes(service: YamlNode): ImportedSizes {
  const limits = nodeAt(service, "deploy", "resources", "limits");
  const check = nodeAt(service, "healthcheck");
  const isChecked =
    check?.fields !== undefined && textAt(check, "disable") !== "true" && textsAt(check, "test")[0] !== "NONE";
  return definedFields({
    // Compose starts one container unless the file says otherwise.
    instances: (countAt(service, "deploy", "replicas") ?? countAt(service, "scale")) || 1,
    cpuLimit: parseCores(textAt(limits, "cpus") ?? textAt(service, "cpus")),
    cpuRequest: parseCores(textAt(service, "deploy", "resources", "reservations", "cpus")),
    memoryBytes: parseBytes(textAt(limits, "memory") ?? textAt(service, "mem_limit"), 1024),
    // The defaults are Docker's.
    healthCheck: isChecked
      ? {
          intervalMs: parseDurationMs(textAt(check, "interval")) ?? 30_000,
          timeoutMs: parseDurationMs(textAt(check, "timeout")) ?? 30_000,
          failureThreshold: countAt(check, "retries") || 3,
        }
      : undefined,
  });
}
