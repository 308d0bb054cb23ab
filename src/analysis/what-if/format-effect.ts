import { defaultEffectAmounts } from "#src/analysis/compile/scenario.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { formatDurationMs, formatMultiple, formatNumber, formatPercent } from "#src/core/util/format.ts";

/** Describes a scenario effect without its timing, such as "Link cache is down." */
export function describeEffect(design: Design, effect: ScenarioEffect): string {
  return formatEffect(design, effect, { is: " is", are: " are" });
}

function formatEffect(design: Design, effect: ScenarioEffect, { is, are }: Record<"is" | "are", string>): string {
  const { type, target = "", amount } = effect;
  const isEdge = design.edges.has(target);
  const name = isEdge ? edgeName(design, target) : nodeName(design, target);
  switch (type) {
    case "down":
      if (amount === undefined) return `${name}${is} down`;
      return amount === 1
        ? `1 instance of ${name}${is} down`
        : `${formatNumber(amount, { digits: 6 })} instances of ${name}${are} down`;
    case "slow":
      return `${name}${is} ${formatMultiple(amount ?? defaultEffectAmounts.slow)} slower`;
    case "errors":
      return `${formatPercent(amount ?? defaultEffectAmounts.errors)} of requests to ${name} fail`;
    case "cold":
      return `${name}${is} flushed`;
    case "release":
      return `${name} is redeployed, ${amount === undefined ? "25%" : formatNumber(amount, { digits: 6 })} at a time`;
    case "scale":
      return `${name} scales to ${amount === undefined ? "its maximum" : formatNumber(amount, { digits: 6 })} on a schedule`;
    case "traffic":
      return `Load ${formatMultiple(amount ?? defaultEffectAmounts.traffic)}${effect.journey ? ` on ${journeyPhrase(design, effect.journey)}` : ""}`;
    case "partition":
      return isEdge ? `${name}${is} disconnected` : `${name}${is} unreachable`;
  }
}

/** Returns a short label for a chart marker, such as "Link cache down." */
export function formatEffectLabel(design: Design, effect: ScenarioEffect): string {
  return formatEffect(design, effect, { is: "", are: "" });
}

/** Formats an effect's timing, such as "at 20 s, for 15 s." */
export function formatEffectTiming({ type, atMs = 0, forMs }: ScenarioEffect): string {
  const from = atMs === 0 ? "from the start" : `at ${formatDurationMs(atMs)}`;
  if (type === "cold") return atMs === 0 ? "at the start" : from;
  return `${from}, ${forMs === undefined ? "until the end" : `for ${formatDurationMs(forMs)}`}`;
}

/** Names a connection by its endpoints, such as "Redirect API to links." */
export function edgeName(design: Design, id: string): string {
  const edge = design.edges.get(id);
  if (edge === undefined) return id;
  const nameOf = (node: string) => nodeName(design, node);
  return `${nameOf(edge.source)} to ${nameOf(edge.target)}`;
}
