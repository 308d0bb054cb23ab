import { addLines } from "./add-to-text.ts";
import type { Comparison } from "./compare-text.ts";
import { serviceRateKey, serviceRatesOf } from "./explicit-facts.ts";
import { type Patch, remove } from "./text-patches.ts";
import { writeRate } from "./write-lines.ts";

/** Corrects or removes statements such as "shoppers writes 40/s to order service". */
export function correctServiceRates({ parsed, mentions, design, wanted }: Comparison): readonly Patch[] {
  const [written, rates] = [serviceRatesOf(design), serviceRatesOf(wanted)];
  return (parsed.serviceRates ?? []).flatMap(({ at, rateAt, clientIndex, operation }) => {
    const [source = "", service = ""] = mentions.slice(clientIndex, clientIndex + 2).map(({ node }) => node);
    if (!wanted.nodes.has(source) || !wanted.nodes.has(service)) return remove(at);
    const key = serviceRateKey({ source, operation, service });
    const perSecond = rates.get(key)?.perSecond;
    if (written.get(key)?.perSecond === perSecond) return [];
    return perSecond === undefined ? remove(at) : { ...rateAt, text: writeRate(wanted, perSecond, 17) };
  });
}

export function addServiceRates(comparison: Comparison): readonly Patch[] {
  const { text, design, wanted, nameOf } = comparison;
  const written = serviceRatesOf(design);
  const lines = [...serviceRatesOf(wanted)].flatMap(([key, { source, operation, service, perSecond }]) => {
    const rate = writeRate(wanted, perSecond, 17);
    const phrase = operation === "read" ? `reads ${rate} from` : `writes ${rate} to`;
    const line = `${nameOf(source)} ${phrase} ${nameOf(service)}`;
    return written.has(key) || text.split("\n").includes(line) ? [] : line;
  });
  return addLines(comparison, lines);
}
