import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatMultiple, formatPercent } from "#src/core/util/format.ts";
import { formatCountOf, formatQuantity } from "#src/core/util/plurals.ts";

/** Covers injected failures and their ends, but not the system's reactions. */
const sentences: Partial<Record<SimulationLogEntry["type"], (target: string, amount: number) => string>> = {
  down: (target, count) =>
    count === 0 ? `${target} is down` : `${formatCountOf(count, "instance")} of ${target} down`,
  up: (target) => `${target} recovered`,
  slow: (target, factor) => `${target} is ${formatMultiple(factor)} slower`,
  errors: (target, fraction) => `${formatPercent(fraction)} of requests to ${target} fail`,
  cold: (target) => `${target} is flushed`,
  traffic: (_, factor) => `Load ${formatMultiple(factor)}`,
  partition: (target) => `${target} is disconnected`,
  ended: (target) => `${target} is back to normal`,
};

/** A zone outage has an event for every component in the zone. */
const maxSentences = 3;

/** Describes the failures and recoveries of the latest moment that has any, such as "Link cache is down." */
export function describeLatestFailures(design: Design, events: readonly SimulationLogEntry[]): string {
  const latest = events.findLast(({ type }) => type in sentences);
  const texts = unique(
    events
      .filter(({ atSeconds }) => atSeconds === latest?.atSeconds)
      .flatMap(({ type, node, edge, amount }) => {
        const target = node !== null ? nodeName(design, node) : edge !== null ? edgeName(design, edge) : "Load";
        return sentences[type]?.(target, amount) ?? [];
      }),
  );
  const more = texts.length > maxSentences ? [formatQuantity(texts.length - maxSentences, "more change")] : [];
  return [...texts.slice(0, maxSentences), ...more].map((text) => `${text}.`).join(" ");
}
