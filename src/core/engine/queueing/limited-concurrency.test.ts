import { expect, it } from "vitest";
import { erlangC } from "./erlang-formulas.ts";
import { type LimitedConcurrency, solveLimitedConcurrency } from "./limited-concurrency.ts";

const totalWaitMs = (steady: LimitedConcurrency | null): number =>
  steady === null ? Number.NaN : steady.tokenWaitMs + steady.serverWaitMs;
const mmcWaitMs = (rate: number, servers: number): number => erlangC(servers, rate) / (servers - rate);

it("solveLimitedConcurrency matches M/M/c if there is no delay and at least one token per server", () => {
  for (const [rate, tokens, servers] of [
    [2.8, 4, 4],
    [2.8, 9, 4],
    [0.9, 1, 1],
    [9, 100, 10],
  ] as const) {
    const { steady, capacityPerMs } = solveLimitedConcurrency(rate, tokens, servers, 1, 0);
    expect(capacityPerMs).toBeCloseTo(servers, 9);
    expect(totalWaitMs(steady)).toBeCloseTo(mmcWaitMs(rate, servers), 9);
  }
});

it("solveLimitedConcurrency treats tokens as servers that also cover the delay if tokens are the bottleneck", () => {
  const { steady, capacityPerMs } = solveLimitedConcurrency(0.4, 5, 100, 4, 6);
  expect(capacityPerMs).toBeCloseTo(0.5, 9);
  expect(totalWaitMs(steady)).toBeCloseTo(10 * mmcWaitMs(4, 5), 9);
  expect(steady?.busyTokens).toBeCloseTo(4, 9);
  expect(steady?.waitProbability).toBeCloseTo(erlangC(5, 4), 9);
});

it("solveLimitedConcurrency adds no queueing delay if tokens never run out", () => {
  const { steady } = solveLimitedConcurrency(0.9, 120, 1, 1, 3);
  expect(totalWaitMs(steady)).toBeCloseTo(mmcWaitMs(0.9, 1), 4);
  expect(steady?.busyTokens).toBeCloseTo(0.9 * (1 + 9 + 3), 3);
});

it("solveLimitedConcurrency has no steady state above the max throughput of the token pool", () => {
  // Two concurrency slots, one server, and an equally long delay give a max throughput of 4/5 (machine-repair model).
  const { steady, capacityPerMs } = solveLimitedConcurrency(0.85, 2, 1, 1, 1);
  expect(capacityPerMs).toBeCloseTo(0.8, 12);
  expect(steady).toBeNull();
});

it("solveLimitedConcurrency treats each token pool as its own M/M/c queue if pools never compete for servers", () => {
  for (const [rate, tokens, pools] of [
    [2.8, 2, 2],
    [12.8, 4, 4],
    [6.4, 2, 4],
  ] as const) {
    const { steady } = solveLimitedConcurrency(rate, tokens, pools * tokens, 1, 0, pools);
    expect(steady?.tokenWaitMs).toBeCloseTo(mmcWaitMs(rate / pools, tokens), 6);
    expect(steady?.serverWaitMs).toBeCloseTo(0, 9);
  }
});

it("solveLimitedConcurrency matches M/M/c if no token pool ever runs out", () => {
  const { steady } = solveLimitedConcurrency(2.8, 60, 4, 1, 0, 2);
  expect(steady?.tokenWaitMs).toBeLessThan(1e-6);
  expect(steady?.serverWaitMs).toBeCloseTo(mmcWaitMs(2.8, 4), 6);
});

// Each row is [tokens per pool, pools, servers, rate, token wait, server wait]. The waits come from simulating 300,000
// requests and are accurate to about 1%.
it.each([
  [3, 2, 4, 2.7333, 0.2427, 0.1177],
  [4, 2, 4, 2.7333, 0.1139, 0.2109],
  [6, 2, 4, 2.7333, 0.03, 0.2946],
  [2, 4, 4, 2.4, 0.1454, 0.0913],
  [2, 4, 4, 3.2, 0.5762, 0.2858],
  [4, 8, 16, 12.8, 0.0613, 0.0664],
  [2, 8, 8, 6.4, 0.3017, 0.1251],
  [8, 2, 4, 3.6, 0.588, 1.3153],
] as const)(
  "solveLimitedConcurrency approximates simulated waits for %i tokens in each of %i pools and %i servers",
  (tokens, pools, servers, rate, simulatedTokenWait, simulatedServerWait) => {
    const { steady } = solveLimitedConcurrency(rate, tokens, servers, 1, 0, pools);
    const tokenWait = steady?.tokenWaitMs ?? Number.NaN;
    expect(tokenWait / simulatedTokenWait).toBeGreaterThan(0.75);
    expect(tokenWait / simulatedTokenWait).toBeLessThan(1.06);
    const responseTime = 1 + tokenWait + (steady?.serverWaitMs ?? Number.NaN);
    expect(Math.abs(responseTime / (1 + simulatedTokenWait + simulatedServerWait) - 1)).toBeLessThan(0.05);
  },
);
