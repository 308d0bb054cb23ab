import { catalog } from "#library/catalog.ts";
import { productsOf } from "#src/analysis/appearance/products-of.ts";
import { hostingDefaults } from "#src/analysis/inference/current-products.ts";
import { findProduct } from "#src/analysis/inference/product-names.ts";
import { comparableMachine, findHosting, hostingsFor } from "#src/core/component-api/deployment/hostings.ts";
import { speedSettings } from "#src/core/component-api/deployment/product.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { managedField } from "#src/core/component-api/managed-service.ts";
import { presetOf } from "#src/core/component-api/matching-preset.ts";
import { backupSettings, recordSettings } from "#src/core/component-api/storage-settings.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { costGroup } from "#src/core/design/setting-builders.ts";

/** These describe the data and its use, and mean the same in every type. */
const workloadSettings = [
  ...Object.keys({ ...recordSettings, ...backupSettings }),
  ...["workload", "keys", "keySkew", "retentionHours", "maxReceives", "messageOrder"],
  ...["repeatedMessages", "deliveryDelayMs"],
];
const sizeSettings = ["cpusPerInstance", "ramBytes", "zones"];
/** These apply only between products that are deployed the same way. */
const topologySettings = [
  ...["instances", "shards", "shardKey", "hotShardShare", "shardsAsked", "standbys", "replicasPerShard", "readFrom"],
  ...["replication", "copies", "partitions", "messageCopies", "replicas", "readQuorum", "writeQuorum"],
  ...["diskBytes", "diskIops", "minInstances", "maxInstances", "instanceWeights"],
];
const productSettings = [
  ...speedSettings,
  "processes",
  ...["productId", "hosting", "machine", "vendor", "billing", "serviceTimeDistribution", "contention", "coherency"],
  ...["promisedAvailability", "mtbfHours", "mttrMinutes", "commonCauseShare", "failureDetectionMs", "promotionMs"],
  ...["multiPrimary", "commitWaitMs", "memoryLayout", "maxMessageBytes", "maxInFlight", "holdsWorkerWhileWaiting"],
];

/** Whether a product has one primary on chosen machines, so that it can use read replicas and standbys. */
export function hasPrimary(kind: ComponentKind, settings: Settings | undefined): boolean {
  const [values, deployment] = [kind.resolve(settings), kind.deployment(settings)];
  const hasReplicas = catalog.get("read-replica")?.check({ productId: deployment?.product?.id ?? "" }).length === 0;
  return deployment !== null && hasReplicas && "readFrom" in values && !values["multiPrimary"];
}

/** Returns the new product's settings, with those of the user's that still apply. Some can be invalid for its type. */
export function swappedSettings(node: DesignNode, old: ComponentKind, kind: ComponentKind, preset: Settings): Settings {
  const [before, after] = [old.deployment(node.settings), kind.deployment(preset)];
  const isOnMachines = before !== null && after !== null && !after.product?.isEmbedded;
  const isPrimary = hasPrimary(kind, preset);
  const isAlike = isOnMachines && isPrimary === hasPrimary(old, node.settings) && (isPrimary || old === kind);
  const defaults = {
    ...presetOf(node, old)?.settings,
    ...findProduct(node, old, productsOf(node, old)[0] ?? "")?.settings,
  };
  const own = userSettings(node);
  const applies = (key: string): boolean => {
    if (sizeSettings.includes(key)) return isOnMachines && !(key in preset);
    if (key === "billingMode") return isOnMachines && /spot|reserved/.test(String(own[key]));
    if (key === "replication" && (key in preset || own[key] === "shared-storage")) return false;
    if (topologySettings.includes(key))
      return isAlike && !(key === "instances" && Number(preset[key]) > Number(own[key]));
    if (workloadSettings.includes(key)) return !(key in preset && own[key] === defaults[key]);
    const group = old.form.find(({ name }) => name === key)?.group;
    const isOfProduct = productSettings.includes(key) || group === managedField.group || group === costGroup;
    return old === kind && !isOfProduct && !(key in preset) && own[key] !== defaults[key];
  };
  // Quorums are the application's choice, even if they were guessed.
  const carried = Object.entries({ ...old.quorum(node.settings), ...own }).filter(([key]) => applies(key));
  const settings: Settings = { ...preset, ...Object.fromEntries(carried) };
  if (!isOnMachines) return settings;
  const offered = hostingsFor(kind.id, after.product?.id);
  const hosting =
    findHosting(preset["hosting"] as string | undefined) ?? offered.find((each) => each === before.hosting);
  const hosted = { ...(hosting === before.hosting && hostingDefaults(kind, hosting.id)), ...settings };
  const machine = own["machine"] && !("machine" in preset || "cpusPerInstance" in preset) ? before.machine : null;
  const comparable = machine && comparableMachine(hosting ?? null, machine);
  return {
    ...hosted,
    ...(hosting && { hosting: hosting.id }),
    ...(comparable
      ? { machine: comparable.id }
      : machine && { cpusPerInstance: machine.cpus, ramBytes: machine.memoryBytes }),
  };
}
