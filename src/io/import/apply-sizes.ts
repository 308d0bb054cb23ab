import { catalog, kindDirectory } from "#library/catalog.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import type { DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { presetForName, presetForNode } from "#src/core/inference/names/preset-for-name.ts";
import { roleOf } from "#src/core/inference/sketch.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Draft } from "../text-syntax/design-draft.ts";
import { replicationFactorKey, withAmounts } from "../text-syntax/plan-settings.ts";
import type { ImportedComponent, ImportedSizes, UnreadLimit } from "./imported-graph.ts";

const noRange = { from: 0, to: 0 };

export interface SizedNode {
  readonly node: DesignNode;
  /** The sizes and settings that the type doesn't have or can't accept as stated. */
  readonly unread: readonly UnreadLimit[];
}

/** Converts a component's sizes to settings. */
export function applySizes(node: DesignNode, { sizes = {}, settings = {}, hints = [] }: ImportedComponent): SizedNode {
  const unread: UnreadLimit[] = [];
  let sized = withCounts(node, sizes, unread);
  const apply = (attribute: string, values: OptionalSettings): void => {
    const next = withValidSettings(sized, values);
    if (next === sized && Object.values(values).some((value) => value !== undefined))
      unread.push(explainRejection(attribute, sized, values));
    sized = next;
  };
  const { hosting, instanceClass, cpuLimit, cpuRequest, memoryBytes, autoscaling, workers } = sizes;
  apply("hosting", { hosting });
  // The node's product is the managed service, and the last hint names the engine that it runs.
  if (hosting !== undefined && hints.length > 1)
    sized = withValidSettings(sized, { productId: presetForName(hints.at(-1) ?? "", node.kind)?.["productId"] });
  // On any other type, the timeout belongs to the calls.
  sized = withValidSettings(sized, { longestAnswerMs: sizes.timeoutMs });

  const machine = findMachine(instanceClass ?? "")?.id;
  const cpusPerInstance = machine === undefined ? customCpus(node, sizes) : undefined;
  apply("machine", { machine });
  apply("vCPUs", { cpusPerInstance });
  apply("CPU limit", { cpuLimit });
  if ((machine ?? cpusPerInstance) === undefined && instanceClass !== undefined)
    unread.push({ attribute: "machine", reason: "Unknown instance type, so the default size applies" });
  if ((machine ?? cpusPerInstance ?? cpuLimit ?? autoscaling) === undefined && cpuRequest !== undefined)
    unread.push({ attribute: "CPU request", reason: "A request isn't a limit, so the default vCPUs apply" });
  if (cpuLimit === undefined && cpusPerInstance !== undefined && (sizes.singleCoreProcesses ?? 0) > cpusPerInstance)
    unread.push({ attribute: "vCPUs", reason: `Not stated, so the processes share ${cpusPerInstance}` });
  apply("memory", fieldOf(node, "ramBytes") ? { ramBytes: memoryBytes } : { memoryBytes });
  sized = withValidSettings(sized, { memoryBytesPerInstance: memoryBytes });
  apply("storage", { diskBytes: sizes.storageBytes });
  apply("zones", { zones: sizes.zones });

  const clamped = (key: string, value: number | undefined): number | undefined => {
    const { minimum, maximum, title = key } = fieldOf(node, key) ?? {};
    const nearest = value === undefined ? undefined : clamp(value, minimum ?? value, maximum ?? value);
    if (nearest !== value) unread.push({ attribute: title.toLowerCase(), reason: `Out of range, so it's ${nearest}` });
    return nearest;
  };
  apply("autoscaling", {
    minInstances: clamped("minInstances", autoscaling?.min),
    maxInstances: clamped("maxInstances", autoscaling?.max),
    targetUtilization: clamped("targetUtilization", autoscaling?.targetUtilization),
  });
  // Without a machine, the capacity wouldn't follow from the workers.
  if (fieldOf(node, "machine")) apply("workers", { concurrency: workers });
  else if (workers !== undefined) unread.push({ attribute: "workers" });

  // Some values are valid only together, such as a quorum and a replication factor.
  const configured = withValidSettings(sized, settings);
  if (configured !== sized) sized = configured;
  else for (const [key, value] of Object.entries(settings)) apply(key, { [key]: value });
  // A product decides whether its workers block. Otherwise, a request occupies its worker until it's complete.
  const known = { ...presetForNode(sized), ...sized.settings };
  if (workers !== undefined && roleOf(node.kind) === "server" && known["productId"] === undefined)
    sized = withValidSettings(sized, { holdsWorkerWhileWaiting: known["holdsWorkerWhileWaiting"] ?? true });
  return { node: sized, unread };
}

function fieldOf({ kind }: DesignNode, key: string): SettingField | undefined {
  return catalog.get(kind)?.form.find(({ name }) => name === key);
}

/** Omits the error's message, which can quote the value. */
function explainRejection(attribute: string, node: DesignNode, values: OptionalSettings): UnreadLimit {
  const defined = definedFields(values);
  if (Object.keys(defined).some((key) => fieldOf(node, key) === undefined)) return { attribute };
  const [error] = kindDirectory.checkSettings(node.kind, { ...node.settings, ...defined });
  return { attribute, ...(error && { reason: `Expected ${error.expected}` }) };
}

