// The upgrade to design format 2 for the values that presets and inference once copied into a component.

import { omit } from "#src/core/design/commands/command-result.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { filterKeys, type UnknownRecord } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { type Product, speedSettings } from "./deployment/product.ts";
import type { ComponentKind } from "./kind.ts";

/** Limits that presets wrote, although their vendors publish none, by preset ID. */
const inventedLimits: Readonly<Record<string, Settings>> = {
  "authentication-service/auth0": { rateLimitPerSecond: 100 },
  "authentication-service/okta": { rateLimitPerSecond: 100 },
  "external-api/language-model": { rateLimitPerSecond: 10 },
  "notification-provider/amazon-ses": { rateLimitPerSecond: 14 },
  "notification-provider/mailgun": { rateLimitPerSecond: 100 },
  "object-storage/managed-object-storage": { concurrency: 11_000, capacityPerSecond: 110_000 },
  "payment-provider/paypal": { rateLimitPerSecond: 50 },
  "payment-provider/card-payments-in-europe": { rateLimitPerSecond: 100 },
};

export function upgradeComponent(kind: ComponentKind, stored: DesignNode): DesignNode {
  if (kind.check(stored.settings).length > 0) return stored;
  const node = markInventedLimit(kind, dropGuessedTimeout(keepPoolerType(stored)));
  return selectCopiedProduct(kind, node);
}

const poolerName = /pool|bouncer|proxy|pgcat|odyssey|hyperdrive|supavisor/i;

/** A name such as "PgBouncer" once gave a shard router. Guessing its type again would add a pool, and change results. */
function keepPoolerType(node: DesignNode): DesignNode {
  const { kind, name, product, settings = {} } = node;
  const isPooler = kind === "shard-router" && !("keyPlacement" in settings) && poolerName.test(`${name} ${product}`);
  return isPooler ? confirmGuesses(node, ["kind"]) : node;
}

/** The analysis takes a queue's default visibility timeout from its product. A stored one counts as the user's. */
function dropGuessedTimeout(node: DesignNode): DesignNode {
  const key = "visibilityTimeoutMs";
  if (!isGuessed(node, key)) return node;
  return { ...node, settings: omit(node.settings ?? {}, key), guessed: omit(node.guessed ?? {}, key) };
}

/** As a guess, a rate limit is an estimate that can't fail a design, and a capacity is no limit. */
function markInventedLimit({ presets }: ComponentKind, node: DesignNode): DesignNode {
  const entered = userSettings(node);
  const [limit] = presets.flatMap(({ id, settings }) => {
    const invented = inventedLimits[id];
    return invented && hasValues(entered, { ...settings, ...invented }) ? [invented] : [];
  });
  if (limit === undefined) return node;
  const marks = Object.fromEntries(Object.keys(limit).map((key) => [key, "preset"]));
  return { ...node, guessed: { ...node.guessed, ...marks } };
}

/** Replaces a speed that a preset copied from its product with the product, if that gives the same model. */
function selectCopiedProduct(kind: ComponentKind, node: DesignNode): DesignNode {
  const { settings = {}, calibrated, ranges } = node;
  if ("productId" in settings || calibrated !== undefined || ranges !== undefined) return node;
  const isNamed = ({ title }: Product): boolean => node.name?.includes(title) === true;
  // A type lists its generic product last.
  const candidates = [...kind.products.filter(isNamed), ...kind.products.toReversed()];
  for (const product of candidates.filter((each) => hasSpeedOf(each, userSettings(node)))) {
    const upgraded = { ...filterKeys(settings, (key) => !(key in speedOf(product))), productId: product.id };
    if (!isSameModel(kind, settings, upgraded)) continue;
    // A user can type the same numbers, so more has to point to the product. A managed service's capacity would be a
    // false limit, and no machine would change the capacity of software.
    const isCopied = kind.isUnlimited(upgraded)
      ? isNamed(product) || hasPreset(kind, upgraded)
      : isNamed(product) && runsOnMachines(kind, upgraded);
    if (isCopied) return { ...node, settings: upgraded };
  }
  return node;
}

function hasPreset({ presets }: ComponentKind, settings: Settings): boolean {
  return presets.some(
    (preset) => "productId" in preset.settings && hasValues(settings, omit(preset.settings, "vendor")),
  );
}

function speedOf({ settings }: Product): UnknownRecord {
  return filterKeys(settings, (key) => speedSettings.includes(key));
}

/** One value alone can equal the user's own by chance. */
function hasSpeedOf(product: Product, entered: Settings): boolean {
  const speed = speedOf(product);
  return Object.keys(speed).length > 1 && hasValues(entered, speed);
}

function hasValues(settings: Settings, values: UnknownRecord): boolean {
  return Object.entries(values).every(([key, value]) => sameJson(settings[key], value));
}

function runsOnMachines(kind: ComponentKind, settings: Settings): boolean {
  const deployment = kind.deployment(settings);
  return deployment !== null && !deployment.hasFixedSize && !deployment.isEmbedded;
}

function isSameModel(kind: ComponentKind, before: Settings, after: Settings): boolean {
  if (kind.check(after).length > 0) return false;
  const modelOf = (settings: Settings): object => ({
    settings: omit(kind.resolve(settings), "productId"),
    serving: kind.serving(settings),
    reliability: kind.reliability(settings),
    isUnlimited: kind.isUnlimited(settings),
  });
  return sameJson(modelOf(before), modelOf(after));
}
