import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { LikelyRange, LikelyRanges } from "#src/core/results/likely-ranges.ts";
import type { SloResult } from "#src/core/results/verdict-report.ts";
import { formatMoney, formatPercent } from "#src/core/util/format.ts";
import { formatMaxRateOf } from "#src/core/util/format-limit.ts";
import { formatLikely, formatLikelyRange, formatResultRange, sloOutlook } from "./likely-text.ts";

const noRanges = { maxPerSecond: null, maxThroughputPerSecond: null, monthlyCost: null, inputs: [] };

const plain = (text: string | null): string | null => text?.replaceAll("\u00a0", " ") ?? null;
const numbersIn = (text: string): readonly number[] => (text.replaceAll(",", "").match(/[\d.]+/g) ?? []).map(Number);

describe("formatLikelyRange", () => {
  it.each([
    ["maxPerSecond", 4190, 11_900, "4,100 to 11,000 req/s"],
    ["maxPerSecond", 850_000, 2_490_000, "850,000 to 2.4M req/s"],
    ["maxPerSecond", 1999.9, 2000.1, null],
    ["p99Ms", 804, 1440, "0.8 to 1.4 s"],
    ["p99Ms", 42, 1440, "42 ms to 1.4 s"],
    ["p99Ms", 231, 234, null],
    ["monthlyCost", 18_700, 34_200, "$19,000 to $34,000"],
    ["monthlyCost", 0, 0, null],
    ["availability", 0.9961, 0.999, "99.6 to 99.9%"],
    ["availability", 0.9986, 0.9996, "99.86 to 99.96%"],
    ["availability", 0.999_56, 0.999_62, "99.956 to 99.962%"],
    ["availability", 0.999_97, 0.999_999_9, "99.997 to > 99.999%"],
    ["availability", 0.999_995, 0.999_999_9, null],
    ["availability", 0.43, 0.97, "43 to 97%"],
  ] as const)("formats %s from %d to %d as %s", (metric, low, high, text) => {
    expect(plain(formatLikelyRange(metric, [low, high]))).toBe(text);
  });

  it("contains a central latency that's just below the next unit", () => {
    expect(plain(formatLikelyRange("p99Ms", [997, 1500], { value: 998, text: "998 ms" }))).toBe("0.997 to 1.5 s");
  });

  it.each([
    ["maxPerSecond", formatMaxRateOf, (n: number) => n],
    ["monthlyCost", formatMoney, (n: number) => n],
    ["availability", formatPercent, (n: number) => 0.9968 + n / 1e6],
  ] as const)("contains the printed central value of %s", async (metric, format, scale) => {
    const [centers, steps, digitCounts] = [fc.integer({ min: 900, max: 2800 }), fc.nat(200), fc.constantFrom(2, 3, 4)];
    const property = fc.property(centers, steps, steps, digitCounts, (center, down, up, digits) => {
      const central = { value: scale(center), text: format(scale(center), { digits }) };
      const text = formatLikelyRange(metric, [scale(center - down), scale(center + up)], central);
      const [shown = 0, low = 0, high = 0] = numbersIn(`${central.text} ${text}`);
      return text === null || (low <= shown && shown <= high && low < high);
    });
    await fc.assert(property, { seed: 1, numRuns: 500 });
  });
});

it.each([
  ["1 to 2 s", 0.049, "likely 1 to 2 s"],
  ["1 to 2 s", 0.28, "30% chance of overload, otherwise likely 1 to 2 s"],
  [null, 1, "over 95% chance of overload"],
  [null, 0, null],
])("formats the range %s with an overload chance of %d", (range, chance, text) => {
  expect(formatLikely(range, chance)).toBe(text);
});

it.each<[number | null, LikelyRange | null, number, string | null]>([
  [50, [40, 90], 0.09, null],
  [50, [40, 90], 0.1, "likely met"],
  [50, [40, 120], 0, "likely met"],
  [50, [40, 90], 0.3, "likely met"],
  [50, [40, 90], 0.45, "at risk"],
  [50, [40, 90], 0.5, "at risk"],
  [95, [90, 200], 0, "at risk"],
  [110, [80, 150], 0, "likely missed"],
  [null, [40, 90], 0.6, null],
  [200, [150, 300], 0.3, null],
  [null, null, 1, null],
  [100, [100, 100], 0, null],
])(
  "rates a 100 ms SLO at %s ms in %j with an overload chance of %d as %s",
  (actual, actualMs, overloadChance, text) => {
    const slo: SloResult = {
      type: "latency",
      journey: "a",
      percentile: 95,
      target: 100,
      actual,
      met: actual !== null && actual <= 100,
    };
    const common = { p99Ms: null, availability: null, answeredRatio: null, overloadChance };
    const journeys = [{ ...common, id: "a", targets: [{ percentile: 95, actualMs }] }];
    const likely: LikelyRanges = { ...noRanges, ...common, journeys };
    expect(sloOutlook(slo, likely)).toBe(text);
  },
);

it.each<[number, LikelyRange, number, string | null]>([
  [0.999, [0.998, 0.9999], 0.09, null],
  [0.999, [0.998, 0.9999], 0.1, "likely met"],
  [0.8, [0.998, 0.9999], 0.6, null],
  [0.95, [0.9, 0.98], 0.3, null],
])(
  "rates a 0.99 SLO at %d in %j with an overload chance of %d as %s",
  (actual, answeredRatio, overloadChance, text) => {
    const slo: SloResult = { type: "availability", journey: "a", target: 0.99, actual, met: actual >= 0.99 };
    const common = { p99Ms: null, availability: null, answeredRatio, overloadChance };
    const journeys = [{ ...common, id: "a", targets: [] }];
    expect(sloOutlook(slo, { ...noRanges, ...common, journeys })).toBe(text);
  },
);

it.each<[LikelyRange, string, string | null]>([
  [[0.9992, 0.9995], "99.94 to 99.95%", null],
  [[0.99, 0.9995], "99 to 99.95%", "at risk"],
])("shows a range that agrees with a 99.9% SLO's outlook if %j of requests succeed", (answeredRatio, text, outlook) => {
  const slo: SloResult = { type: "availability", journey: "a", target: 0.999, actual: 0.999_45, met: true };
  const availability: LikelyRange = [0.9994, 0.9995];
  const common = { p99Ms: null, availability, answeredRatio, overloadChance: 0 };
  const likely = { ...noRanges, ...common, journeys: [{ ...common, id: "a", targets: [] }] };
  expect([formatResultRange(slo, likely), sloOutlook(slo, likely)]).toEqual([text, outlook]);
});
