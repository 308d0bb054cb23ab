import { ownerId } from "#src/core/design/replica-set-id.ts";
import { type Placement, placeComponents } from "#src/core/metrics/diagrams/place-components.ts";
import type { JourneyReport } from "#src/core/results/analysis-report.ts";
import { groupBy, indexById, sumBy } from "#src/core/util/collections.ts";

export interface TimedHop extends Placement {
  readonly id: string;
  readonly networkMs: number;
  readonly waitingMs: number;
  readonly serviceMs: number;
}

/** Lays out a journey's mean time per component in call order. Omits those that take no time, such as the client. */
export function waterfallHops({ flow, breakdown }: JourneyReport): readonly TimedHop[] {
  if (flow === undefined) return [];
  const hops = [...groupBy(breakdown, ({ node }) => ownerId(node))].map(([id, rows]) => ({
    id,
    networkMs: sumBy(rows, ({ networkMs }) => networkMs),
    waitingMs: sumBy(rows, ({ waitMs }) => waitMs ?? 0),
    serviceMs: sumBy(rows, ({ serviceMs }) => serviceMs),
  }));
  const times = hops.map((hop) => [hop.id, hop.networkMs + hop.waitingMs + hop.serviceMs] as const);
  const byId = indexById(hops);
  return [...placeComponents(flow.sequence, new Map(times.filter(([, ms]) => ms > 0)))].flatMap(([id, placement]) => {
    const hop = byId.get(id);
    return hop === undefined ? [] : { ...hop, ...placement };
  });
}
