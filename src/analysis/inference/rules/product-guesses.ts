import { catalog } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { hasPresetValue } from "#src/core/component-api/replication.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { hasServicePercentiles } from "#src/core/design/service-percentiles.ts";
import { filterKeys, hasKeys } from "#src/core/util/collections.ts";
import { presetForNode } from "../names/preset-for-name.ts";
import {
  depthsFrom,
  forwards,
  isBackingKind,
  isReplication,
  isStore,
  labelAlong,
  labelOf,
  type SketchEdge,
  type SketchNode,
} from "../sketch.ts";
import { isOverhead } from "./node-traffic.ts";

const sizeSettings = ["machine", "cpusPerInstance", "ramBytes"];

const softwareSettings = ["productId", "hosting", "workload"];
const deploymentSettings = [...softwareSettings, ...sizeSettings];

function hasConfiguredCapacity(configured: Settings): boolean {
  return configured["capacityPerSecond"] !== undefined || hasServicePercentiles(configured);
}

/** Returns the settings that a node's name suggests, except those that the user's choices rule out. */
export function guessFromName(node: DesignNode): Settings {
  const [kind, named] = [catalog.get(node.kind), presetForNode(node)];
  if (kind === undefined || named === null) return {};
  const configured = userSettings(node);
  const hasChosenPreset = kind.presets.some(({ settings }) => {
    const entries = Object.entries(settings).filter(([key]) => key !== "vendor");
    const isSpecific = entries.filter(([key]) => !deploymentSettings.includes(key)).length > 1;
    return isSpecific && entries.every(([key, value]) => hasPresetValue(configured[key], value));
  });
  if (hasChosenPreset) return {};
  // A product on machines and a vendor's own service rule each other out.
  if ("productId" in configured && "managedService" in named) return {};
  if (configured["productId"] && "capacityPerSecond" in named && kind.deployment(named) === null) return {};
  if ((configured["managedService"] ?? "none") !== "none" && "productId" in named) return {};
  const differs = (key: string): boolean => key in configured && key in named && configured[key] !== named[key];
  if (differs("productId")) return filterKeys(named, (key) => key === "hosting");
  if (differs("hosting")) return filterKeys(named, (key) => key === "productId");
  if (configured["machine"] || configured["hosting"]) {
    // A component on chosen machines isn't the opaque service that "managed Kafka" suggests.
    const isOpaque = kind.resolve(filterKeys(named, (key) => key === "productId"))["promisedAvailability"] != null;
    if ("promisedAvailability" in named) return filterKeys(named, (key) => key === "productId" && !isOpaque);
  }
  const earlier = filterKeys(node.settings ?? {}, (key) => node.guessed?.[key] === "product");
  const gainsProduct =
    "productId" in named &&
    !("productId" in (node.settings ?? {})) &&
    (hasKeys(earlier) || node.calibrated !== undefined);
  // The user set or calibrated this capacity without a product, which would change its workers and write cost.
  if (gainsProduct && hasConfiguredCapacity(configured)) return earlier;
  // A product's write cost is relative to its own reads, not to a capacity that the user entered. Calibration fits both.
  if (hasConfiguredCapacity(configured) && node.calibrated === undefined && !("productId" in configured)) {
    const product = kind.products.find(({ id }) => id === named["productId"]);
    if (product?.settings["writeWork"] !== undefined)
      return { ...named, writeWork: hasServicePercentiles(configured) ? 1 : typeWriteWork(kind) };
  }
  return named;
}

/** Returns the write cost of a component that has a capacity but no product. */
function typeWriteWork(kind: ComponentKind): number {
  return Number(kind.resolve({ capacityPerSecond: 1 })["writeWork"]);
}

/** The defaults of these types have the quota of one vendor's product, which a sketch doesn't name. */
const unnamedProducts: Readonly<Record<string, Settings>> = {
  "data-warehouse": { productId: "managed-warehouse" },
  "key-value-store": { productId: "managed-key-value-store" },
  "serverless-function": { accountConcurrency: null },
};

const productSettings = [...deploymentSettings, "managedService", "billing", "concurrency", "requestsPerCopyPerSecond"];

/** Returns the product of a managed service if neither its name nor its settings give one. */
export function guessUnnamedProduct(kind: string, settings: Settings): Settings {
  const isDescribed = hasConfiguredCapacity(settings) || productSettings.some((key) => key in settings);
  return isDescribed ? {} : (unnamedProducts[kind] ?? {});
}

/** Returns the deployment that a node's connections suggest, or null if they suggest none. */
export function guessFromConnections(node: SketchNode): Settings | null {
  if (node.role === "replica") return inheritedSettings(node);
  return node.kind === "authentication-service" && servesLogins(node) ? { workload: "heavy" } : null;
}

export function settingsOf({ record, kind }: SketchNode): Settings {
  return { ...guessFromName({ ...record, kind }), ...userSettings(record) };
}

function inheritedSettings(replica: SketchNode): Settings | null {
  // A cascading replica reaches its primary through other replicas.
  const upstream = new Set([replica]);
  for (const { role, incoming } of upstream)
    for (const edge of role === "replica" ? incoming : [])
      if (isReplication(edge) || edge.source.role === "replica") upstream.add(edge.source);
  const primary = [...upstream].find((node) => node.role !== "replica" && isStore(node));
  if (primary === undefined) return null;
  const configured = userSettings(replica.record);
  const isSized = [...sizeSettings, "concurrency", "hosting"].some((key) => key in configured);
  const keys = hasConfiguredCapacity(configured) ? ["hosting"] : isSized ? softwareSettings : deploymentSettings;
  const label = labelOf(primary);
  const settings = { ...(label && settingsOf(label)), ...settingsOf(primary) };
  return filterKeys(settings, (key) => keys.includes(key));
}

/** Hashing a password takes far more CPU time than issuing a token. A hosted provider's capacity already includes it. */
function servesLogins(node: SketchNode): boolean {
  const { productId } = settingsOf(node);
  return productId === "keycloak" ? getsOnlyLogins(node) : productId == null && getsOnlyLogins(node, /password/i);
}

const logins = /password|\b(?:log.?in|sign.?(?:in|up))/i;

/** Whether a connection is labeled as a login or a sign-up. */
export function isLogin(edge: SketchEdge, words = logins): boolean {
  const label = labelAlong(edge);
  return words.test(label) && !/token|refresh/i.test(label);
}

export function getsOnlyLogins({ incoming }: SketchNode, words = logins): boolean {
  return incoming.length > 0 && incoming.every((edge) => isLogin(edge, words));
}

/** A CDN caches nothing in front of application code, unless the user states a TTL or a call on miss. */
export function guessHitRatio(node: SketchNode): Settings {
  const settings = settingsOf(node);
  // Each of these replaces the hit ratio.
  if (settings["keys"] != null || settings["filling"] === "push") return {};
  const reached = depthsFrom([node], (edge) => forwards(edge.source) && !isOverhead(edge));
  const origins = [...reached.keys()].filter((each) => !forwards(each) || each.kind === "api-gateway");
  const isCached =
    origins.length === 0 ||
    origins.some(servesFiles) ||
    "ttlMs" in userSettings(node.record) ||
    node.outgoing.some(({ values }) => values.get("condition") === "miss");
  return { hitRatio: isCached ? Number(settings["hitRatio"] ?? catalog.get("cdn")?.resolve({})["hitRatio"]) : 0 };
}

function servesFiles({ kind, role, outgoing }: SketchNode): boolean {
  return kind === "web-server" ? outgoing.every(isOverhead) : role === "store" && !isBackingKind(kind);
}
