import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { MonthlyUsage, ResourceUse } from "#src/core/component-api/cost.ts";
import { borrowsPrices } from "#src/core/component-api/deployment/product-cost.ts";
import {
  citePrice,
  customPriceSource,
  estimateLabel,
  meanPrice,
  type Price,
  type PriceList,
} from "#src/core/component-api/prices/price.ts";
import { priceLists, sellsResource } from "#src/core/component-api/prices/price-lists.ts";
import { type PurchaseOption, purchaseOptionOf } from "#src/core/component-api/prices/purchase-options.ts";
import { resources } from "#src/core/component-api/prices/resources.ts";
import {
  committedResources,
  defaultPriceList,
  type PricedResource,
  type Prices,
  type Seller,
} from "#src/core/design/prices.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { addTo } from "#src/core/util/collections.ts";
import { capitalize, formatPercent } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { PriceBasis } from "./price-basis.ts";

export interface BilledUsage extends MonthlyUsage {
  /** Set if `storedBytes` is a forecast. */
  readonly storedAfterDays?: number;
}

/**
 * Returns a node's monthly cost items at the design's prices. A user-entered cost replaces all of them.
 * @param basis Without it, only the node's own machine, hosting, or managed service selects a vendor.
 */
export function nodeCostItems(
  prices: Prices | undefined,
  { node, kind, rawSettings }: Pick<ResolvedNode, "node" | "kind" | "rawSettings">,
  use: BilledUsage,
  basis: PriceBasis = {},
): readonly CostLine[] {
  const { id, monthlyCost } = node;
  if (monthlyCost === undefined) {
    const isGuessed = node.guessed?.["pricePerCall"] !== undefined;
    // The user's price for third-party calls overrides a product's guessed price.
    const isOverridden = isGuessed && prices?.own?.["external-call"] !== undefined;
    const { uses, vendor } = kind.cost(isOverridden ? { ...node.settings, pricePerCall: null } : rawSettings, use);
    const details = {
      isBorrowed: borrowsPrices(kind.id, node.settings),
      ...(isGuessed && { priceSource: "Estimate: the product's usual price per call." }),
    };
    const option = purchaseOptionOf(kind.resolve(rawSettings)["billingMode"], uses[0]?.resource, prices);
    const terms = { vendor: vendor ?? basis.vendor, operator: basis.operator, option };
    return uses
      .flatMap((each) => billedUses(prices, each, each.vendor ?? vendor))
      .map((each) => pricedCostItem(prices, { id, of: "node" }, { ...withHorizonLabel(each, use), ...details }, terms));
  }
  const citation = citePrice(customPriceSource);
  return [{ id, of: "node", resource: null, paidFor: "capacity", quantity: null, price: null, monthlyCost, citation }];
}

function withHorizonLabel(use: ResourceUse, { storedAfterDays }: BilledUsage): ResourceUse {
  const { title, unit } = resources[use.resource];
  if (storedAfterDays === undefined || (use.unit ?? unit) !== "GB-month") return use;
  return { ...use, label: `${use.label ?? title} after ${formatQuantity(storedAfterDays / 365, "year")}` };
}

/** Replaces an item that has its own price with its list-priced equivalent if the user's prices apply to it. */
function billedUses(prices: Prices | undefined, use: ResourceUse, vendor: Seller | undefined): readonly ResourceUse[] {
  const { listed } = use;
  if (prices === undefined || listed === undefined) return [use];
  const isOtherList = vendor !== undefined && (prices.list ?? vendor) !== vendor;
  return isOtherList || [use, ...listed].some(({ resource }) => prices.own?.[resource] !== undefined) ? listed : [use];
}

/** Cloudflare's list covers only some resources, and a product's own price isn't from it. */
function sellerOf(use: ResourceUse, { vendor }: PriceBasis): Seller | undefined {
  if (use.vendor !== undefined || vendor === undefined) return use.vendor;
  const hasOtherPrice = use.price !== undefined && vendor === "cloudflare";
  return sellsResource(vendor, use.resource) && !hasOtherPrice ? vendor : undefined;
}

function estimatedFrom(source: string, reason: string): string {
  const basis = source.replace(new RegExp(`^${estimateLabel}: `), "");
  return `${estimateLabel}: ${reason} ${capitalize(basis)}`;
}

function discountedSource(source: string, { id, discount, source: reason }: PurchaseOption): string {
  return estimatedFrom(source, `${formatPercent(discount)} off for ${id} capacity. ${reason}`);
}

