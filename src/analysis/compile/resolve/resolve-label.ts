import { noCost } from "#src/core/component-api/cost.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Settings } from "#src/core/design/document.ts";
import { memoize } from "#src/core/util/memoize.ts";
import type { ResolvedNode } from "./resolved-design.ts";

/** A microsecond per request keeps the label's traffic in the results, and changes no latency. */
const instantRouting: Settings = { concurrency: 1000, capacityPerSecond: 1e9, latencyMs: 0.001 };

/** Replaces a database that only names its shards with a router that has no cost, limit, failures, or risks. */
export function resolveLabel(database: ResolvedNode, shardRouter: ComponentKind): ResolvedNode {
  const kind = labelKindOf(shardRouter);
  const hotShare = database.settings["hotShardShare"];
  return {
    node: database.node,
    index: database.index,
    kind,
    isLabel: true,
    isUnlimited: true,
    ...(typeof hotShare === "number" && { hotShare }),
    rawSettings: instantRouting,
    settings: kind.resolve(instantRouting),
    serving: kind.serving(instantRouting),
    expectations: kind.edges(instantRouting),
    hitRatio: null,
    cache: null,
  };
}

/** The label's own settings are those of its shards, so each of the type's functions ignores them. */
const labelKindOf = memoize((router: ComponentKind): ComponentKind => {
  const members = Object.entries(router).map(([name, member]: [string, unknown]) => [
    name,
    typeof member === "function" ? (_: unknown, ...rest: unknown[]) => member(instantRouting, ...rest) : member,
  ]);
  return {
    ...(Object.fromEntries(members) as ComponentKind),
    title: "Sharded database",
    tags: [],
    form: [],
    rules: [],
    deployment: () => null,
    detectionMs: () => null,
    cost: () => noCost("Its shards have the cost."),
    reliability: () => ({ mtbfHours: 8766, mttrMinutes: 0, units: 1, unitsNeeded: 1, source: "Only its shards fail." }),
  };
});