/**
 * Applies the sizes that the model keeps with a component's callers: its timeout on each call to it, and its health
 * check on each router in front of it.
 */
export function applyCallerSizes({ nodes, edges }: Draft, sizesById: ReadonlyMap<string, ImportedSizes>): void {
  const setHealthCheck = (id: string, check: ImportedSizes["healthCheck"]): void => {
    const router = nodes.get(id);
    const values = { healthCheckIntervalMs: check?.intervalMs, failedChecks: check?.failureThreshold };
    if (router !== undefined) nodes.set(id, withValidSettings(router, values));
  };
  for (const [id, { healthCheck }] of sizesById) setHealthCheck(id, healthCheck);
  for (const edge of edges.values()) {
    const { healthCheck, timeoutMs = 0 } = sizesById.get(edge.target) ?? {};
    if (edge.drawnOnly === true) continue;
    setHealthCheck(edge.source, healthCheck);
    const hasOwnTimeout = nodes.get(edge.target)?.settings?.["longestAnswerMs"] !== undefined;
    if (timeoutMs > 0 && Number.isFinite(timeoutMs) && !hasOwnTimeout)
      edges.set(edge.id, { ...edge, settings: { timeoutMs, ...edge.settings } });
  }
}

type OptionalSettings = Readonly<Record<string, JsonValue | undefined>>;

/** Adds the defined values together, or none of them if the result would be invalid. */
function withValidSettings(node: DesignNode, values: OptionalSettings): DesignNode {
  const defined = Object.entries(values).filter((entry): entry is [string, JsonValue] => entry[1] !== undefined);
  if (defined.length === 0 || defined.some(([key]) => key === "__proto__")) return node;
  const settings: Settings = { ...node.settings, ...Object.fromEntries(defined) };
  return kindDirectory.checkSettings(node.kind, settings).length === 0 ? { ...node, settings } : node;
}

function withCounts(node: DesignNode, sizes: ImportedSizes, unread: UnreadLimit[]): DesignNode {
  const { readReplicas = 0, shards, autoscaling } = sizes;
  const instances = sizes.instances ?? (autoscaling && Math.max(1, autoscaling.min));
  // In a consensus group, an instance is the whole group, and each container is one member.
  const isGroup = instances !== undefined && (defaultOf(node, "members") ?? 1) > 1;
  const grouped = isGroup ? withValidSettings(node, { instances: 1, members: instances }) : node;
  if (isGroup && grouped === node) unread.push(explainRejection("instances", node, { members: instances }));
  // One self-hosted container has no standbys, even if its product usually runs as a replica set.
  const isStandalone = instances === 1 && defaultOf(node, "promisedAvailability") === undefined;
  const standbys = sizes.standbys ?? (isStandalone && (defaultOf(node, "standbys") ?? 0) > 0 ? 0 : undefined);
  // Fewer instances than the default replication factor, such as one Kafka broker, can't hold that many replicas.
  const factorKey = replicationFactorKey(node.kind);
  const factor = factorKey === undefined ? undefined : defaultOf(node, factorKey);
  const isFactorTooHigh = instances !== undefined && factor !== undefined && instances < factor;
  const base = isFactorTooHigh ? withValidSettings(node, { instances, [factorKey ?? ""]: instances }) : grouped;
  const amounts = {
    at: noRange,
    ...sizes.labeled,
    ...definedFields({ instances: isGroup ? undefined : instances, shards, standbys }),
    ...(readReplicas > 0 && { replicas: { count: readReplicas, purpose: "read" as const } }),
  };
  return withAmounts(base, amounts, null, ({ text }) => {
    const isSingle = Math.max(instances ?? 1, shards ?? 1) === 1 && readReplicas === 0 && !standbys;
    if (!isSingle || sizes.labeled)
      unread.push({ attribute: isSingle ? "size" : "count", reason: text.replace(/\.$/, "") });
  });
}

/** Returns the value that a setting has if the import leaves it to the product's preset or the type's default. */
function defaultOf(node: DesignNode, key: string): number | undefined {
  return kindDirectory.numberOf(node.kind, presetForNode(node) ?? {}, key) ?? undefined;
}

/**
 * A CPU limit below the default vCPUs needs no size, because the model applies it as throttling. Workers need one,
 * because each of them would otherwise add capacity.
 */
function customCpus(node: DesignNode, sizes: ImportedSizes): number | undefined {
  const { cpus, cpuLimit, cpuRequest, workers, singleCoreProcesses = Number.POSITIVE_INFINITY } = sizes;
  const [reserved, usual = 0] = [Math.ceil(cpuLimit ?? cpuRequest ?? 0), defaultOf(node, "cpusPerInstance")];
  if (workers === undefined || usual === 0) return cpus ?? (reserved > usual ? reserved : undefined);
  return cpus ?? Math.min(singleCoreProcesses, cpuLimit === undefined ? Math.max(reserved, usual) : reserved);
}
