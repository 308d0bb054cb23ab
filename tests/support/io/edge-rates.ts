import { catalog } from "#library/catalog.ts";
import { prepareAnalysis, reportAt } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

/** Low enough that overload clips no rate. */
const load = 1e-4;

export function lowLoadReport(design: Design) {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return reportAt(prepared.value, load);
}

/** Returns the calls per second between components, as in `{ "api>redis": 100 }`. Omits idle connections. */
export function edgeRatesOf(design: Design): Readonly<Record<string, number>> {
  const rates = new Map<string, number>();
  for (const { id, callsPerSecond } of lowLoadReport(design).edges) {
    const { source = "", target = "" } = design.edges.get(id) ?? {};
    const key = [source, target].map((end) => design.nodes.get(end)?.name?.toLowerCase()).join(">");
    if (callsPerSecond > 0) rates.set(key, (rates.get(key) ?? 0) + callsPerSecond / load);
  }
  return Object.fromEntries([...rates].map(([key, rate]) => [key, roundToDigits(roundToDigits(rate, 6), 3)]));
}
