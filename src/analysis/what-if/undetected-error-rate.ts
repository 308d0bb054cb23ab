import { onlyFailedFraction } from "#src/analysis/compile/link/upstreams.ts";
import type { CallSite, Station } from "#src/core/engine/model/analysis-model.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { bisect } from "#src/core/util/numbers.ts";
import type { Variant } from "./variant.ts";

/** HAProxy's delay before it reconnects to the same instance. */
const reconnectDelayMs = 1000;
/** Mean active requests above a failed instance's at which a healthy one stops getting more. Fitted to simulation. */
const tieMargin = 0.75;

/** The edges to the copies that are still up, by index, and how their router picks one. */
interface RemainingCopies {
  readonly edges: readonly number[];
  readonly policy: Station["dispatch"];
}

/**
 * Returns the fraction of an edge's calls that fail until its source detects `failed` of `total` instances.
 *
 * An instance that refuses connections has few active requests, so a load-aware policy favors it. Little's law gives
 * the mean active requests per instance. They depend on the error rate, so the result is a fixed point.
 * @param copies set if the instances belong to several nodes
 */
export function undetectedErrorRate(
  variant: Variant,
  site: CallSite,
  failed: number,
  total: number,
  copies?: RemainingCopies,
): number {
  const { proxy } = site;
  const edges = copies?.edges ?? [site.edge];
  const policy = proxy ?? ({ retries: site.retries, retryTarget: "any" } as const);
  const { model, resolved, stationOfNode } = variant.compiled;
  const station = stationOfNode[resolved.edges[edges[0] ?? -1]?.target.index ?? -1] ?? -1;
  const dispatch = copies?.policy ?? model.stations[station]?.dispatch;
  const isLoadAware = dispatch === "least-connections" || dispatch === "power-of-two";
  if (!isLoadAware || failed >= total) return onlyFailedFraction(policy, failed, total);
  const { retries, retryTarget } = policy;
  const reconnectMs = retryTarget === "same" ? retries * reconnectDelayMs : 0;
  // Requests that wait to reconnect to a failed instance count as its connections, so it gets few new ones.
  if (reconnectMs > 0 && dispatch === "least-connections") return 0;
  const { calls, routines, stations } = variant.solution();
  const { meanServiceMs = 0, meanWaitMs } = stations[station] ?? {};
  let [activeIfServed, activeIfRefused] = [0, 0];
  for (const [index, call] of model.calls.entries()) {
    if (!edges.includes(call.edge) || (proxy && !call.proxy)) continue;
    const perMs = (calls[index]?.attemptsPerSecond ?? 0) / 1000;
    // The solution's queueing delay is for the load after detection, which is higher.
    const unqueuedMs = (routines[call.routine]?.distribution?.meanMs ?? 0) - (meanWaitMs ?? 0);
    activeIfServed += perMs * (call.networkMs + Math.max(meanServiceMs, unqueuedMs));
    // Only a proxy counts its own connections. Other routers see the requests that reach an instance.
    if (proxy) activeIfRefused += perMs * (call.networkMs + reconnectMs);
  }
  const attempts = Array.from({ length: reconnectMs > 0 ? 1 : 1 + retries }, (_, index) => index + 1);
  const nextErrorRate = (errorRate: number): number => {
    const atHealthy = (activeIfServed * (1 - errorRate)) / (total - failed);
    const atFailed = (activeIfRefused * sumBy(attempts, (count) => errorRate ** (count / attempts.length))) / failed;
    return onlyFailedFraction(policy, failed, total, (down, all) => {
      if (dispatch === "least-connections") {
        // A healthy instance ties with the failed ones until it has one request, or more requests than they have.
        const tied = Math.max(0, 1 - atHealthy / Math.max(1, atFailed + tieMargin));
        return down / (down + (all - down) * tied);
      }
      // The instance with the higher mean wins half of the ties, whose probability is approximated as Poisson.
      const upset = Math.exp(-Math.abs(atHealthy - atFailed)) / 2;
      const wins = atHealthy > atFailed ? 1 - upset : upset;
      const mixed =
        (2 * down * (all - down)) / (all * Math.max(1, proxy?.upstream.drawsWithReplacement ? all : all - 1));
      return down / all + mixed * (wins - 0.5);
    });
  };
  return bisect(0, 1, 24, (errorRate) => nextErrorRate(errorRate) > errorRate).low;
}
