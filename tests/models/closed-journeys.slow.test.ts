import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { explainMetric } from "#src/analysis/metrics/definitions/explain-metric.ts";
import { exactMeanValues, openResidence } from "#src/core/engine/closed-network/mean-value-analysis.ts";
import { MIN_CYCLE_MS } from "#src/core/engine/model/min-cycle-time.ts";
import { closedJourneyBounds } from "#src/core/engine/solve/limits/closed-journey-bounds.ts";
import { prepareModel } from "#src/core/engine/solve/prepare-model.ts";
import { solveModel } from "#src/core/engine/solve/solve-model.ts";
import {
  choice,
  delay,
  hold,
  ModelBuilder,
  type StationSettings,
  sequence,
  work,
} from "#tests/support/engine/build-model.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { client, type DesignText, reportOf, serves } from "./design-reports.ts";

/** A fixed number of users calling a four-thread service with a database behind it. */
function twoTiers(journey: object, more: object = {}): DesignText {
  return {
    nodes: [client, ["api", "service", serves(30, 4)], ["db", "service", serves(20)]],
    edges: [
      ["client", "api"],
      ["api", "db"],
    ],
    journeys: [{ id: "j", source: "client", ...journey }],
    ...more,
  };
}

describe("a closed journey in a design file", () => {
  it("has its max load at N* = (D + Z)/D_max, and no component saturates above it", () => {
    const text = twoTiers({ users: 20, thinkTimeMs: 500 });
    const peak = reportOf(text).report;
    expect(peak.maxLoad).toBeCloseTo(27.5 / 20, 6);
    expect(peak.breaksFirst[0]).toBe("db");
    const [journey] = peak.journeys;
    expect(journey?.closed).toMatchObject({ users: 20, thinkTimeMs: 500 });
    expect(journey?.closed?.bounds?.saturationUsers).toBeCloseTo(27.5, 6);
    expect(journey?.closed?.bounds?.maxPerSecond).toBeCloseTo(20 / 0.55, 6);
    expect(journey?.maxPerSecond).toBeCloseTo(50, 6);
    const beyond = reportOf(text, { load: 5 }).report;
    expect(beyond.nodes.some(({ saturated }) => saturated)).toBe(false);
    expect(beyond.journeys[0]?.saturated).toBe(false);
    expect(beyond.journeys[0]?.offeredPerSecond).toBeCloseTo(50, 6);
    // 100 users at 50 req/s each send a request every 2 s, of which 0.5 s is think time.
    expect(beyond.journeys[0]?.latencyMs.mean).toBeCloseTo(100 / 0.05 - 500, 3);
  });

  it("has no think time by default, and gains users in a traffic scenario", () => {
    expect(reportOf(twoTiers({ users: 3 })).report.journeys[0]?.closed?.thinkTimeMs).toBe(0);
    const more = { scenarios: [{ id: "s", effects: [{ type: "traffic", amount: 3 }] }] };
    const busy = reportOf(twoTiers({ users: 20, thinkTimeMs: 500 }, more), { scenario: "s" });
    expect(busy.report.journeys[0]?.closed?.users).toBe(60);
  });

  it("explains its request rate with the response time law", () => {
    const text = twoTiers({ users: 20, thinkTimeMs: 500 });
    const { report, analysis } = reportOf(text);
    const { design } = analysis.compiled.resolved;
    const explanation = explainMetric(
      { design, report, catalog },
      { of: "journey", id: "j", figure: "offeredPerSecond" },
    );
    expect(explanation?.formula).toContain("users / (think time + mean latency)");
    expect(explanation?.assumptions[0]?.value).toMatch(/^20 users/);
  });
});

