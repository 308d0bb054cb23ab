import type { ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import type { MonthlyUsage, ResourceUse } from "#src/core/component-api/cost.ts";
import { meanPrice, type Price } from "#src/core/component-api/prices/price.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { defaultPriceList, type PricedResource, type Prices } from "#src/core/design/prices.ts";
import type { CostLine } from "#src/core/results/cost-report.ts";
import { addTo } from "#src/core/util/collections.ts";

/** Returns a node's monthly cost items at the design's prices. A user-entered cost replaces all of them. */
export function nodeCostItems(
  prices: Prices | undefined,
  { node, kind, rawSettings }: ResolvedNode,
  use: MonthlyUsage,
): readonly CostLine[] {
  const { id, monthlyCost } = node;
  if (monthlyCost === undefined) {
    return kind.cost(rawSettings, use).uses.map((each) => pricedCostItem(prices, { id, of: "node" }, each));
  }
  return [{ id, of: "node", resource: null, paidFor: "capacity", quantity: null, price: null, monthlyCost }];
}

export function pricedCostItem(
  prices: Prices | undefined,
  owner: Pick<CostLine, "id" | "of">,
  { resource, quantity, paidFor }: ResourceUse,
): CostLine {
  const price = priceOf(prices, resource).value;
  // Zero usage costs nothing, even if the price is unknown.
  const monthlyCost = quantity === 0 ? 0 : price === null || quantity === null ? null : quantity * price;
  return { id: owner.id, of: owner.of, resource, paidFor, quantity, price, monthlyCost };
}

/**
 * Returns a function that reprices an item at the average price for its resource's total usage, because providers apply
 * volume tiers to the whole bill.
 */
export function createVolumePricer(
  prices: Prices | undefined,
  items: readonly CostLine[],
): (item: CostLine) => CostLine {
  const totals = new Map<CostLine["resource"], number>();
  for (const { resource, quantity } of items) addTo(totals, resource, quantity ?? 0);
  const averagePrices = new Map(
    [...totals].map(([resource, total]) => [
      resource,
      resource === null ? null : meanPrice(priceOf(prices, resource), total),
    ]),
  );
  return (item) => {
    const price = averagePrices.get(item.resource) ?? null;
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

/** Returns the design's custom price for a resource, or else the price from its price list. */
export function priceOf(prices: Prices | undefined, resource: PricedResource): Price & { readonly isOwn: boolean } {
  const listed = priceLists[prices?.list ?? defaultPriceList].prices[resource];
  const customPrice = prices?.own?.[resource];
  if (customPrice === undefined) return { ...listed, isOwn: false };
  return {
    value: customPrice,
    region: "any",
    date: "",
    source: "Set in this design.",
    confidence: "published",
    isOwn: true,
  };
}
