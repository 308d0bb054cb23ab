import { catalog, kindDirectory } from "#library/catalog.ts";
import { servedModelOf } from "#src/core/component-api/models/model-server.ts";
import { replicaSetting } from "#src/core/design/commands/edge-commands.ts";
import type { DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { vendorForName } from "../names/vendor-for-name.ts";
import type { NodeRule } from "../rule-ids.ts";
import { areInDifferentRegions, isBackingKind, isReplication, type SketchNode } from "../sketch.ts";
import { guessFromConnections, guessFromName, guessHitRatio } from "./product-guesses.ts";
import { guessWorkerSpeed } from "./worker-speed.ts";

/** Cached because validating settings is slow and an edit leaves most nodes unchanged. */
const results = new WeakMap<DesignNode, { readonly inputs: string; readonly result: DesignNode }>();

/** Returns the node's record with its guessed type and settings. Returns the same object if nothing changed. */
export function completeNode(node: SketchNode): DesignNode {
  const { record } = node;
  if (record.guessed === undefined) return record;
  const replication = replicationSettings(node);
  const isApplication = isDynamicWebServer(node);
  const speed = { ...guessWorkerSpeed(node), ...guessHitRatio(node) };
  const deployment = guessFromConnections(node);
  const inputs = `${deployment && JSON.stringify(deployment)} ${node.kind} ${node.isTypedByPosition} ${Object.keys(replication)} ${isApplication} ${Object.values(speed)}`;
  const cached = results.get(record);
  if (cached?.inputs === inputs) return cached.result;
  const result = withGuesses(node, isApplication, speed, replication, deployment);
  results.set(record, { inputs, result });
  results.set(result, { inputs, result });
  return result;
}

function withGuesses(
  { record, kind, isTypedByPosition }: SketchNode,
  isApplication: boolean,
  speed: Settings,
  replication: Settings,
  deployment: Settings | null,
): DesignNode {
  let settings = userSettings(record);
  const guessed: Record<string, NodeRule> = isGuessed(record, "kind")
    ? { kind: isTypedByPosition ? "position" : "name" }
    : {};
  const fill = (values: Settings, rule: NodeRule): boolean => {
    // Skip settings that have a range, because a guessed value could fall outside it.
    const absent = Object.entries(values).filter(
      ([key]) => !Object.hasOwn(settings, key) && record.ranges?.[key] === undefined,
    );
    const filled = { ...settings, ...Object.fromEntries(absent) };
    if (absent.length > 0 && kindDirectory.checkSettings(kind, filled).length > 0) return false;
    settings = filled;
    for (const [key] of absent) guessed[key] = rule;
    return true;
  };
  if (kind === "cdn") fill(speed, "worker");
  const preset = { ...guessFromName({ ...record, kind }), ...deployment };
  if (!fill(preset, "product")) {
    // Apply the preset one setting at a time, because a value can conflict with the user's settings, such as three
    // replicas on one instance.
    for (const [key, value] of Object.entries(preset)) fill({ [key]: value }, "product");
  }
  if (!settings["hosting"] && !settings["machine"] && !settings["managedService"])
    fill(vendorForName(record.product ?? record.name ?? "", kind), "name");
  // MongoDB requires each shard to be a replica set, which has three members by default.
  if (settings["productId"] === "mongodb" && Number(settings["shards"]) > 1) fill({ standbys: 2 }, "product");
  // An AlloyDB primary is regional by default, with a standby in another zone.
  const hasTopology = "instances" in settings || "zones" in settings || "standbys" in settings;
  if (settings["hosting"] === "alloydb" && kind === "relational-database" && !hasTopology && record.from === undefined)
    fill({ standbys: 1, zones: 2 }, "product");
  fill(assumedTokens(kind, settings), "tokens");
  fill(speed, "worker");
  if (kind === "worker" || (kind === "service" && hasBusyWorkers(record, settings)))
    fill({ holdsWorkerWhileWaiting: true }, "worker");
  const hasDefaultSpeed = speedSettings.every((key) => settings[key] === undefined);
  if (isApplication && kind === "web-server" && hasDefaultSpeed) fill({ productId: "application" }, "worker");
  fill(replication, "replica");
  const { settings: _, ...bare } = record;
  const result = { ...bare, kind, ...(Object.keys(settings).length > 0 && { settings }), guessed };
  return sameJson(result, record) ? record : result;
}

/** "4 workers, 3 s" means that each request takes a worker for 3 s, unless a framework or a capacity says otherwise. */
function hasBusyWorkers({ calibrated, guessed }: DesignNode, settings: Settings): boolean {
  if (calibrated !== undefined) return guessed?.["holdsWorkerWhileWaiting"] === "worker";
  return (
    "concurrency" in settings &&
    "latencyMs" in settings &&
    !("capacityPerSecond" in settings || "productId" in settings)
  );
}

const speedSettings = ["concurrency", "capacityPerSecond", "latencyMs"];

/** Token counts decide a model's bill and speed, so their defaults become a guess for the user to confirm. */
function assumedTokens(kind: string, settings: Settings): Settings {
  if (servedModelOf(settings) === null || kindDirectory.checkSettings(kind, settings).length > 0) return {};
  const { inputTokens, outputTokens } = catalog.get(kind)?.resolve(settings) ?? {};
  return { inputTokens: Number(inputTokens), ...(outputTokens !== 0 && { outputTokens: Number(outputTokens) }) };
}

/** A web server that queries a database runs application code, so its defaults for static files don't apply. */
function isDynamicWebServer({ kind, outgoing }: SketchNode): boolean {
  return kind === "web-server" && outgoing.some(({ target }) => isBackingKind(target.kind));
}

function replicationSettings(node: SketchNode): Settings {
  const settings: Record<string, JsonValue> = {};
  const edges = node.role === "replica" ? node.incoming : node.role === "store" ? node.outgoing : [];
  for (const { source, target } of edges.filter(isReplication)) {
    const setting = replicaSetting(withoutGuesses(source), withoutGuesses(target), kindDirectory);
    if (setting?.key === "readFrom" && source.region !== null && hasOnlyRemoteReplicas(source)) continue;
    if (setting?.node.id === node.record.id) settings[setting.key] = setting.value;
  }
  return settings;
}

/** Reads stay in their region, so a caller next to the primary doesn't use replicas that are all elsewhere. */
function hasOnlyRemoteReplicas(primary: SketchNode): boolean {
  const replicas = primary.outgoing.filter(
    (edge) =>
      isReplication(edge) &&
      replicaSetting(withoutGuesses(primary), withoutGuesses(edge.target), kindDirectory)?.key === "readFrom",
  );
  return primary.incoming.some(
    ({ source }) =>
      source.region === primary.region && replicas.every(({ target }) => areInDifferentRegions(source, target)),
  );
}

function withoutGuesses({ record, kind }: SketchNode): DesignNode {
  return { ...record, kind, settings: userSettings(record) };
}
