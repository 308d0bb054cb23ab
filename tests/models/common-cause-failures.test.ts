import { describe, expect, it } from "vitest";
import { describeCutSet } from "#src/analysis/metrics/text/availability-text.ts";
import { client, type DesignText, designOf, type NodeText, reportOf } from "./design-reports.ts";
import { expectNear } from "./simulation-helpers.ts";

/** A machine that's down 0.1% of the time. A tenth of its failures also take down its replicas. */
const machine = { mtbfHours: 999, mttrMinutes: 60, commonCauseShare: 0.1 };
/** Data stores use 99% availability, because 99.9% would be interpreted as an SLA. */
const unreliable = { ...machine, mtbfHours: 99 };
const commonCause = 1 / (9990 + 1);
const independent = (0.001 - commonCause) / (1 - commonCause);

function balanced(targets: readonly NodeText[], balancer: object = {}): DesignText {
  return {
    nodes: [client, ["lb", "load-balancer", { mttrMinutes: 0, ...balancer }], ...targets],
    edges: [["client", "lb"], ...targets.map(([id]) => ["lb", id] as const)],
    scenarios: [{ id: "lost", effects: [{ type: "down", target: targets[0]?.[0] }] }],
  };
}

const two = (a: object, b = a, kind = "service"): readonly NodeText[] => [
  ["a", "service", a],
  ["b", kind, b],
];
const unavailability = (text: DesignText) => reportOf(text).journey().downtimeMinutesPerYear / 525_960;

describe("two separate replicas behind a load balancer", () => {
  const text = balanced(two(machine));

  it("have the same downtime and outage rate as two instances of one component, and keep their own availability", () => {
    const { journey, node } = reportOf(text);
    const one = reportOf(balanced([["a", "service", { ...machine, instances: 2 }]])).journey();
    expectNear(unavailability(text), commonCause + (1 - commonCause) * independent ** 2);
    expectNear(journey().downtimeMinutesPerYear, one.downtimeMinutesPerYear, 1e-5);
    expectNear(journey().outagesPerYear, one.outagesPerYear, 1e-4);
    expectNear(node("a").availability, 0.999);
  });

  it("have the common cause as their first cut set, and aren't single points of failure", () => {
    const { journey, report } = reportOf(text);
    const { cutSets, singlePoints } = journey();
    expect(cutSets.map((set) => describeCutSet(designOf(text), report.nodes, set))).toEqual([
      "a and b (common cause)",
      "a + b",
    ]);
    expectNear(cutSets[0]?.probability, commonCause);
    expectNear(cutSets[1]?.probability, independent ** 2);
    expect(singlePoints).toEqual([]);
  });

  it("save the predicted downtime with one more instance", () => {
    const { report } = reportOf(text);
    const saved = unavailability(text) - unavailability(balanced(two({ ...machine, instances: 2 }, machine)));
    const predicted = report.outages.improvements.find((improvement) => improvement.node === "a");
    expectNear(predicted?.downtimeSavedMinutesPerYear, saved * 525_960);
  });

  it("have the availability of one replica if a scenario takes down the other", () => {
    expectNear(reportOf(text, { scenario: "lost" }).journey().availability, 0.999);
  });

  it("share the common-cause unavailability of the more reliable one", () => {
    const own = (0.01 - commonCause) / (1 - commonCause);
    expectNear(unavailability(balanced(two(machine, unreliable))), commonCause + (1 - commonCause) * independent * own);
  });
});

it.each([
  ["components with an MTBF but no common-cause fraction", two({ mtbfHours: 999, mttrMinutes: 60 })],
  ["components of different types", two(machine, machine, "web-server")],
  ["components with an SLA", two({ promisedAvailability: 0.999, commonCauseShare: 0.1 })],
])("%s fail independently", (_, targets) => {
  expectNear(unavailability(balanced(targets)), 1e-6);
});

it("two services with default settings have at least the common-cause fraction of one service's downtime", () => {
  const one = unavailability(balanced([["a", "service"]]));
  expect(unavailability(balanced(two({})))).toBeGreaterThanOrEqual(0.1 * one);
});

it("shards don't count as replicas of each other", () => {
  const shards = ["a", "b"].map((id): NodeText => [id, "shard", unreliable]);
  expectNear(unavailability(balanced(shards, { policy: "hash" })), 1 - 0.99);
});

it("a failover replica shares common causes with its primary", () => {
  const text: DesignText = {
    nodes: [client, ["db", "relational-database", unreliable], ["copy", "read-replica", unreliable]],
    edges: [
      ["client", "db"],
      ["db", "copy", { mode: "replication" }],
    ],
  };
  const [first] = reportOf(text).journey().cutSets;
  expect(first?.copies?.map(({ nodes }) => nodes)).toEqual([["db", "copy"]]);
  expectNear(first?.probability, 1 / (990 + 1));
});
