import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { hasAutoPartitions } from "#src/analysis/compile/link/consumer-partitions.ts";
import { replicasPerShardOf } from "#src/analysis/compile/resolve/replica-sets.ts";
import { withoutReplacedStandbys } from "#src/analysis/compile/resolve/replica-topology.ts";
import { runsInZones } from "#src/analysis/compile/resolve/zone-placement.ts";
import { formatUnits, joinClauses, startsWithShards } from "#src/core/component-api/captions.ts";
import { autoUnitsOf } from "#src/core/component-api/displayed-settings.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { shardsIn } from "#src/core/component-api/sharding.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { assumedMachineOf, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { definedFields, filterKeys } from "#src/core/util/collections.ts";
import { capitalize, formatNumber, inSentence } from "#src/core/util/format.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { unnamedProductOf } from "./products-of.ts";

/**
 * Describes a component's size, such as "3 brokers, 12 partitions" or "2 × db.r6g.xlarge". `instances` is the analyzed
 * count, which only an auto-sized component or a replica of several shards needs.
 */
export function nodeCaption(node: DesignNode, kind: ComponentKind, instances: number | null = null): string {
  const caption = topologyCaption(node, kind, instances);
  const machine = chosenMachineOf(node, kind);
  if (machine === undefined) return caption;
  if (isAutoSized(node, kind) && instances === null) return `${machine}, auto`;
  const [first = "", ...rest] = caption.split(", ");
  const [, count, isRange] = /^([\d,]+( to [\d,]+)?) (?:instance|node|broker|primary)s?$/.exec(first) ?? [];
  const hasCount = startsWithCount.test(caption);
  const total = formatNumber(hasCount ? machineCount(node, kind, instances) : kind.serving(node.settings)?.instances, {
    digits: 7,
  });
  if (isRange || count === total) return joinClauses(`${count} × ${machine}`, ...rest);
  // A card's bars show its shards, so their count must not be the clause that's dropped.
  if (startsWithShards(first)) return joinClauses(caption, `${total} × ${machine}`);
  return joinClauses(`${total} × ${machine}`, inSentence(caption));
}

const countSettings = ["instances", "minInstances", "members", "shards", "partitions", "replicasPerShard", "standbys"];

/** Returns the part of a component's size that the author set. It has no default and no guess. */
export const setSizeOf = memoize((node: DesignNode, kind: ComponentKind) => {
  const { settings = {} } = node;
  const entered = withoutProductCount(node, kind);
  // A guessed product or hosting decides the nouns, so it stays.
  const wording = filterKeys(
    settings,
    (key) => isGuessed(node, key) && key !== "machine" && typeof settings[key] === "string",
  );
  const own = { ...node, settings: { ...wording, ...entered } };
  const machine = chosenMachineOf(own, kind);
  const blank = { ...node, settings: { ...wording, ...definedFields({ machine }) } };
  const defaults = nodeCaption(blank, kind).split(", ");
  const machines = machineCount(own, kind);
  const isSet = (clause: string): boolean => {
    const count = Number.parseInt(clause.replaceAll(",", ""), 10);
    // A set replica or standby implies its "1 primary".
    const isImplied = count === 1 && machines > 1;
    return !defaults.includes(clause) || isImplied || countSettings.some((key) => entered[key] === count);
  };
  const all = nodeCaption(own, kind).split(", ");
  const clauses = all.filter(isSet);
  const needsMachine = machine !== undefined && !clauses.some((clause) => clause.includes(machine));
  return {
    caption: joinClauses(needsMachine && machine, ...clauses),
    machineCount: clauses[0] === all[0] ? machines : 1,
    /** False for one machine of no particular type, which a card doesn't mention. */
    isNotable: machines > 1 || machine !== undefined,
  };
});

/** A typed product, as in "Search (Elasticsearch)", stores its preset's count as if the author had set it. */
function withoutProductCount(node: DesignNode, kind: ComponentKind): Settings {
  const entered = userSettings(node);
  if (node.product === undefined || node.from !== undefined || entered["productId"] === undefined) return entered;
  const preset = kind.presets.find(({ settings }) => settings["productId"] === entered["productId"]);
  const isUnchanged = Object.entries(entered).every(([key, value]) => preset?.settings[key] === value);
  return isUnchanged ? filterKeys(entered, (key) => key !== "instances") : entered;
}