describe("a closed journey that shares servers with other journeys", () => {
  it("matches mixed-network theory, R = S/(1 − ρ), for one user and open traffic at one server", () => {
    const builder = new ModelBuilder();
    const station = builder.station("server", { serviceMs: 20 });
    builder.closedJourney(1, 100, builder.routine("user", work(station, 20)));
    builder.journey(25, builder.routine("stream", work(station, 20), 1));
    const prepared = prepareModel(builder.build());
    if (!prepared.ok) throw new Error("unbounded");
    const [user, stream] = solveModel(prepared.value, 1).journeys;
    const exact = exactMeanValues([{ users: 1, thinkTimeMs: 100, demandMs: [20] }], [0.5]);
    expect(user?.distribution?.meanMs).toBeCloseTo(40, 9);
    expect(user?.offeredPerSecond).toBeCloseTo((exact.cyclesPerMs[0] ?? Number.NaN) * 1000, 9);
    expect(stream?.distribution?.meanMs).toBeCloseTo(openResidence(20, exact.queue[0]?.[0] ?? Number.NaN, 0.5), 9);
  });

  const sharing = (settings: object, ratePerSecond: number, ...closed: object[]): DesignText => ({
    nodes: [client, ["api", "service", settings]],
    edges: [["client", "api"]],
    journeys: [{ ratePerSecond }, ...closed].map((load, at) => ({ id: `j${at}`, source: "client", ...load })),
  });

  it.each([
    [1, 5, 50],
    [4, 2, 20],
    [4, 8, 0],
    [16, 40, 50],
  ])(
    "matches the product form for open traffic, %d servers, %d users, and %d ms think time",
    (c, users, thinkTimeMs) => {
      // Sum the BCMP weights of every state with n users and m open requests at the servers.
      let [total, closed, open, busy] = [0, 0, 0, 0];
      for (let n = users, first = 1; n >= 0; n--) {
        for (let m = 0, weight = first; m < 600; m++) {
          total += weight;
          closed += n * weight;
          open += m * weight;
          busy += Math.min(n + m, c) * weight;
          weight *= (0.6 * c * (n + m + 1)) / (m + 1) / Math.min(n + m + 1, c);
        }
        first *= ((thinkTimeMs / 10) * Math.min(n, c)) / (users - n + 1);
      }
      const { journey, node } = reportOf(sharing(serves(10, c), 60 * c, { users, thinkTimeMs }));
      expect(node("api").demandUtilization).toBeCloseTo(busy / total / c, 7);
      expect(journey("j0").latencyMs.mean).toBeCloseTo((10 * open) / total / (0.6 * c), 5);
      expect(journey("j1").latencyMs.mean).toBeCloseTo((10 * closed) / (busy - 0.6 * c * total), 5);
    },
  );

  it.each([
    [1, 0],
    [4, 0],
    [4, 1],
  ])("fills %d servers with variability %d, and overloads them only if open traffic does", (c, variability) => {
    const utilizationAt = (open: number) =>
      reportOf(sharing(serves(10, c, { variability }), 100 * c * open, { users: 2 * c }, { users: 3 })).node("api")
        .demandUtilization;
    // Users without think time never leave a server idle.
    for (const open of [0.5, 0.9]) expect(utilizationAt(open)).toBeCloseTo(1, 6);
    expect(utilizationAt(1.2)).toBeCloseTo(1.2, 6);
  });

  it("doesn't queue behind a single blocking thread that it shares with open traffic", () => {
    const text = sharing(serves(7, 1, { holdsWorkerWhileWaiting: true }), 90, { users: 10 });
    const { journey } = reportOf({
      ...text,
      nodes: [...text.nodes, ["db", "service", serves(3)]],
      edges: [...text.edges, ["api", "db"]],
    });
    expect(journey("j1").completedPerSecond).toBeCloseTo(1000 / (7 + 3) - 90, 4);
  });

  it("matches exact mean value analysis for two small user classes at three single servers", () => {
    const builder = new ModelBuilder();
    const services = [10, 20, 30];
    const stations = services.map((serviceMs, index) => builder.station(`s${index}`, { serviceMs }));
    const visit = (index: number) => work(stations[index] ?? 0, services[index] ?? 0);
    builder.closedJourney(4, 50, builder.routine("a", sequence(visit(0), visit(1), visit(0))));
    builder.closedJourney(3, 80, builder.routine("b", sequence(visit(1), visit(2)), 1));
    const prepared = prepareModel(builder.build());
    if (!prepared.ok) throw new Error("unbounded");
    const { journeys } = solveModel(prepared.value, 1);
    const { cyclesPerMs } = exactMeanValues([
      { users: 4, thinkTimeMs: 50, demandMs: [20, 20, 0] },
      { users: 3, thinkTimeMs: 80, demandMs: [0, 20, 30] },
    ]);
    journeys.forEach(({ offeredPerSecond }, index) => {
      expect(offeredPerSecond).toBeCloseTo((cyclesPerMs[index] ?? Number.NaN) * 1000, 8);
    });
  });
});

