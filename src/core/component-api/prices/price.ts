import type { PricedResource, PriceListName, Seller } from "#src/core/design/prices.ts";
import type { PriceCitation } from "#src/core/results/cost-report.ts";

export interface Price {
  /** US dollars per unit, or null if unknown. */
  readonly value: number | null;
  /** Volume tiers in ascending order: a monthly quantity, and the unit price above it. Omitted for a flat price. */
  readonly tiers?: readonly (readonly number[])[];
  readonly region: string;
  /** The year and month when the price applied, or when an undated source was read. */
  readonly date: string;
  readonly source: string;
  /** True if the price is unverified, extrapolated, or borrowed from another region or vendor. */
  readonly isEstimate: boolean;
  /** A larger message is billed as several units. */
  readonly unitBytes?: number;
  /** True if those units aren't rounded up. */
  readonly isProrated?: boolean;
}

export interface PriceList {
  readonly name: PriceListName | Seller;
  readonly title: string;
  readonly prices: Readonly<Record<PricedResource, Price>>;
}

/** Returns the average unit price for a monthly quantity, with each unit billed at its tier. */
export function meanPrice({ value, tiers = [] }: Price, quantity: number): number | null {
  if (value === null) return null;
  return tiers.reduce(
    (mean, [beyond = 0, price = value], index) =>
      quantity > beyond ? mean - ((tiers[index - 1]?.[1] ?? value) - price) * (1 - beyond / quantity) : mean,
    value,
  );
}

export const customPriceSource = "Set in this design.";
/** Starts the source of every estimated price. */
export const estimateLabel = "Estimate";

/** Classifies the text of a source. Without a year and month, a price can't be checked, so it counts as an estimate. */
export function citePrice(source: string): PriceCitation {
  if (source === customPriceSource) return { status: "custom", source };
  const date = source.startsWith(estimateLabel) ? undefined : /\b20\d\d-\d\d\b/.exec(source)?.[0];
  return date === undefined ? { status: "estimate", source } : { status: "sourced", source, date };
}
