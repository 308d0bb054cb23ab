import type { PricedResource } from "#src/core/design/prices.ts";
import resourceTable from "./resources.json" with { type: "json" };

interface ResourceClass {
  readonly title: string;
  /** The unit that the price applies to. Requests are counted in millions, and a GB is 10⁹ bytes. */
  readonly unit: string;
}

/** Providers bill a month as 730 hours (8,760 hours / 12). */
export const hoursPerMonth = 730;
export const secondsPerMonth = hoursPerMonth * 3600;

export const resources: Readonly<Record<PricedResource, ResourceClass>> = resourceTable;

/** Formats a resource title for use mid-sentence: "virtual CPUs", "DNS zones". */
export function resourceInSentence(resource: PricedResource): string {
  return resources[resource].title.replace(/^[A-Z](?![A-Z])/, (first) => first.toLowerCase());
}
