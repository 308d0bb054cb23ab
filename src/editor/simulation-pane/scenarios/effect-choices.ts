import { catalog } from "#library/catalog.ts";
import { resolveZones, spreadZones } from "#src/analysis/compile/resolve/zone-losses.ts";
import { zoneCountOf } from "#src/analysis/compile/resolve/zone-placement.ts";
import { edgeName } from "#src/analysis/what-if/format-effect.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { parseZoneId } from "#src/core/design/ids.ts";
import { nodeName } from "#src/core/design/names.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { withoutShapes } from "#src/core/design/style/shapes.ts";
import { definedFields, findById, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

type EffectType = ScenarioEffect["type"];

/** A failure or load change that the UI offers for a scenario. Several choices can map to one stored effect type. */
export type EffectChoice =
  | "part-down"
  | "instances-down"
  | "zone-down"
  | "slow"
  | "errors"
  | "edge-cut"
  | "cut-off"
  | "cold"
  | "traffic"
  | "release"
  | "scale";

interface EffectAmountField {
  readonly label: string;
  readonly unit: string;
  /** The default, in the displayed unit. */
  readonly defaultValue: number;
  readonly min: number;
  readonly max: number;
  readonly integer: boolean;
  /** Multiplies the stored value to give the displayed value, such as 100 for a percentage. */
  readonly scale: number;
}

interface ChoiceDetails {
  readonly type: EffectType;
  readonly label: string;
  /** The type of target. Null if the effect applies to all traffic. */
  readonly targetType: "part" | "served-part" | "scaling-part" | "container" | "edge" | "cache" | null;
  readonly amount?: EffectAmountField;
}

const instances = { label: "Instances", min: 1, max: 100_000, integer: true, scale: 1 } as const;
const factor = { unit: "×", min: 0, max: 1_000_000, integer: false, scale: 1 } as const;

export const effectChoices: Readonly<Record<EffectChoice, ChoiceDetails>> = {
  "part-down": { type: "down", label: "Component outage", targetType: "part" },
  "instances-down": {
    type: "down",
    label: "Instance failure",
    targetType: "served-part",
    amount: { ...instances, unit: "down", defaultValue: 1 },
  },
  "zone-down": { type: "down", label: "Zone or region outage", targetType: "container" },
  slow: {
    type: "slow",
    label: "Slowdown",
    targetType: "served-part",
    amount: { ...factor, label: "Slowdown factor", defaultValue: 10 },
  },
  errors: {
    type: "errors",
    label: "Errors",
    targetType: "part",
    amount: { label: "Error rate", unit: "%", defaultValue: 50, min: 0, max: 100, integer: false, scale: 100 },
  },
  "edge-cut": { type: "partition", label: "Connection failure", targetType: "edge" },
  "cut-off": { type: "partition", label: "Network partition", targetType: "part" },
  cold: { type: "cold", label: "Cache flush", targetType: "cache" },
  traffic: {
    type: "traffic",
    label: "Load change",
    targetType: null,
    amount: { ...factor, label: "Load multiplier", defaultValue: 3 },
  },
  release: {
    type: "release",
    label: "Rolling deployment",
    targetType: "served-part",
    amount: { ...instances, unit: "at a time", defaultValue: 1 },
  },
  scale: {
    type: "scale",
    label: "Scheduled scaling",
    targetType: "scaling-part",
    amount: { ...instances, unit: "minimum", defaultValue: 10 },
  },
};

/** Whether the effect has a duration. A cache flush has none, because the cache refills automatically. */
export const hasEnd = (type: EffectType): boolean => type !== "cold";

export const choiceOrder = Object.keys(effectChoices).filter(isChoice);

function isChoice(name: string): name is EffectChoice {
  return Object.hasOwn(effectChoices, name);
}

/** Returns the scenario editor's menu choice, such as "zone-down", for a stored effect. */
export function effectChoiceOf(design: Design, effect: ScenarioEffect): EffectChoice {
  switch (effect.type) {
    case "down": {
      const kind = kindOfNode(design, catalog, effect.target ?? "");
      if (kind?.isContainer ?? parseZoneId(effect.target ?? "") !== null) return "zone-down";
      return effect.amount === undefined ? "part-down" : "instances-down";
    }
    case "partition":
      return design.edges.has(effect.target ?? "") ? "edge-cut" : "cut-off";
    default:
      return effect.type;
  }
}

interface EffectTarget {
  readonly id: string;
  readonly name: string;
}

/** Lists the zones that the design's zone counts use. */
export const spreadZonesOf = memoize((design: Design): readonly string[] => {
  const hasCount = [...design.nodes.values()].some((node) => zoneCountOf(design, node) !== null);
  const resolved = hasCount ? resolveZones(design, catalog) : null;
  return resolved === null ? [] : spreadZones(resolved);
});

/** Returns true if this type of effect can apply to the component or connection. */
export function appliesTo(design: Design, choice: EffectChoice, id: string): boolean {
  const { targetType } = effectChoices[choice];
  if (targetType === "edge") return design.edges.has(id) && design.edges.get(id)?.drawnOnly !== true;
  if (targetType === "container" && spreadZonesOf(design).includes(id)) return true;
  const node = withoutShapes(design).nodes.get(id);
  const kind = catalog.get(node?.kind ?? "");
  if (targetType === null || node === undefined || kind === undefined) return false;
  // The outage of an empty group would report no errors, as if the design had survived it.
  if (targetType === "container")
    return kind.isContainer && [...design.nodes.values()].some(({ parent }) => parent === id);
  if (choice === "cut-off") return kind.role !== "source";
  if (kind.isContainer || kind.role === "source") return false;
  if (targetType === "cache") return kind.hitRatio(node.settings ?? {}) !== null;
  if (targetType === "scaling-part") return kind.serving(node.settings ?? {})?.autoscaling !== undefined;
  return targetType === "part" || kind.serving(node.settings ?? {}) !== null;
}

/** Returns the items that this type of effect can apply to, in the design's order. */
export function findEffectTargets(design: Design, choice: EffectChoice): readonly EffectTarget[] {
  const isEdge = effectChoices[choice].targetType === "edge";
  return unique(isEdge ? design.edges.keys() : [...spreadZonesOf(design), ...design.nodes.keys()])
    .filter((id) => appliesTo(design, choice, id))
    .map((id) => ({ id, name: isEdge ? edgeName(design, id) : nodeName(design, id) }));
}

/** Builds an effect with the default amount. Without `forMs`, it lasts until the end of the run. */
export function buildEffect(choice: EffectChoice, target?: string, forMs?: number): Omit<ScenarioEffect, "atMs"> {
  const { type, amount } = effectChoices[choice];
  return {
    type,
    ...definedFields({ target }),
    ...(amount && { amount: amount.defaultValue / amount.scale }),
    ...(forMs !== undefined && hasEnd(type) && { forMs }),
  };
}

/**
 * Changes an effect's type and resets its amount to the default. Keeps the timing, and the target if it's still valid.
 */
export function withChoice(design: Design, effect: ScenarioEffect, choice: EffectChoice): ScenarioEffect | null {
  const targets = findEffectTargets(design, choice);
  const target = findById(targets, effect.target) ?? targets[0];
  if (effectChoices[choice].targetType !== null && target === undefined) return null;
  return { ...buildEffect(choice, target?.id, effect.forMs), ...definedFields({ atMs: effect.atMs }) };
}
