import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import type { Design, Entity, Journey } from "#src/core/design/document.ts";
import type { ShardKey } from "#src/core/design/entities/entity.ts";
import { listedHolders, shardKeyOf } from "#src/core/design/entities/holders.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { entityName, nodeName } from "#src/core/design/names.ts";
import { excluding, joinNonEmpty } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { describeChangedFields } from "./design-change.ts";

const spreadLabels = { many: "many values", few: "few values", time: "grows with time" } as const;

function formatKey({ field = "not set", spread, values }: ShardKey): string {
  const label = values === undefined ? spread && spreadLabels[spread] : `${values} values`;
  return label === undefined ? field : `${field} (${label})`;
}

const quantities = [
  ["sizeBytes", "record size", "bytes"],
  ["retentionDays", "retention", "days"],
] as const;

export function describeEntityChanges(
  previous: Entity,
  current: Entity,
  before: Design,
  after: Design,
): readonly string[] {
  const [earlier, later] = [listedHolders(previous), listedHolders(current)];
  return [
    ...(entityName(previous) === entityName(current) ? [] : [`renamed from ${entityName(previous)}`]),
    ...excluding(later, earlier).map((id) => `now in ${nodeName(after, id)}`),
    ...excluding(earlier, later).map((id) => `no longer in ${nodeName(before, id)}`),
    ...later.flatMap((id) => {
      const [old, next] = [formatKey(shardKeyOf(previous, id)), formatKey(shardKeyOf(current, id))];
      return old === next ? [] : `shard key in ${nodeName(after, id)} ${old} → ${next}`;
    }),
    ...quantities.flatMap(([key, title, unit]) => {
      const [old, next] = [previous[key], current[key]].map((value) =>
        value === undefined ? "not set" : formatSetting(value, unit),
      );
      return old === next ? [] : `${title} ${old} → ${next}`;
    }),
    ...describeChangedFields(previous, current, { key: "primary key changed", fields: "fields changed" }),
  ];
}

function formatUses(journey: Journey, { entities }: Design): string {
  const uses = (journey.uses ?? []).map((use) => {
    const name = entityName(entities.get(use.entity) ?? { id: use.entity });
    return joinNonEmpty([`${operationOfUse(journey, use)}s ${name}`, use.by], " by ");
  });
  return uses.join(" and ") || "no entities";
}

/** A renamed entity is a change of that entity, and not of the journeys that use it. */
export function describeUseChanges(
  previous: Journey,
  current: Journey,
  before: Design,
  after: Design,
): readonly string[] {
  return sameJson(previous.uses, current.uses)
    ? []
    : [`${formatUses(previous, before)} → ${formatUses(current, after)}`];
}
