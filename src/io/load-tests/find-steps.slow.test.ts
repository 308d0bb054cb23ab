import { expect, test } from "vitest";
import { seededRandom } from "#src/core/util/random.ts";
import { loadTestOutputs as outputs, readRun } from "#tests/support/load-test-outputs.ts";
import { bySize, range } from "#tests/support/sample-size.ts";

interface Load {
  readonly rate: number;
  readonly users?: number;
  readonly latencyMs?: number;
}

/** Writes a JMeter CSV with Poisson arrivals. */
function generate(seconds: number, loadAt: (second: number) => Load, seed = 1): string {
  const random = seededRandom(seed);
  const rows = ["timeStamp,elapsed,label,success,allThreads"];
  for (let second = 0; second < seconds; second++) {
    const { rate, users = "", latencyMs = 20 } = loadAt(second);
    const nextGap = () => -Math.log(1 - random.next()) / rate;
    for (let time = nextGap(); time < 1; time += nextGap())
      rows.push(`${1_700_000_000_123 + Math.floor(1000 * (second + time))},${latencyMs},home,true,${users}`);
  }
  return rows.join("\n");
}

/** Checks each step's rate to 4 standard errors of its Poisson count. */
function expectRates(csv: string, rates: readonly number[]): void {
  const { steps } = readRun(csv);
  expect(steps).toHaveLength(rates.length);
  steps.forEach(({ completedPerSecond, durationSeconds }, index) => {
    const rate = rates[index] ?? 0;
    expect(Math.abs((completedPerSecond ?? 0) - rate)).toBeLessThan(4 * Math.sqrt(rate / (durationSeconds ?? 0)));
  });
}

const seeds = range(bySize({ small: 1, full: 50 }));
const rampsAndPlateaus = (second: number) =>
  15 * (Math.min(1, second / 10) + 2 * Math.min(1, Math.max(0, second - 70) / 10));

test("finds the plateaus between ramps", () => {
  expectRates(
    generate(140, (second) => ({ rate: rampsAndPlateaus(second) })),
    [15, 45],
  );
});

// At these low rates, Poisson noise sometimes makes a piece of a ramp flat.
test.each<[string, (second: number) => number, number, boolean]>([
  ["two plateaus", rampsAndPlateaus, 2, true],
  ["a ramp", (second) => 1 + second / 2, 0, true],
  ["a steady load", () => 15, 0, false],
])("counts the steps of %s correctly in at least 9 of 10 noisy runs", (_load, rateAt, count, isVarying) => {
  const wrong = seeds.filter((seed) => {
    const { steps, caveats } = readRun(generate(140, (second) => ({ rate: rateAt(second) }), seed + 2));
    return steps.length !== count || caveats.some(({ code }) => code === "varying-load") !== isVarying;
  });
  expect(wrong.length).toBeLessThanOrEqual(0.1 * seeds.length);
});

test("separates steps by users if the rate is saturated", () => {
  const usersAt = (second: number) => 10 * (1 + Math.floor(second / 30));
  const { steps } = readRun(
    generate(90, (second) => ({ rate: 20, users: usersAt(second), latencyMs: usersAt(second) })),
  );
  expect(steps.map(({ users, latencyMs }) => [users, latencyMs.mean])).toEqual([
    [10, 10],
    [20, 20],
    [30, 30],
  ]);
});

test("separates steps by rate if a timer paces a constant number of users", () => {
  expectRates(
    generate(100, (second) => ({ rate: second < 50 ? 10 : 30, users: 8 })),
    [10, 30],
  );
});

test("doesn't mistake warm-up for a load", () => {
  const warmUp = (second: number) => (second < 40 ? { rate: 8, latencyMs: 200 } : { rate: 25 });
  expectRates(generate(120, warmUp), [25]);
});

test("gives a step for each of two runs that were appended to one file", () => {
  const csv = generate(330, (second) => ({ rate: second < 30 ? 10 : second < 300 ? 0 : 20 }));
  expectRates(csv, [10, 20]);
  expect(readRun(csv)).toMatchObject({ completedPerSecond: null, caveats: { 0: { code: "joined-runs" } } });
});

