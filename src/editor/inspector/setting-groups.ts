import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Settings } from "#src/core/design/document.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import { formatSetting } from "#src/core/metrics/format-setting.ts";
import { appendTo } from "#src/core/util/collections.ts";
import { capitalize, inSentence } from "#src/core/util/format.ts";

/** Most types have these groups, so their settings don't characterize one. */
const commonGroups: ReadonlySet<string> = new Set(["Capacity", "Queueing", "Failure", "Cost", "Data", "Recovery"]);
const maxKeySettings = 5;

const sizing = ["capacityPerSecond", "latencyMs"];
const quorumStore = ["instances", "replicas", "writeQuorum", "readQuorum", "capacityPerSecond"];
const proxyCache = ["instances", "hitRatio", ...sizing];
const autoscaled = ["instances", ...sizing, "maxInstances"];

/** Types for which the rule in `keySettingsOf` would miss what users change first. */
const keySettingsByKind: Readonly<Record<string, readonly string[]>> = {
  cache: ["instances", "hitRatio", "strategy", "copies", "capacityPerSecond"],
  cdn: ["hitRatio", "filling", ...sizing],
  "client-side-cache": ["hitRatio", "latencyMs"],
  "forward-proxy": proxyCache,
  "reverse-proxy": proxyCache,
  "query-cache": ["instances", "hitRatio", "invalidatedPerWrite", ...sizing],
  "key-value-store": quorumStore,
  "wide-column-store": quorumStore,
  "object-storage": [...sizing, "promisedAvailability"],
  "search-index": ["instances", "shardsAsked", "refreshMs", ...sizing],
  shard: ["instances", "shardKey", "hotShardShare", "standbys", "capacityPerSecond"],
  "serverless-function": ["concurrency", "latencyMs", "coldStartMs", "coldRatio"],
  service: autoscaled,
  "web-server": autoscaled,
  worker: ["instances", "concurrency", ...sizing, "batchSize"],
  "task-scheduler": ["instances", "standbys", ...sizing],
  queue: ["instances", "capacityPerSecond", "deliveryGuarantee", "maxMessages"],
  "pub-sub": ["instances", "capacityPerSecond", "deliveryGuarantee", "messageCopies"],
  stream: ["instances", "partitions", "messageCopies", "capacityPerSecond", "retentionHours"],
  "websocket-gateway": [
    "instances",
    "connectionsPerInstance",
    "memoryBytesPerInstance",
    "memoryBytesPerConnection",
    "messagesPerConnectionPerSecond",
  ],
  "api-gateway": ["instances", "rateLimitPerSecond", "authenticationMs", ...sizing],
};

/** Returns the few settings that the inspector shows first: the instance count, the type's own, and its capacity. */
export function keySettingsOf({ id, form, role, isContainer }: ComponentKind): readonly string[] {
  const own = form.filter(({ advanced, group }) => !advanced && (isContainer || !commonGroups.has(group)));
  const candidates =
    role === "external"
      ? ["latencyMs", "promisedAvailability", "rateLimitPerSecond", "capacityPerSecond"]
      : ["instances", ...own.slice(0, 3).map(({ name }) => name), ...sizing];
  const names = (keySettingsByKind[id] ?? candidates).filter((name) => form.some((field) => field.name === name));
  return (names.length > 0 ? names : form.map(({ name }) => name)).slice(0, maxKeySettings);
}

/** Groups the settings that aren't in `shown` by title, with advanced settings last. */
export function groupSettings(
  fields: readonly SettingField[],
  shown: readonly string[],
  titleOf: (group: string) => string = (group) => group,
): ReadonlyMap<string, readonly SettingField[]> {
  const groups = new Map<string, SettingField[]>();
  for (const field of fields) {
    const title = titleOf(field.group) || "More settings";
    if (!shown.includes(field.name)) appendTo(groups, title, field);
  }
  for (const members of groups.values()) members.sort((a, b) => Number(a.advanced) - Number(b.advanced));
  return groups;
}

/** Describes a folded group by the values that the user set, or else by what it contains. */
export function summarizeSettings(fields: readonly SettingField[], values: Settings): string {
  const changed = fields.filter(({ name }) => Object.hasOwn(values, name));
  const parts =
    changed.length === 0
      ? fields.map(({ title }) => inSentence(title))
      : changed.map(({ name, title, unit, choices }) => {
          const choice = choices?.find(({ value }) => value === values[name]);
          return `${inSentence(title)}: ${choice ? inSentence(choice.title) : formatSetting(values[name], unit)}`;
        });
  return capitalize(parts.join(", "));
}
