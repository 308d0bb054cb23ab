import { describe, expect, test } from "vitest";
import { pricedResources, priceListNames } from "#src/core/design/prices.ts";
import { type Price, type PriceList, priceSources, thirdPartyCallPrice } from "./price.ts";
import { priceLists } from "./price-lists.ts";
import { resources } from "./resources.ts";

/** Validates a price. It needs either a value and its source, or the reason that it has no value. */
function validatePrice({ value, region, date, source, confidence }: Price): readonly string[] {
  return [
    ...((value === null) === (confidence === "none")
      ? []
      : ["The value must be null exactly if the confidence is none."]),
    ...(value === null || (Number.isFinite(value) && value >= 0) ? [] : [`Invalid price: ${value}.`]),
    ...(/^20\d\d(-(0[1-9]|1[0-2]))?$/.test(date) ? [] : [`Invalid date: ${date}.`]),
    ...(region === "" ? ["The region is missing."] : []),
    ...(/\.$/.test(source) ? [] : ["The source must end with a period."]),
    ...((confidence === "estimate") === /from memory/i.test(source.split(" Unverified: ")[0] ?? "")
      ? []
      : ['The source must say "from memory" for estimates, and only for estimates.']),
  ];
}

describe.each(priceListNames)("price list %s", (name) => {
  const { prices, title }: PriceList = priceLists[name];

  test("has a price, or a reason for having none, for every billable resource", () => {
    expect(title).not.toBe("");
    expect(Object.keys(prices).sort()).toEqual([...pricedResources].sort());
    expect(Object.keys(resources).sort()).toEqual([...pricedResources].sort());
    for (const resource of pricedResources) expect(validatePrice(prices[resource]), resource).toEqual([]);
  });
});

test("validation rejects a price whose confidence doesn't match its source or value", () => {
  const { remembered } = priceSources("us-east-1");
  const price = remembered(1, "2024", "Something");
  expect(validatePrice(price)).toEqual([]);
  expect(validatePrice({ ...price, confidence: "published" })).not.toEqual([]);
  expect(validatePrice({ ...price, value: null })).not.toEqual([]);
  expect(validatePrice({ ...thirdPartyCallPrice, value: 0 })).not.toEqual([]);
});

test("the neutral list uses the median of the three providers", () => {
  const dollarsOf = (resource: (typeof pricedResources)[number]) => priceLists.neutral.prices[resource].value;
  // Provider prices: internet traffic $0.09, $0.12, $0.087; database CPU $0.0855, $0.0693, $0.0975; zone traffic $0.02,
  // $0.01, $0.
  expect(dollarsOf("internet-traffic")).toBe(0.09);
  expect(dollarsOf("database-cpu")).toBe(0.0855);
  expect(dollarsOf("zone-traffic")).toBe(0.01);
  expect(dollarsOf("external-call")).toBeNull();
});

test("CPU and memory prices add up to each provider's instance price", () => {
  // Hourly prices for 2 vCPUs and 8 GB: $0.096 for m5.large, $0.097118 for n2-standard-2, and $0.096 for D2s v5.
  for (const [name, hourly] of [
    ["aws", 0.096],
    ["google-cloud", 0.097118],
    ["azure", 0.096],
  ] as const) {
    const { prices } = priceLists[name];
    const cost = 2 * (prices["machine-cpu"].value ?? 0) + 8 * (prices["machine-memory"].value ?? 0);
    expect(cost).toBeCloseTo(hourly, 4);
  }
});