const k6Output = (
  vus: string,
  ...scenarios: readonly string[]
) => `${scenarios.map((line) => ` * a: ${line}`).join("\n")}
  http_req_duration....: avg=21.79ms min=19.35ms med=20.98ms max=53.11ms
  http_reqs............: 1198 99.625854/s
  iteration_duration...: avg=21.95ms min=19.41ms med=21.13ms max=53.19ms
  iterations...........: 1198 99.625854/s
  vus..................: 2 ${vus}
  vus_max..............: 30 min=30 max=30`;
const progress = (isRamp: boolean, format: (seconds: number, total: number) => string) =>
  [10, 20, 30, 40, 50].map((seconds) => format(seconds, seconds * (isRamp ? seconds : 50))).join("\n");
const jmeterLine = (seconds: number, total: number) =>
  `summary = ${total} in 00:00:${seconds} = ${total / seconds}/s Avg: 9 Min: 1 Max: 20 Err: 0`;

test.each<[string, (isRamp: boolean) => string]>([
  [
    "k6's stages",
    (isRamp) => k6Output("min=0 max=4", `Up to ${isRamp ? 200 : 100}.00 iterations/s for 12s over 1 stages`),
  ],
  [
    "k6's scenarios",
    (isRamp) =>
      k6Output(
        "min=1 max=4",
        "50.00 iterations/s for 6s",
        `150.00 iterations/s for 6s (startTime: ${isRamp ? 6 : 0}s)`,
      ),
  ],
  ["k6's summary", (isRamp) => k6Output(isRamp ? "min=0 max=4" : "min=2 max=5")],
  ["JMeter's totals", (isRamp) => progress(isRamp, jmeterLine)],
  [
    "JMeter's threads",
    (isRamp) => progress(false, (at, total) => `summary + 500 Active: ${isRamp ? at : 9}\n${jmeterLine(at, total)}`),
  ],
  [
    "Gatling's progress",
    (isRamp) =>
      progress(isRamp, (at, total) => `${at}s elapsed\n> Global (OK=${total} KO=0 )\n`) + outputs.gatlingOldConsole,
  ],
  [
    "Gatling's table",
    (isRamp) =>
      progress(isRamp, (at, total) => `${at}s elapsed\n> Global | ${total.toLocaleString("en-US")} |\n`) +
      outputs.gatlingConsole,
  ],
  ["Locust's spawn rate", (isRamp) => outputs.locustConsole.replace("5.00", isRamp ? "0.50" : "5.00")],
  ["a short run", (isRamp) => generate(12, (second) => ({ rate: isRamp ? 10 * second + 5 : 60 }))],
  ["a short run's users", (isRamp) => generate(12, (second) => ({ rate: 20, users: isRamp ? second + 1 : 8 }))],
  ["paced users", (isRamp) => generate(60, (second) => ({ rate: isRamp ? second + 5 : 30, users: 8 }))],
])("tells a ramp from a steady load by %s", (_source, write) => {
  const varies = (isRamp: boolean) => readRun(write(isRamp)).caveats.some(({ code }) => code === "varying-load");
  expect([varies(true), varies(false)]).toEqual([true, false]);
});

test("derives each step's mean from Locust's running totals", () => {
  const rows = Array.from({ length: 61 }, (_, second) => {
    const [early, late] = [10 * Math.min(30, second), 30 * Math.max(0, second - 30)];
    const mean = (20 * early + 50 * late) / (early + late || 1);
    return `${1_700_000_001 + second},${second > 30 ? 15 : 5},,Aggregated,${early + late},0,${mean}`;
  });
  const header = "Timestamp,User Count,Type,Name,Total Request Count,Total Failure Count,Total Average Response Time";
  const { steps } = readRun([header, ...rows].join("\n"));
  expect(steps.map((step) => [step.users, step.completedPerSecond, step.latencyMs.mean])).toEqual([
    [5, 10, 20],
    [15, 30, 50],
  ]);
});