export function pricedCostItem(
  prices: Prices | undefined,
  owner: Pick<CostLine, "id" | "of">,
  use: ResourceUse,
  terms: PriceBasis & { readonly option?: PurchaseOption | undefined },
): CostLine {
  const vendor = sellerOf(use, terms);
  const { resource, paidFor, label, unit, priceSource = "The vendor's list price." } = use;
  const listed = priceOf(prices, resource, vendor);
  const { quantity, factors } = withSizeUnits(use, listed);
  // The user's price is per unit of the resource, so it can't replace a price in another unit.
  const isListed = use.price === undefined || (listed.isOwn && unit === undefined);
  const fullPrice = isListed ? listed.value : (use.price ?? null);
  // The user's own price is what they pay, so it already includes any discount.
  const isDiscounted = committedResources.has(resource) && !(isListed && listed.isOwn);
  const option = isDiscounted ? terms.option : undefined;
  const discount = isDiscounted ? (option?.discount ?? prices?.discount ?? 0) : 0;
  const price = fullPrice && fullPrice * (1 - discount);
  const priceRange: CostLine["priceRange"] =
    option && fullPrice
      ? [fullPrice * (1 - option.discountRange[1]), fullPrice * (1 - option.discountRange[0])]
      : use.priceRange;
  // Zero usage and free resources cost nothing, even if the other factor is unknown.
  const isFree = quantity === 0 || price === 0;
  const monthlyCost = isFree ? 0 : price === null || quantity === null ? null : quantity * price;
  const source = isListed ? listSource(prices, use, vendor) : priceSource;
  const isOperatorPrice = vendor === "cloudflare" && (!isListed || prices?.list === undefined);
  const substituteFor = price === null || source === customPriceSource || isOperatorPrice ? undefined : terms.operator;
  const cited = option ? discountedSource(source, option) : source;
  const citation = citePrice(
    substituteFor === undefined ? cited : estimatedFrom(cited, `a substitute for the price of ${substituteFor}.`),
  );
  const list = isListed ? priceListOf(prices, vendor).name : vendor;
  const hasList = list !== undefined && source !== customPriceSource;
  return {
    id: owner.id,
    of: owner.of,
    resource,
    paidFor,
    quantity,
    price,
    monthlyCost,
    ...(discount > 0 && { discount }),
    ...(option !== undefined && { purchaseOption: option.id }),
    ...(substituteFor !== undefined && { substituteFor }),
    ...(label !== undefined && { label }),
    ...(unit !== undefined && { unit }),
    ...(factors !== undefined && { factors }),
    ...(vendor !== undefined && (!isListed || (prices?.list === undefined && !listed.isOwn)) && { vendor }),
    ...(!isListed && { priceSource }),
    ...(priceRange !== undefined && { priceRange }),
    ...(price !== null && { citation: { ...citation, ...(hasList && { list }) } }),
  };
}

function withSizeUnits(use: ResourceUse, { unitBytes, isProrated }: Price): Pick<ResourceUse, "quantity" | "factors"> {
  const { payload, quantity, resource } = use;
  if (!payload || !quantity || !unitBytes || payload.bytes <= unitBytes) return use;
  const size = payload.bytes / unitBytes;
  const units = 1 + payload.fraction * ((isProrated ? size : Math.ceil(size)) - 1);
  const requests = { value: quantity, unit: resources[resource].unit };
  return { quantity: quantity * units, factors: [requests, { value: units, unit: "size units" }] };
}

function listSource(prices: Prices | undefined, { resource, isBorrowed }: ResourceUse, vendor?: Seller): string {
  if (prices?.own?.[resource] !== undefined) return customPriceSource;
  const list = priceListOf(prices, vendor);
  const { region, date, source, isEstimate } = list.prices[resource];
  const text = `${list.title}, ${region}, ${date}. ${source}`;
  if (isEstimate) return `${estimateLabel}: ${text}`;
  const isTypical = isBorrowed || (vendor && priceLists[vendor] !== list);
  return isTypical ? `${estimateLabel}: a typical service's price. ${text}` : text;
}

/**
 * Returns a function that reprices an item at the average price for its resource's total usage, because each vendor
 * applies volume tiers to its whole bill.
 */
export function createVolumePricer(
  prices: Prices | undefined,
  items: readonly CostLine[],
): (item: CostLine) => CostLine {
  const tieredPriceOf = ({ resource, vendor, priceSource }: CostLine): Price | null => {
    if (resource === null || priceSource !== undefined || prices?.own?.[resource] !== undefined) return null;
    const price = priceListOf(prices, vendor).prices[resource];
    return price.tiers === undefined ? null : price;
  };
  const totals = new Map<Price | null, number>();
  for (const item of items) addTo(totals, tieredPriceOf(item), item.quantity ?? 0);
  return (item) => {
    const tiered = tieredPriceOf(item);
    const price = tiered && meanPrice(tiered, totals.get(tiered) ?? 0);
    if (price === null || price === item.price || item.quantity === null) return item;
    return { ...item, price, monthlyCost: item.quantity * price };
  };
}

/** Sums the known costs. Returns null if no cost is known. */
export function sumCosts(items: readonly CostLine[]): number | null {
  let sum: number | null = null;
  for (const { monthlyCost } of items) if (monthlyCost !== null) sum = (sum ?? 0) + monthlyCost;
  return sum;
}

export function sumCostsOrZero(items: readonly CostLine[]): number | null {
  return items.length === 0 ? 0 : sumCosts(items);
}

/** Returns the price list that the user chose, or else the vendor's. */
function priceListOf(prices: Prices | undefined, vendor?: Seller): PriceList {
  return priceLists[prices?.list ?? vendor ?? defaultPriceList];
}

/** Returns the design's custom price for a resource, or else the price from its price list. */
export function priceOf(
  prices: Prices | undefined,
  resource: PricedResource,
  vendor?: Seller,
): Price & { readonly isOwn: boolean } {
  const listed = priceListOf(prices, vendor).prices[resource];
  const customPrice = prices?.own?.[resource];
  if (customPrice === undefined) return { ...listed, isOwn: false };
  return { ...listed, value: customPrice, tiers: [], source: customPriceSource, isOwn: true };
}
