import { containersOf, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { isVendor, otherHostIn, otherVendorIn, vendorOfProduct } from "#src/core/component-api/prices/vendors.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import type { Seller, Vendor } from "#src/core/design/prices.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";

/** Says whose prices a component has. */
export interface PriceBasis {
  /** The vendor whose list applies, unless the design has a price list. Without one, the neutral list applies. */
  readonly vendor?: Seller | undefined;
  /** The name of the vendor that runs it, unless that's AWS, Google Cloud, or Azure. Any other price is a substitute. */
  readonly operator?: string | undefined;
}

const cloudflare: PriceBasis = { vendor: "cloudflare", operator: priceLists.cloudflare.title };

const costVendors = new WeakMap<object, { readonly vendor: Seller | undefined }>();
const groupBases = new WeakMap<DesignNode, PriceBasis>();

/**
 * The component's Vendor setting decides who runs it, or else the innermost group that names a vendor. Its machine,
 * hosting, or managed service has only its own vendor's prices, whoever runs it.
 */
export function priceBasisOf(design: Design, resolved: ResolvedNode): PriceBasis {
  const { kind, rawSettings } = resolved;
  const settings = kind.resolve(rawSettings);
  const { vendor } = costVendors.getOrInsertComputed(settings, () => ({
    vendor: kind.cost(rawSettings, idleMonth).vendor,
  }));
  const isThirdParty = kind.role === "external" || kind.role === "source";
  if (isThirdParty || isVendor(settings["vendor"])) return { vendor };
  const named = namedBasis(design, resolved.node, settings["vendor"]);
  return { vendor: vendor ?? named?.vendor, operator: named?.operator };
}

function namedBasis(design: Design, node: DesignNode, vendorSetting: unknown): PriceBasis | undefined {
  if (vendorSetting === "cloudflare") return cloudflare;
  const group = enclosingBasis(design, node);
  if (vendorSetting !== "other") return group;
  const id = ownerId(node.id);
  const name = nodeName(design, id);
  const product = design.nodes.get(id)?.product;
  return { operator: otherVendorIn(`${product ?? ""} ${name}`) ?? group?.operator ?? product ?? name };
}

function enclosingBasis(design: Design, node: DesignNode): PriceBasis | undefined {
  return containersOf(design.nodes, node)
    .map((container) => groupBases.getOrInsertComputed(container, () => groupBasis(container)))
    .find(({ vendor, operator }) => vendor ?? operator);
}

/** Returns the cloud of a component's provider group, if it sells machines. */
export function groupCloudOf(design: Design, node: DesignNode): Vendor | undefined {
  const vendor = enclosingBasis(design, node)?.vendor;
  return isVendor(vendor) ? vendor : undefined;
}

function groupBasis(group: DesignNode): PriceBasis {
  const name = recordName(group);
  const operator = otherHostIn(name);
  if (operator !== undefined) return { operator };
  const vendor = vendorOfProduct(name);
  if (vendor === "cloudflare") return cloudflare;
  // Another group can be named after one product in it, as in "Lambda workers".
  return group.kind === "provider" ? { vendor } : {};
}
