import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { filterKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { ComponentKind } from "../kind.ts";
import { type Product, speedSettings } from "./product.ts";

/**
 * In design format 1, a preset could copy its product's speed into a component, where no machine changes it. This
 * selects the product instead. A user can type the same numbers, so they stay unless the product gives the same model.
 */
export function upgradeSettings(kind: ComponentKind, node: DesignNode): Settings | undefined {
  const { settings = {} } = node;
  const isMeasured = node.calibrated !== undefined || node.ranges !== undefined;
  const product = "productId" in settings || isMeasured ? undefined : findCopiedProduct(kind, node);
  if (product === undefined) return node.settings;
  const copiedKeys = speedKeysOf(product);
  const upgraded = { ...filterKeys(settings, (key) => !copiedKeys.includes(key)), productId: product.id };
  return isSameModel(kind, settings, upgraded) ? upgraded : node.settings;
}

function findCopiedProduct({ products }: ComponentKind, node: DesignNode): Product | undefined {
  const entered = userSettings(node);
  const matches = products.filter((product) => {
    const keys = speedKeysOf(product);
    // One value alone can equal the user's own by chance.
    return keys.length > 1 && keys.every((key) => entered[key] === product.settings[key]);
  });
  if (matches.length < 2) return matches[0];
  // Several products can have the same speed, and only the name tells them apart.
  const name = node.product ?? node.name ?? "";
  return matches.find(({ title }) => name.includes(title));
}

function speedKeysOf({ settings }: Product): readonly string[] {
  return speedSettings.filter((key) => key in settings);
}

function isSameModel(kind: ComponentKind, before: Settings, after: Settings): boolean {
  if (kind.check(before).length > 0 || kind.check(after).length > 0) return false;
  const modelOf = (settings: Settings): object => ({ ...kind.resolve(settings), productId: null });
  return sameJson(modelOf(before), modelOf(after));
}
