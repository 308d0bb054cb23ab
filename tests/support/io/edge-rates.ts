import type { Design } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { unroundedCallRates } from "../call-rates.ts";

/** Returns the calls per second between components, as in `{ "api>redis": 100 }`. Omits idle connections. */
export function edgeRatesOf(design: Design): Readonly<Record<string, number>> {
  const rates = new Map<string, number>();
  for (const [id, callsPerSecond] of unroundedCallRates(design)) {
    const { source = "", target = "" } = design.edges.get(id) ?? {};
    const key = [source, target].map((end) => design.nodes.get(end)?.name?.toLowerCase()).join(">");
    if (callsPerSecond > 0) rates.set(key, (rates.get(key) ?? 0) + callsPerSecond);
  }
  return Object.fromEntries([...rates].map(([key, rate]) => [key, roundToDigits(roundToDigits(rate, 6), 3)]));
}