const stationArbitrary = fc.record({
  serviceMs: fc.integer({ min: 1, max: 60 }),
  servers: fc.constantFrom(1, 1, 2, 6),
  queues: fc.constantFrom(1, 1, 3),
  variability: fc.constantFrom(1, 1, 1, 0, 0.5, 2),
  isHeld: fc.constantFrom(false, false, false, true),
  share: fc.constantFrom(1, 0.4),
});
const networks = fc.record({
  stations: fc.array(stationArbitrary, { minLength: 1, maxLength: 4 }),
  thinkTimeMs: fc.constantFrom(0, 30, 1000),
  users: fc.integer({ min: 1, max: 60 }),
});

describe("a random closed network", () => {
  it("stays within its bounds, satisfies Little's law, and never loses throughput as users are added", async () => {
    await fc.assert(
      fc.property(networks, ({ stations, thinkTimeMs, users }) => {
        const builder = new ModelBuilder();
        const steps = stations.map(({ variability, isHeld, share, ...settings }, index) => {
          const stationSettings: StationSettings = {
            ...settings,
            dispatch: settings.queues > 1 ? "random" : "shared-queue",
          };
          const station = builder.station(`s${index}`, stationSettings);
          const time = settings.serviceMs;
          const visit = isHeld ? hold(station, delay(time, variability)) : work(station, time, variability);
          return share === 1 ? visit : choice([share, visit], [1 - share, sequence()]);
        });
        builder.closedJourney(users, thinkTimeMs, builder.routine("user", sequence(...steps)));
        const prepared = prepareModel(builder.build());
        if (!prepared.ok) throw new Error("unbounded");
        let previousRate = 0;
        for (const load of [0.5, 1, 1.3, 3]) {
          const solution = solveModel(prepared.value, load, { details: false });
          const [journey] = solution.journeys;
          if (journey === undefined || journey.distribution === null)
            throw new Error("A closed journey must always have a latency distribution");
          const rate = journey.offeredPerSecond;
          const upperBound = closedJourneyBounds(prepared.value, 0, load)?.maxPerSecond ?? Number.NaN;
          expect(rate).toBeLessThanOrEqual(upperBound * (1 + 1e-6));
          expect(rate).toBeGreaterThanOrEqual(previousRate * (1 - 1e-6));
          // A user with no think time and an instant response still waits `MIN_CYCLE_MS` between requests.
          const [first] = journey.distribution.pieces;
          const pauseMs = thinkTimeMs > 0 || first?.shiftMs !== 0 ? thinkTimeMs : MIN_CYCLE_MS * first.atom;
          expect((rate * (pauseMs + journey.distribution.meanMs)) / 1000 / (users * load)).toBeCloseTo(1, 6);
          for (const { saturated, utilization } of solution.stations) {
            expect(saturated).toBe(false);
            expect(utilization).toBeLessThanOrEqual(1);
          }
          previousRate = rate;
        }
      }),
      { numRuns: bySize({ small: 15, full: 60 }), seed: 20261122 },
    );
  });
});

describe("closed journey edge cases", () => {
  const mixedDesign = (users: object, open: number, settings: object): DesignText => ({
    nodes: [client, ["api", "api-gateway", settings]],
    edges: [["client", "api", { condition: "read" }]],
    journeys: [
      { id: "idle", source: "client", operation: "write", thinkTimeMs: 0, ...users },
      { id: "busy", source: "client", users: 1, thinkTimeMs: 0 },
      { id: "open", source: "client", ratePerSecond: open },
    ],
  });

  it("all metrics are finite if a user has no think time and makes no calls", () => {
    const { report, journey } = reportOf(mixedDesign({ users: 5 }, 5, serves(0.2)));
    for (const { completedPerSecond, latencyMs } of report.journeys) {
      expect(Number.isFinite(completedPerSecond)).toBe(true);
      expect(Number.isFinite(latencyMs.mean ?? 0)).toBe(true);
    }
    expect(journey("busy").latencyMs.mean).toBeGreaterThanOrEqual(0.2);
  });

  it("a fractional user alongside open traffic has no negative delay and satisfies Little's law", () => {
    const { journey } = reportOf(mixedDesign({ users: 5, thinkTimeMs: 1000 }, 60, serves(20, 1, { variability: 0 })), {
      load: 0.08,
    });
    const { completedPerSecond, latencyMs } = journey("busy");
    expect(latencyMs.mean).toBeGreaterThanOrEqual(20);
    expect(((completedPerSecond ?? 0) * (latencyMs.mean ?? 0)) / 1000).toBeCloseTo(0.08, 6);
  });
});
