import { hasUnknownCapacity } from "#src/core/component-api/deployment/unknown-limits.ts";
import type { ComponentKind, Preset } from "#src/core/component-api/kind.ts";
import { hasPresetValue } from "#src/core/component-api/replication.ts";
import { withExpectedFailures } from "#src/core/component-api/sla.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { factRule, userSettings } from "#src/core/design/guesses.ts";
import { filterKeys } from "#src/core/util/collections.ts";

const expectedKinds = new WeakMap<ComponentKind, ComponentKind>();

/**
 * Returns the type whose reliability is the node's expected one. A type describes a managed service by its SLA, which
 * is the expectation only if the user set another than the product's own, or for a third party, whose record is unknown.
 */
export function withExpectedReliability(node: DesignNode, kind: ComponentKind): ComponentKind {
  if (kind.reliability(node.settings).sla === undefined) return kind;
  if (kind.role === "external" || hasSetAvailability(node, kind)) return kind;
  return expectedKinds.getOrInsertComputed(kind, () => ({
    ...kind,
    reliability: (raw: unknown) => withExpectedFailures(kind.reliability(raw)),
  }));
}

const slaKey = "promisedAvailability";

function hasSetAvailability(node: DesignNode, kind: ComponentKind): boolean {
  const entered = userSettings(node);
  if (slaKey in entered) return !hasOwnSla(node, kind);
  return "mtbfHours" in entered || "mttrMinutes" in entered;
}

/** Whether the SLA is the one that the product has anyway, so that it makes no difference who entered it. */
function hasOwnSla(node: DesignNode, kind: ComponentKind): boolean {
  const { settings = {} } = node;
  const withoutSla = filterKeys(settings, (key) => key !== slaKey);
  if (kind.reliability(withoutSla).sla === settings[slaKey]) return true;
  // Software on machines has no SLA, so a guessed product doesn't make it a managed service.
  const values = kind.deployment(settings) === null ? settings : userSettings(node);
  return kind.presets.some((preset) => isSlaCopied(preset, values));
}

/** A name or a choice copies a preset's values into the settings. Most are still there after the user edits some. */
function isSlaCopied({ settings }: Preset, entered: Settings): boolean {
  if (settings[slaKey] !== entered[slaKey]) return false;
  const others = Object.keys(settings).filter((key) => key !== slaKey);
  const equal = others.filter((key) => hasPresetValue(entered[key], settings[key]));
  return others.length === 0 || equal.length > others.length / 2;
}

/** Whether a node probably has a limit, but neither the user nor its vendor gives it, so the analysis can't check it. */
export function isLimitUnknown(node: DesignNode, kind: ComponentKind): boolean {
  if (!kind.hasUnknownLimit(node.settings)) return false;
  // A rate limiter's capacity says nothing about its limit.
  return !kind.isUnlimited(node.settings) || hasUnlimitedCapacity(node, kind);
}

/** Whether a vendor runs a node without a published capacity, and none is set. */
export function hasUnlimitedCapacity(node: DesignNode, kind: ComponentKind): boolean {
  if (!kind.isUnlimited(node.settings)) return false;
  const entered = userSettings(node);
  const isSet = (key: string): boolean => key in entered || node.guessed?.[key] === factRule;
  // A store whose shards or nodes the user counts doesn't scale by itself.
  if (kind.role === "store" && isSet("instances") && hasOwnCount(node, kind)) return false;
  if (!isSet("capacityPerSecond") && !isSet("concurrency")) return true;
  // The preset of a third-party service states a capacity only to give its service time.
  const isFromPreset = ({ settings }: Preset): boolean =>
    ["capacityPerSecond", "concurrency"].every((key) => key in settings && settings[key] === entered[key]);
  return kind.role === "external" && kind.presets.some(isFromPreset);
}

/** Confirming the count that a product's preset has anyway says nothing about its capacity. */
function hasOwnCount({ settings = {} }: DesignNode, { presets }: ComponentKind): boolean {
  const preset = presets.find((each) => each.settings["productId"] === settings["productId"]);
  return hasUnknownCapacity(settings) && settings["instances"] !== preset?.settings["instances"];
}
