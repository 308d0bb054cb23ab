import type { Settings } from "#src/core/design/document.ts";
import { definedFields, maxBy, nonEmpty, sumBy, unique } from "#src/core/util/collections.ts";
import { reachableFrom } from "#src/core/util/graph.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { isValidCallSetting } from "../workloads/find-call-settings.ts";
import { depthOf } from "./fold-resources.ts";
import { attributesOf, LimitReader } from "./limit-reader.ts";
import { readHealthCheck, readRouteTimeout } from "./read-sizes.ts";
import { type Component, ofType, type Resource, targetsAt, textOf, valuesAt, valuesOf } from "./resource.ts";

/** The backends that divide one route's requests. */
type Split = readonly { readonly backend: Resource; readonly weight: number }[];

/** Gives each of a router's links its methods, weight, timeout, and health check. */
export function readRoutes({ outgoing, kind }: Component, read: LimitReader): void {
  const own = new Set(read.resources);
  // A path runs from the target up to the router, as from a machine through an attachment to a target group.
  const routes = outgoing.map((link) => ({
    link,
    shares: [] as number[],
    path: reachableFrom(link.target.resources, (step) =>
      step.neighbors.filter((next) => own.has(next) && (!own.has(step) || depthOf(next) < depthOf(step))),
    ),
  }));
  for (const split of findSplits(read)) {
    const total = sumBy(split, ({ weight }) => weight);
    for (const { backend, weight } of split.length > 1 && total > 0 ? split : []) {
      const served = routes.filter(({ path }) => path.has(backend));
      for (const { shares } of served) shares.push(weight / total / served.length);
    }
  }
  const [longestMs, usualCheck] = [readRouteTimeout(read), readHealthCheck(read)];
  for (const { link, shares, path } of routes) {
    const route = new LimitReader([...path].filter((resource) => own.has(resource)));
    const [share, timeoutMs, check] = [maxBy(shares, Number), readRouteTimeout(route), readHealthCheck(route)];
    const settings = definedFields({
      [kind === "cdn" ? "calls" : "weight"]: share && roundToDigits(share, 4),
      ...(timeoutMs !== longestMs && { timeoutMs }),
      ...(!sameJson(check, usualCheck) && {
        healthCheckIntervalMs: check?.intervalMs,
        failedChecks: check?.failureThreshold,
      }),
    });
    link.label = readMethods(route.resources);
    link.settings = Object.fromEntries(Object.entries(settings).filter(isValidCallSetting)) as Settings;
  }
}

/** Returns undefined if a route takes any method, or an unknown one. */
function readMethods(route: readonly Resource[]): string | undefined {
  const methods = ofType(route, /_integration$/)
    .flatMap((integration) => nonEmpty(ofType(integration.neighbors, /_(?:route|method)$/)) ?? integration)
    .map((each) => textOf(each, "http_method route_key").replace(/ .*/, ""))
    .filter((method) => method !== "OPTIONS");
  const isKnown = methods.every((method) => /^(?:GET|HEAD|POST|PUT|PATCH|DELETE)$/.test(method));
  return isKnown ? nonEmpty(unique(methods).join(", ")) : undefined;
}

function findSplits(read: LimitReader): readonly Split[] {
  const records = read.resources.flatMap((backend) => {
    const one = new LimitReader([backend]);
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
      ? valuesOf([backend], "name type").join()
      : ofType(targetsAt(backend, /^/), /_(?:origin_group|pool_v2)$/)[0];
  // A backend with a later rank is a standby.
  const ranked = [...Map.groupBy(records, routeOf).values()].map((route) =>
    route.map((each) => (route.some(({ rank }) => rank < each.rank) ? { ...each, weight: 0 } : each)),
  );
  const lists = read.resources.flatMap((resource) =>
    [...attributesOf(resource).keys()]
      .filter((path) => path.endsWith(".weight"))
      .map((path): Split => {
        const named = resource.references.filter((each) => each.path.startsWith(path.slice(0, -6)));
        const count = valuesAt(resource.attributes, path).length;
        // A plan sorts the blocks, so its weights can't be paired with backends whose IDs it doesn't know yet.
        const isOrdered =
          resource.unresolved !== undefined || valuesAt(resource.attributes, named[0]?.path ?? "").length === count;
        if (count > 1 && (named.length !== count || !isOrdered)) return [];
        const weights = new LimitReader([resource]).numbers(path);
        return weights.length === named.length
          ? named.map(({ target }, index) => ({ backend: target, weight: weights[index] ?? 0 }))
          : [];
      }),
  );
  return [...ranked, ...lists];
}
