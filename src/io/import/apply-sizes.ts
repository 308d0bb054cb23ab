import { catalog, kindDirectory } from "#library/catalog.ts";
import { presetForName, presetForNode } from "#src/analysis/inference/names/preset-for-name.ts";
import { isBackingKind, roleOf } from "#src/analysis/inference/sketch.ts";
import { busyCpus } from "#src/core/component-api/cpu-settings.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import type { DesignEdge, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { definedFields, hasKeys, maxBy } from "#src/core/util/collections.ts";
import { clamp, roundToDigits } from "#src/core/util/numbers.ts";
import type { Draft } from "../text-syntax/design-draft.ts";
import { replicationFactorKey, withAmounts } from "../text-syntax/plan-settings.ts";
import type { ImportedComponent, ImportedSizes, UnreadLimit } from "./imported-graph.ts";

const noRange = { from: 0, to: 0 };

interface SizedNode {
  readonly node: DesignNode;
  /** The sizes and settings that the type doesn't have or can't accept unchanged. */
  readonly unread: readonly UnreadLimit[];
}

/** Converts a component's sizes to settings. */
export function applySizes(
  node: DesignNode,
  { sizes = {}, settings = {}, hints = [], ports }: ImportedComponent,
): SizedNode {
  const unread: UnreadLimit[] = [];
  let sized = withCounts(node, sizes, unread);
  const apply = (attribute: string, values: OptionalSettings): void => {
    const next = withValidSettings(sized, values);
    if (next === sized && Object.values(values).some((value) => value !== undefined))
      unread.push(explainRejection(attribute, sized, values));
    sized = next;
  };
  const { hosting, instanceClass, cpuLimit, cpuRequest, memoryBytes, autoscaling, workers } = sizes;
  // An emulator's image stands for its managed service, which has its own hosting or no machines.
  const isSelfHosted =
    ports &&
    isBackingKind(node.kind) &&
    !presetForNode(node)?.["hosting"] &&
    catalog.get(node.kind)?.deployment(presetForNode(node) ?? {});
  apply("hosting", { hosting: isSelfHosted ? "self-hosted" : hosting });
  // The node's product is the managed service, and the last hint names the engine that it runs.
  if (hosting !== undefined && !isSelfHosted && hints.length > 1)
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
  if ((cpuLimit ?? sizes.cpus) === undefined && cpusPerInstance && (sizes.singleCoreProcesses ?? 0) > cpusPerInstance)
    unread.push({ attribute: "vCPUs", reason: `Not set, so the processes share ${cpusPerInstance}` });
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
  // With one worker per process, the concurrency already limits the vCPUs in use.
  if (workers !== sizes.singleCoreProcesses) sized = withValidSettings(sized, { processes: sizes.singleCoreProcesses });

  // Some values are valid only together, such as a quorum and a replication factor.
  const configured = withValidSettings(sized, settings);
  if (configured !== sized) sized = configured;
  else for (const [key, value] of Object.entries(settings)) apply(key, { [key]: value });
  // A product decides whether its workers block. Otherwise, a request occupies its worker until it's complete.
  const known = { ...presetForNode(sized), ...sized.settings };
  if (workers !== undefined && roleOf(node.kind) === "server" && known["productId"] === undefined)
    sized = withValidSettings(sized, { holdsWorkerWhileWaiting: known["holdsWorkerWhileWaiting"] ?? true });
  const target = autoscaling && utilizationAt(sized, autoscaling.targetCpus, autoscaling.targetPerSecond);
  apply("autoscaling", { targetUtilization: clamped("targetUtilization", target) });
  // A client's size doesn't limit the system.
  return { node: sized, unread: roleOf(node.kind) === "source" ? [] : unread };
}