/** Ignores a machine that the analysis or the product assumes. */
function chosenMachineOf(node: DesignNode, kind: ComponentKind): string | undefined {
  if (!node.settings?.["machine"] || assumedMachineOf(node) !== null) return undefined;
  return kind.deployment(node.settings)?.machine?.id;
}

function topologyCaption(node: DesignNode, kind: ComponentKind, instances: number | null): string {
  if (isAutoSized(node, kind)) return instances === null ? "Auto-sized" : `${formatUnits(instances, "instance")}, auto`;
  if (autoUnitsOf(kind, node.settings).length > 0) return "Provisioned, auto";
  if (isPerShard(node, kind, instances)) return `${kind.caption(node.settings)} per shard`;
  const [first = "", ...rest] = kind.caption(machineSettingsOf(node)).split(", ");
  const details = hasAutoPartitions(node) ? ["auto partitions"] : rest;
  return capitalize(joinClauses(providerClause(node, kind, first) ?? first, ...details));
}

function isPerShard({ settings }: DesignNode, kind: ComponentKind, instances: number | null): boolean {
  return kind.role === "replica" && (instances ?? 0) > Number(settings?.["instances"] ?? 1);
}

function machineSettingsOf(node: DesignNode): DesignNode["settings"] {
  return withoutReplacedStandbys(node, replicasPerShardOf(node.settings)).settings;
}

/** Returns the type and size for text that has no tile beside it, such as "service, 4 instances". */
export function describeType(kind: ComponentKind, caption: string): string {
  const title = inSentence(kind.title);
  return caption.toLowerCase().startsWith(title.toLowerCase())
    ? title + caption.slice(title.length)
    : joinClauses(title, caption);
}

/** A managed service is modeled as one instance, but the provider runs many. So name the product instead of a count. */
function providerClause(node: DesignNode, kind: ComponentKind, clause: string): string | null {
  if (kind.role !== "external" && kind.reliability(node.settings).basis !== "service-level") return null;
  const isSingle = clause.startsWith("1 ") && kind.managedService(node.settings) === null;
  if (!isSingle && /\d/.test(clause)) return null;
  // Named machines are billed by their count, so the caption keeps it.
  if (isSingle && chosenMachineOf(node, kind) !== undefined) return null;
  return unnamedProductOf(node, kind) ?? (isSingle ? "Managed" : null);
}

const startsWithCount = /^\d[\d,]* [a-z]/;

/** Returns the number of machines that the caption describes, including replicas and standbys. */
export function machineCount(node: DesignNode, kind: ComponentKind, instances: number | null = null): number {
  if (isAutoSized(node, kind) || isPerShard(node, kind, instances)) return instances ?? 1;
  if (kind.isContainer || !startsWithCount.test(kind.caption(node.settings))) return 1;
  const settings = kind.resolve(machineSettingsOf(node));
  const count = (name: string): number | null => (typeof settings[name] === "number" ? settings[name] : null);
  const active = count("members") ?? kind.serving(node.settings)?.autoscaling?.minInstances ?? count("instances") ?? 1;
  const copiesPerShard = (count("replicasPerShard") ?? 0) + (count("standbys") ?? 0);
  return (count("shards") ?? 1) * active + shardsIn(kind.id, settings) * copiesPerShard;
}

/** Returns how many of its `zoneCount` zones have one of a component's machines. A managed service counts as one. */
export function zoneSpread(node: DesignNode, kind: ComponentKind, zoneCount: number | null, machines: number): number {
  if (zoneCount === null) return 1;
  const rawSettings = node.settings ?? {};
  const configured = {
    node,
    kind,
    rawSettings,
    settings: kind.resolve(rawSettings),
    serving: kind.serving(rawSettings),
  };
  return runsInZones(configured) ? Math.min(zoneCount, machines) : 1;
}

/** Returns the number of sheets behind the card of a component with this many machines. */
export function sheetCount(machines: number): 0 | 1 | 2 {
  return machines > 2 ? 2 : machines === 2 ? 1 : 0;
}
