// The true traffic of a known system. This file must not import the product.
import { auth, gateway, hitRatio, keyOf, type Link, type Operation, type System } from "./systems.ts";

export const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** The calls that one request of this operation makes over a connection. */
export function callsPerRequest(
  { condition = "always", count }: Omit<Link, "from" | "to">,
  operation: Operation,
): number {
  if (condition === "miss") return count * (operation === "read" ? 1 - hitRatio : 1);
  return condition === "always" || condition === operation ? count : 0;
}

export function trueRates({ links, journeys }: System): ReadonlyMap<string, number> {
  const rates = new Map(links.map((link) => [keyOf(link), 0]));
  for (const { client, service, operation, rate, own } of journeys) {
    const visit = (caller: string, perSecond: number): void => {
      for (const link of links.filter(({ from }) => from === caller)) {
        if (caller === gateway && link.to !== service && link.to !== auth) continue;
        const calls = perSecond * (own[link.to] ?? callsPerRequest(link, operation));
        rates.set(keyOf(link), (rates.get(keyOf(link)) ?? 0) + calls);
        visit(link.to, calls);
      }
    };
    visit(client, rate);
  }
  return rates;
}
