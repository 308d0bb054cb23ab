import { catalog } from "#library/catalog.ts";
import { otherHostIn, otherVendorIn, vendorOfProduct } from "#src/core/component-api/prices/vendors.ts";
import type { Settings } from "#src/core/design/document.ts";
import { parseName } from "./parse-name.ts";

/**
 * Returns the `vendor` setting that a name implies, if any. The preset can't decide it, because the products of several
 * vendors share presets.
 */
export function vendorForName(name: string, kindId: string): Settings {
  const role = catalog.get(kindId)?.role;
  if (role === "external" || role === "source" || role === "container") return {};
  const { entries, words } = parseName(name);
  const products = entries.filter(({ kind, nameClass }) => kind === kindId && nameClass === "product");
  // "Azure queue" runs on Azure, but "Google login service" needn't run on Google Cloud.
  const clouds = role === "server" ? [] : ["amazon", "azure", "google"].filter((word) => words.has(word));
  const vendor = [...clouds, ...products.map(({ spelling }) => spelling)].map(vendorOfProduct).find(Boolean);
  if (vendor !== undefined) return { vendor };
  if (role !== "server" && products.length === 0 && words.has("cloudflare")) return { vendor: "cloudflare" };
  const isOtherProduct = products.some(({ spelling }) => kindId === "cdn" || otherVendorIn(spelling) !== undefined);
  return isOtherProduct || otherHostIn(name) !== undefined ? { vendor: "other" } : {};
}
