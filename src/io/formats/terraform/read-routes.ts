import type { Settings } from "#src/core/design/document.ts";
import { definedFields, groupBy, sumBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { isValidCallSetting } from "../workloads/find-call-settings.ts";
import type { Link } from "./find-links.ts";
import type { FoldedResources } from "./fold-resources.ts";
import { attributesOf, LimitReader } from "./limit-reader.ts";
import { readHealthCheck, readRouteTimeout } from "./read-sizes.ts";
import { type Resource, textOf, valuesOf } from "./resource.ts";

/** The backends that divide one route's requests. */
type Split = readonly { readonly backend: Resource; readonly weight: number }[];

/** Returns the weight, timeout, and health check of each of a router's connections. */
export function readRoutes(links: readonly Link[], read: LimitReader, folded: FoldedResources): readonly Settings[] {
  const own = new Set(read.resources);
  const depthOf = (resource: Resource): number => folded.typeOf(resource)?.depth ?? 0;
  // A path runs from the target up to the router, as from a machine through an attachment to a target group.
  const paths = links.map(({ target }) => {
    const path = new Set(target.resources);
    for (const step of path)
      for (const next of folded.neighborsOf(step))
        if (own.has(next) && (!own.has(step) || depthOf(next) < depthOf(step))) path.add(next);
    return path;
  });
  const shares = new Map<ReadonlySet<Resource>, number>();
  for (const split of findSplits(read, folded)) {
    const total = sumBy(split, ({ weight }) => weight);
    for (const { backend, weight } of split.length > 1 && total > 0 ? split : []) {
      const served = paths.filter((path) => path.has(backend));
      for (const path of served) shares.set(path, Math.max(shares.get(path) ?? 0, weight / total / served.length));
    }
  }
  const kind = links[0]?.source.type.kind;
  const [longestMs = 0, usualCheck] = [readRouteTimeout(read), readHealthCheck(read)];
  return paths.map((path) => {
    const route = new LimitReader(
      [...path].filter((resource) => own.has(resource)),
      read.used,
    );
    const [share, timeoutMs, check] = [shares.get(path), readRouteTimeout(route), readHealthCheck(route)];
    const settings = definedFields({
      [kind === "cdn" ? "calls" : "weight"]: share && roundToDigits(share, 4),
      ...(timeoutMs !== longestMs && { timeoutMs }),
      ...(!sameJson(check, usualCheck) && {
        healthCheckIntervalMs: check?.intervalMs,
        failedChecks: check?.failureThreshold,
      }),
    });
    return Object.fromEntries(Object.entries(settings).filter(isValidCallSetting)) as Settings;
  });
}

function findSplits(read: LimitReader, { references }: FoldedResources): readonly Split[] {
  const records = read.resources.flatMap((backend) => {
    const one = new LimitReader([backend], read.used);
    const [weight] = one.numbers("weighted_routing_policy.weight weight");
    const rank =
      one.text("failover_routing_policy.type") ??
      (backend.type.startsWith("azurerm") ? one.text("priority") : undefined);
    const usesRank = rank !== undefined && read.text("traffic_routing_method", /^(?!Priority)/) === undefined;
    if (weight === undefined && !usesRank) return [];
    return { backend, weight: weight ?? 1, rank: usesRank ? Number(rank) || Number(rank === "SECONDARY") : 0 };
  });
  const routeOf = ({ backend }: Split[number]) =>
    backend.type === "aws_route53_record"
      ? `${textOf([backend], "name")} ${textOf([backend], "type")}`
      : references.get(backend)?.find(({ target }) => /_(?:origin_group|pool_v2)$/.test(target.type))?.target;
  // A backend with a later rank is a standby.
  const ranked = [...groupBy(records, routeOf).values()].map((route) =>
    route.map((each) => (route.some(({ rank }) => rank < each.rank) ? { ...each, weight: 0 } : each)),
  );
  const lists = read.resources.flatMap((resource) =>
    [...attributesOf(resource).keys()]
      .filter((path) => path.endsWith(".weight"))
      .map((path): Split => {
        const named = (references.get(resource) ?? []).filter((each) => each.path?.startsWith(path.slice(0, -6)));
        const count = valuesOf(resource, path).length;
        // A plan sorts the blocks, so its weights can't be paired with backends whose IDs it doesn't know yet.
        const isOrdered =
          resource.unresolved !== undefined || valuesOf(resource, named[0]?.path ?? "").length === count;
        if (count > 1 && (named.length !== count || !isOrdered)) return [];
        const weights = new LimitReader([resource], read.used).numbers(path);
        return weights.length === named.length
          ? named.map(({ target }, index) => ({ backend: target, weight: weights[index] ?? 0 }))
          : [];
      }),
  );
  return [...ranked, ...lists];
}
