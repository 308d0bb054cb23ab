import type { PricedResource, PriceListName } from "#src/core/design/prices.ts";

/**
 * Cost of a 730-hour month in US dollars. Capacity is billed as provisioned for the peak. Usage is billed at the mean
 * rate, which is the current rate divided by `peakFactor`.
 */
export interface CostReport {
  readonly priceList: PriceListName;
  /** Total of all known prices, or null if no node has one. */
  readonly monthlyTotal: number | null;
  /** The usage-based portion: requests, data transfer, and function time. */
  readonly monthlyByUse: number;
  /** Peak-to-mean traffic ratio. If unset, it's a typical value if the requirements give a user count, or else 1. */
  readonly peakFactor: number;
  /** Cost at twice the load, with enough instances to meet the utilization target. */
  readonly doubledMonthlyTotal: number | null;
  readonly lines: readonly CostLine[];
}

/** The cost of one resource for a node or edge, or a node's manually entered cost. */
export interface CostLine {
  readonly id: string;
  readonly of: "node" | "edge";
  /** Null for a manually entered monthly cost. */
  readonly resource: PricedResource | null;
  readonly paidFor: "capacity" | "use";
  /** Monthly quantity in the price's unit. Null if unknown or for a manually entered cost. */
  readonly quantity: number | null;
  /** US dollars per unit, averaged over volume tiers for the whole design. Null if unknown. */
  readonly price: number | null;
  /** Null if the quantity or price is unknown. */
  readonly monthlyCost: number | null;
}
