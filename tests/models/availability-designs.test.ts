import { describe, expect, it } from "vitest";
import { type DesignText, type EdgeText, type NodeText, reportOf } from "./design-reports.ts";

/** Adds a client, with a single journey "j" unless `journeys` is given. */
function designText(nodes: readonly NodeText[], edges: readonly EdgeText[], journeys?: readonly object[]): DesignText {
  const rate = { source: "client", ratePerSecond: 10 };
  return {
    nodes: [["client", "client"], ...nodes],
    edges,
    ...(journeys !== undefined && {
      journeys: journeys.map((journey, index) => ({ id: `j${index}`, ...rate, ...journey })),
    }),
  };
}

const twoNines = { mtbfHours: 99, mttrMinutes: 60 };
const threeNines = { mtbfHours: 999, mttrMinutes: 60 };

describe("design availability, compared with manual calculations", () => {
  it("multiplies the availability of required components in series, each of which is a single point of failure", () => {
    const text = designText(
      [
        ["a", "service", twoNines],
        ["b", "service", threeNines],
      ],
      [
        ["client", "a"],
        ["a", "b"],
      ],
    );
    const { journey } = reportOf(text);
    const down = 1 - 0.99 * 0.999;
    expect(journey().availability).toBeCloseTo(1 - down, 14);
    expect(journey().downtimeMinutesPerYear / (down * 525_960)).toBeCloseTo(1, 12);
    expect(journey().outagesPerYear).toBeCloseTo(8766 * (0.01 * 0.999 + 0.001 * 0.99), 9);
    expect(journey().meanOutageMinutes).toBeCloseTo((60 * down) / (0.01 * 0.999 + 0.001 * 0.99), 9);
    expect(journey().singlePoints).toEqual(["a", "b"]);
    expect(
      journey().cutSets.map(({ nodes, probability }) => [nodes.join(), Number(probability.toPrecision(6))]),
    ).toEqual([
      ["a", 0.01],
      ["b", 0.001],
    ]);
  });

  it("predicts the gain from one more instance that the report of the larger design shows", () => {
    const text = (instances: number, other: number) =>
      designText(
        [
          ["a", "service", { ...twoNines, instances }],
          ["b", "service", { ...threeNines, instances: other }],
        ],
        [
          ["client", "a"],
          ["a", "b"],
        ],
      );
    const { report, journey } = reportOf(text(2, 1));
    expect(journey().availability).toBeCloseTo((1 - 1e-4) * 0.999, 14);
    expect(journey().singlePoints).toEqual(["b"]);
    const [first, second] = report.outages.improvements;
    expect([first?.node, first?.count, second?.node, second?.count]).toEqual(["b", 2, "a", 3]);
    const gained = (larger: DesignText): number =>
      report.outages.downtimeMinutesPerYear - reportOf(larger).report.outages.downtimeMinutesPerYear;
    expect((first?.downtimeSavedMinutesPerYear ?? 0) / gained(text(2, 2))).toBeCloseTo(1, 9);
    expect((second?.downtimeSavedMinutesPerYear ?? 0) / gained(text(3, 1))).toBeCloseTo(1, 9);
  });

  it.each(["queue", "stream", "service"])(
    "gives a single %s the same count in its improvement and its fixes",
    (kind) => {
      const text = (instances: number): DesignText => ({
        ...designText(
          [
            ["api", "service", { instances: 2 }],
            ["x", kind, { ...twoNines, instances }],
            ["worker", "worker", { instances: 2 }],
          ],
          [
            ["client", "api"],
            ["api", "x"],
            ["x", "worker"],
          ],
        ),
        operation: "write",
      });
      const { outages, risks } = reportOf(text(1)).report;
      const { count = 0, downtimeSavedMinutesPerYear = 0 } =
        outages.improvements.find(({ node }) => node === "x") ?? {};
      const fixCounts = risks.flatMap(({ fix }) => fix?.edit.nodeSettings?.["x"]?.["instances"] ?? []);
      expect(new Set(fixCounts)).toEqual(new Set([count]));
      const saved = outages.downtimeMinutesPerYear - reportOf(text(count)).report.outages.downtimeMinutesPerYear;
      expect(downtimeSavedMinutesPerYear / saved).toBeCloseTo(1, 6);
    },
  );

  it("accounts for load balancer failover, zone outages, and all journeys together", () => {
    const nodes: readonly NodeText[] = [
      ["z1", "availability-zone", threeNines],
      ["z2", "availability-zone", threeNines],
      ["lb", "load-balancer", { mtbfHours: 1e9, mttrMinutes: 0 }],
      ["a", "service", twoNines, "z1"],
      ["b", "service", twoNines, "z2"],
      ["c", "service", twoNines, "z1"],
    ];
    const edges: readonly EdgeText[] = [
      ["client", "lb"],
      ["lb", "a"],
      ["lb", "b"],
      ["client", "c", { calls: { j1: 1 } }],
    ];
    const { report, journey } = reportOf(designText(nodes, edges, [{}, {}]));
    const zoneUnavailability = 1 - 0.99 * 0.999;
    expect(1 - journey("j0").availability).toBeCloseTo(zoneUnavailability * zoneUnavailability, 14);
    expect(journey("j0").cutSets.map(({ nodes }) => nodes.join())).toEqual(["a,b", "z2,a", "z1,b", "z1,z2"]);
    // For both journeys to work, zone 1 and c must be up, and so must either a, or b and its zone 2.
    const both = 0.999 * 0.99 * (1 - 0.01 * zoneUnavailability);
    expect(report.outages.availability).toBeCloseTo(both, 13);
    expect(report.outages.singlePoints).toEqual(["z1", "c"]);
    expect(report.outages.requestAvailability).toBeCloseTo(
      (1 - zoneUnavailability * zoneUnavailability + both) / 2,
      13,
    );
  });

  it("depends on a queue but not on its consumers", () => {
    const text = designText(
      [
        ["a", "service", { mttrMinutes: 0 }],
        ["q", "queue", threeNines],
        ["w", "worker", twoNines],
      ],
      [
        ["client", "a"],
        ["a", "q"],
        ["q", "w"],
      ],
    );
    const { journey } = reportOf(text);
    expect(journey().availability).toBeCloseTo(0.999, 14);
    expect(journey().cutSets.map(({ nodes }) => nodes.join())).toEqual(["q"]);
  });

  it("depends on a read-through cache, but not on a cache-aside cache or a callee that has a fallback", () => {
    const alwaysUp = { mttrMinutes: 0 };
    const aside = designText(
      [
        ["a", "service", alwaysUp],
        ["c", "cache", twoNines],
        ["s", "relational-database", threeNines],
      ],
      [
        ["client", "a"],
        ["a", "c"],
        ["a", "s"],
      ],
    );
    expect(
      reportOf(aside)
        .journey()
        .cutSets.map(({ nodes }) => nodes.join()),
    ).toEqual(["s"]);
    const through = designText(
      [
        ["a", "service", alwaysUp],
        ["c", "cache", { ...twoNines, strategy: "read-through" }],
        ["s", "relational-database", threeNines],
      ],
      [
        ["client", "a"],
        ["a", "c"],
        ["c", "s"],
      ],
    );
    expect(
      reportOf(through)
        .journey()
        .cutSets.map(({ nodes }) => nodes.join()),
    ).toEqual(["c", "s"]);
    const fallback = designText(
      [
        ["a", "service", alwaysUp],
        ["b", "service", twoNines],
        ["d", "service", threeNines],
      ],
      [
        ["client", "a"],
        ["a", "b"],
        ["a", "d", { condition: "fallback" }],
      ],
    );
    expect(1 - reportOf(fallback).journey().availability).toBeCloseTo(1e-5, 14);
  });

  it("survives a database outage for reads if the cache serves stale data", () => {
    const stale = { ...twoNines, servesStaleOnFailure: true };
    const text = (strategy: string, edges: readonly EdgeText[], operation: string) =>
      designText(
        [
          ["a", "service", { mttrMinutes: 0 }],
          ["c", "cache", { ...stale, strategy }],
          ["s", "relational-database", threeNines],
        ],
        edges,
        [{ operation }],
      );
    const aside: readonly EdgeText[] = [
      ["client", "a"],
      ["a", "c"],
      ["a", "s"],
    ];
    const through: readonly EdgeText[] = [
      ["client", "a"],
      ["a", "c"],
      ["c", "s"],
    ];
    const setsOf = (text: DesignText) =>
      reportOf(text)
        .journey("j0")
        .cutSets.map(({ nodes }) => nodes.join());
    expect(setsOf(text("cache-aside", aside, "read"))).toEqual(["c,s"]);
    expect(setsOf(text("read-through", through, "read"))).toEqual(["c"]);
    expect(setsOf(text("read-through", through, "write"))).toEqual(["c", "s"]);
  });

  it("treats a network outage as a common cause of failure for every component in it", () => {
    const text = (settings: object) =>
      designText(
        [
          ["net", "network", settings],
          ["lb", "load-balancer", { mttrMinutes: 0 }],
          ["a", "service", twoNines, "net"],
          ["b", "service", twoNines, "net"],
        ],
        [
          ["client", "lb"],
          ["lb", "a"],
          ["lb", "b"],
        ],
      );
    expect(1 - reportOf(text({})).journey().availability).toBeCloseTo(1e-4, 14);
    const { journey } = reportOf(text(threeNines));
    expect(1 - journey().availability).toBeCloseTo(1 - 0.999 * (1 - 1e-4), 14);
    expect(journey().singlePoints).toEqual(["net"]);
  });

  it("makes any two failures a cut set for a 2-of-3 quorum", () => {
    const quorumCall = { order: 1, quorum: 2 };
    const text = designText(
      [["a", "service", { mttrMinutes: 0 }], ...["x", "y", "z"].map((id): NodeText => [id, "service", twoNines])],
      [["client", "a"], ...["x", "y", "z"].map((id): EdgeText => ["a", id, quorumCall])],
    );
    const { journey } = reportOf(text);
    expect(1 - journey().availability).toBeCloseTo(3 * 1e-4 * 0.99 + 1e-6, 14);
    expect(journey().cutSetCount).toBe(3);
  });

  it("needs one given shard, but any one service, behind a hash policy", () => {
    const text = (router: string, kind: string) =>
      designText(
        [
          ["r", router, { mttrMinutes: 0, policy: "hash" }],
          ["x", kind, twoNines],
          ["y", kind, twoNines],
        ],
        [
          ["client", "r"],
          ["r", "x"],
          ["r", "y"],
        ],
      );
    expect(reportOf(text("shard-router", "shard")).journey().availability).toBeCloseTo(0.99, 14);
    expect(reportOf(text("shard-router", "shard")).report.outages.availability).toBeCloseTo(0.99 ** 2, 14);
    expect(reportOf(text("load-balancer", "service")).journey().availability).toBeCloseTo(1 - 1e-4, 14);
  });

  it("adds the failover time for each failure of the primary", () => {
    const text = (standbys: number, promotionMs: number) =>
      designText(
        [["s", "relational-database", { ...twoNines, standbys, failureDetectionMs: 0, promotionMs }]],
        [["client", "s"]],
      );
    expect(reportOf(text(0, 60_000)).journey().availability).toBeCloseTo(0.99, 14);
    expect(1 - reportOf(text(1, 0)).journey().availability).toBeCloseTo(1e-4, 14);
    const minutes = reportOf(text(1, 60_000)).journey().downtimeMinutesPerYear - 1e-4 * 525_960;
    // 87.66 failures/year at one minute each, or slightly less because the primary may recover first.
    expect(minutes).toBeGreaterThan(87.66 * (60 / 61) * 0.98);
    expect(minutes).toBeLessThan(87.66);
    expect(reportOf(text(1, 60_000)).report.nodes.find(({ id }) => id === "s")?.failsOver).toBe(true);
  });

  it("fails over to a replica in another zone after the failover time", () => {
    const text = (standbys: number, promotionMs: number) =>
      designText(
        [
          ["z1", "availability-zone", threeNines],
          ["z2", "availability-zone", threeNines],
          ["s", "relational-database", { ...twoNines, standbys, failureDetectionMs: 0, promotionMs }, "z1"],
          ["r", "read-replica", twoNines, "z2"],
        ],
        [
          ["client", "s"],
          ["s", "r"],
        ],
      );
    const { report, journey } = reportOf(text(0, 0));
    // With instant failover, an outage needs a failure in each zone, of the zone itself or its database.
    const zoneUnavailability = 1 - 0.99 * 0.999;
    expect(1 - journey().availability).toBeCloseTo(zoneUnavailability * zoneUnavailability, 14);
    expect(journey().singlePoints).toEqual([]);
    expect(report.outages.improvements.map(({ node }) => node)).toEqual(["s", "r"]);
    const gained = report.outages.downtimeMinutesPerYear - reportOf(text(1, 0)).report.outages.downtimeMinutesPerYear;
    expect((report.outages.improvements[0]?.downtimeSavedMinutesPerYear ?? 0) / gained).toBeCloseTo(1, 9);

    const slow = reportOf(text(0, 60_000)).journey();
    expect(slow.cutSets[0]).toMatchObject({ nodes: ["s"], awaitingCopy: ["s"] });
    expect(slow.singlePoints).toEqual([]);
    // The primary fails 87.66 times/year and its zone 8.766 times/year. Each failure costs up to one minute.
    const failuresPerYear = 8766 * (0.01 * 0.999 + 0.001 * 0.99);
    const minutes = slow.downtimeMinutesPerYear - zoneUnavailability * zoneUnavailability * 525_960;
    expect(minutes).toBeGreaterThan(failuresPerYear * (60 / 61) * 0.98);
    expect(minutes).toBeLessThan(failuresPerYear);
    // A local standby doesn't reduce the downtime: it takes as long to fail over, and the replica accepts no writes
    // meanwhile.
    const both = reportOf(text(1, 60_000)).journey();
    expect(both.downtimeMinutesPerYear).toBeGreaterThan(failuresPerYear * (60 / 61) * 0.98);
  });

  it("reports the source of each component's availability", () => {
    const text = designText(
      [
        ["lb", "load-balancer", { billing: "managed" }],
        ["a", "service"],
      ],
      [
        ["client", "lb"],
        ["lb", "a"],
      ],
    );
    const from = (id: string) => reportOf(text).report.nodes.find((node) => node.id === id)?.availabilityFrom;
    expect(["client", "lb", "a"].map(from)).toEqual(["definition", "service-level", "failures-and-repairs"]);
    const configured = designText([["lb", "load-balancer", twoNines]], [["client", "lb"]]);
    expect(reportOf(configured).report.nodes[1]?.availabilityFrom).toBe("failures-and-repairs");
  });
});