/** Returns the utilization of an instance that uses this many vCPUs, or serves this rate. */
function utilizationAt(node: DesignNode, cpus?: number, perSecond?: number): number | undefined {
  const [kind, settings] = [catalog.get(node.kind), { ...presetForNode(node), ...node.settings }];
  if (kindDirectory.checkSettings(node.kind, settings).length > 0) return undefined;
  const [serving, cpu] = [kind?.serving(settings), kind?.deployment(settings)?.cpu];
  if (!serving) return undefined;
  if (cpus === undefined) return perSecond && roundToDigits(perSecond / serving.capacityPerSecond, 12);
  const saturated = cpu
    ? (cpu.usable * serving.capacityPerSecond) / cpu.capacityPerSecond
    : busyCpus({ ...kind?.resolve(settings), concurrency: serving.concurrency });
  return roundToDigits(cpus / saturated, 12);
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
  const checkOf = (id = ""): Settings => {
    const check = sizesById.get(id)?.healthCheck;
    return check ? { healthCheckIntervalMs: Math.round(check.intervalMs), failedChecks: check.failureThreshold } : {};
  };
  const detectionMs = ({ target }: DesignEdge): number => {
    const { intervalMs = 0, failureThreshold = 0 } = sizesById.get(target)?.healthCheck ?? {};
    return intervalMs * failureThreshold;
  };
  const timeoutOf = (edge?: DesignEdge): number => Number(edge?.settings?.["timeoutMs"] ?? 0);
  const outgoing = Map.groupBy(
    [...edges.values()].filter(({ drawnOnly }) => drawnOnly !== true),
    ({ source }) => source,
  );
  for (const [id, node] of [...nodes]) {
    const calls = outgoing.get(id) ?? [];
    const slowest = maxBy(calls, detectionMs);
    // A route's timeout replaces the gateway's, which would otherwise cap it.
    const gatewayMs = { ...presetForNode(node), ...node.settings }["longestAnswerMs"];
    const longestMs = timeoutOf(maxBy(calls, timeoutOf));
    const isRaised = typeof gatewayMs === "number" && longestMs > gatewayMs;
    const checked = withValidSettings(node, { ...checkOf(id), ...checkOf(slowest?.target) });
    nodes.set(id, withValidSettings(checked, { longestAnswerMs: isRaised ? longestMs : undefined }));
    for (const edge of calls) {
      const { timeoutMs = 0 } = sizesById.get(edge.target) ?? {};
      const hasOwnTimeout = nodes.get(edge.target)?.settings?.["longestAnswerMs"] !== undefined;
      const check = checkOf(edge.target);
      const isFaster = slowest !== undefined && detectionMs(edge) < detectionMs(slowest);
      const shortestMs = Math.min(
        timeoutOf(edge) || (isRaised ? gatewayMs : Number.POSITIVE_INFINITY),
        timeoutMs > 0 && !hasOwnTimeout ? timeoutMs : Number.POSITIVE_INFINITY,
      );
      const settings = {
        ...(isFaster && withValidSettings(node, check) !== node && check),
        ...edge.settings,
        ...(Number.isFinite(shortestMs) && { timeoutMs: shortestMs }),
      };
      if (hasKeys(settings)) edges.set(edge.id, { ...edge, settings });
    }
  }
}

type OptionalSettings = Readonly<Record<string, JsonValue | undefined>>;

/** Adds the defined values together, or none of them if the result would be invalid. */
function withValidSettings(node: DesignNode, values: OptionalSettings): DesignNode {
  const defined = definedFields(values);
  if (!hasKeys(defined) || Object.hasOwn(defined, "__proto__")) return node;
  const settings = { ...node.settings, ...defined } as Settings;
  return kindDirectory.checkSettings(node.kind, settings).length === 0 ? { ...node, settings } : node;
}

function withCounts(node: DesignNode, sizes: ImportedSizes, unread: UnreadLimit[]): DesignNode {
  const { readReplicas = 0, shards, autoscaling } = sizes;
  const instances = sizes.instances ?? (autoscaling && Math.max(1, autoscaling.min));
  // One self-hosted container has no standbys, even if its product usually runs as a replica set.
  const isStandalone = instances === 1 && defaultOf(node, "promisedAvailability") === undefined;
  const standbys = sizes.standbys ?? (isStandalone && (defaultOf(node, "standbys") ?? 0) > 0 ? 0 : undefined);
  // Fewer instances than the default replication factor, such as one Kafka broker, can't hold that many replicas.
  const factorKey = replicationFactorKey(node.kind);
  const factor = factorKey === undefined ? undefined : defaultOf(node, factorKey);
  const isFactorTooHigh = instances !== undefined && factor !== undefined && instances < factor;
  const base = isFactorTooHigh ? withValidSettings(node, { instances, [factorKey ?? ""]: instances }) : node;
  const amounts = {
    at: noRange,
    ...sizes.labeled,
    ...definedFields({ instances, shards, standbys }),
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
