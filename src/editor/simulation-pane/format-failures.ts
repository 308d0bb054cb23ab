import { defaultEffectAmounts } from "#src/analysis/compile/scenario.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatMultiple } from "#src/core/util/format.ts";

/** Names an effect without its target, such as "outage". */
export function formatFailureType({ type, amount }: ScenarioEffect): string {
  switch (type) {
    case "down":
      return amount === undefined ? "outage" : "instance failure";
    case "slow":
      return "slowdown";
    case "errors":
      return "errors";
    case "cold":
      return "flush";
    case "partition":
      return "partition";
    case "release":
      return "deployment";
    case "scale":
      return "scaling";
    case "traffic":
      return `${formatMultiple(amount ?? defaultEffectAmounts.traffic)} traffic`;
  }
}

/** For example: "Seat cache outage", or "Seat cache outage and 2 more". Returns null if there are no effects. */
export function formatFailures(design: Design, effects: readonly ScenarioEffect[]): string | null {
  const [first, ...others] = new Set(effects.map((effect) => formatFailure(design, effect)));
  if (first === undefined) return null;
  return others.length === 0 ? first : `${first} and ${others.length} more`;
}

function formatFailure(design: Design, effect: ScenarioEffect): string {
  const { target } = effect;
  if (target === undefined) return formatFailureType(effect);
  return `${design.edges.has(target) ? edgeName(design, target) : nodeName(design, target)} ${formatFailureType(effect)}`;
}
