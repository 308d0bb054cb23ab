import * as v from "valibot";
import { catalog } from "#library/catalog.ts";
import { isApplication } from "#src/analysis/inference/tiers.ts";
import type { Settings } from "#src/core/design/document.ts";
import { edgeSettingsSchema } from "#src/core/design/edge-settings.ts";
import { addTo, ascending, definedFields, mapValues, sumBy, unique } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { indexBy } from "#src/io/import/collections.ts";
import type { ImportedConnection } from "#src/io/import/imported-graph.ts";
import type { LimitedWorkload } from "./read-limits.ts";
import type { Backend, Workload } from "./workload.ts";
import { activeTargets, isActive } from "./workload.ts";

export const isValidCallSetting = ([key, value]: readonly [string, unknown]): boolean =>
  v.is(edgeSettingsSchema, { [key]: value });

/** Returns a workload's calls, each with its share of the requests, its target group, and its limits. */
export function buildConnections({ workload: source, backends: declared }: LimitedWorkload): ImportedConnection[] {
  const resolved = [...source.calls.values()].flatMap(({ backend }) => backend ?? []);
  const backends = [...declared, ...resolved].filter(({ target }) => source.calls.has(target) && isActive(target));
  const byTarget = indexBy(backends, ({ target }) => [target]);
  const groups = findTargetGroups(source.calls.size < 2 ? [] : backends);
  const shares = findShares(backends);
  const isProxy = source.tier === "router";
  const usesWeights = isProxy && catalog.get(source.kind ?? "")?.role === "router";
  const checks = new Set(backends.flatMap(({ isCheck, target }) => (isCheck && !usesWeights ? target : [])));
  if (isProxy) {
    for (const target of activeTargets(source))
      if (!shares.has(target) && (isApplication(target) || target.tier === "router")) shares.set(target, 1);
    // A proxy splits evenly by default.
    if (checks.size === 0 && new Set([...shares.values()].map((share) => roundToDigits(share, 4))).size < 2)
      shares.clear();
  }
  const total = isProxy && !usesWeights ? sumBy([...shares], ([target, share]) => (checks.has(target) ? 0 : share)) : 1;
  // Weights divide one route's requests. The source doesn't say how many each route gets, so inference guesses that.
  const hasCanary = usesWeights && [...shares.values()].some((share) => share > 0 && share < 1);
  const checksFirst = [...source.calls].sort(ascending(([target]) => (checks.has(target) ? 0 : 1)));
  return checksFirst.map(([target, { backend, address, ...call }]) => {
    const share = shares.get(target);
    const amount = share && roundToDigits(checks.has(target) ? share : share / total, 4);
    const entries = [
      ...(byTarget.get(target) ?? []).toReversed().map(({ settings }) => settings),
      definedFields({
        [usesWeights ? "weight" : "calls"]: hasCanary && amount === 1 ? undefined : amount,
        targetGroup: groups.get(target),
      }),
      call.settings,
    ].flatMap((values = {}) => Object.entries(values));
    return {
      ...call,
      key: `${source.key}>${target.key}`,
      source: source.key,
      target: target.key,
      isHttp: /^(?:http|grpc|ws)/.test(address?.scheme ?? ""),
      ...(entries.length > 0 && { settings: Object.fromEntries(entries.filter(isValidCallSetting)) as Settings }),
    };
  });
}

/** Divides one request per route among its backends. Routes with the same targets share one. */
function findShares(backends: readonly Backend[]): Map<Workload, number> {
  const routes = indexBy(backends, ({ route, targetGroup }) => [route ?? targetGroup]);
  const alike = indexBy(routes.values(), (route) => [
    unique(route.map(({ target }) => target.key))
      .toSorted()
      .join(),
  ]);
  const shares = new Map<Workload, number>();
  for (const same of alike.values()) {
    const used = same.filter((route) => route.some(({ weight }) => weight !== 0)).length;
    for (const route of same) {
      const total = used * sumBy(route, ({ weight = 1 }) => weight);
      for (const { target, weight = 1 } of route) addTo(shares, target, weight && weight / total);
    }
  }
  return shares;
}

/** A workload that's in several groups stays in the largest. */
function findTargetGroups(backends: readonly Backend[]): ReadonlyMap<Workload, string> {
  const groups = mapValues(
    indexBy(backends, ({ targetGroup }) => [targetGroup?.slice(0, 100)]),
    (group) => unique(group.map(({ target }) => target)),
  );
  const bySize = [...groups].sort(ascending(([, targets]) => targets.length));
  return new Map(bySize.flatMap(([name, targets]) => targets.map((target) => [target, name])));
}
