import { describe, expect, it } from "vitest";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import { setEdgeParallel } from "#src/analysis/editing/journeys/call-order.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { setHandledBy } from "#src/features/interview/model/routes/set-handled-by.ts";
import { writeMermaidSequence } from "#src/io/formats/mermaid/write-mermaid-sequence.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { importChart } from "../support/io/charts.ts";
import { edgeRatesOf } from "../support/io/edge-rates.ts";
import { reportOf as fullReportOf } from "../support/io/sample-designs.ts";
import { applyTextSyntax, routesOf } from "../support/io/text-syntax.ts";
import { formatItems, sequenceOf } from "../support/sequences.ts";
import { client, type DesignText, designOf, reportOf, serves } from "./design-reports.ts";
import { expectSolversAgree } from "./two-solvers/expect-agreement.ts";

const typed = (topology: string, calls: string, operation = "reads"): Design =>
  applyTextSyntax(`app (client)\n${topology}\njourney J: ${operation} 10/s {\n${calls}\n}`).design;
const outline = (design: Design): string => formatItems(sequenceOf(design).items);

function run<Args>(design: Design, command: Command<Args>, args: NoInfer<Args>): Design {
  const outcome = command(design, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return inferTraffic(outcome.value);
}

describe("calls through one router", () => {
  const topology = "app -> edge (load balancer) -> gateway -> hotel, review, tax";
  const via = (...targets: readonly string[]): string => targets.map((id) => `edge(gateway(${id}))`).join(", ");

  it.each(["api-gateway", "load-balancer"])("give the results of two separate routers: %s", (kind) => {
    const through = (second: string): DesignText => ({
      nodes: [
        client,
        ["one", kind],
        ["two", kind],
        ["hotel", "service", serves(5, 32)],
        ["review", "service", serves(100, 32)],
      ],
      edges: [
        ["client", "one"],
        ["one", "hotel"],
        [second, "review"],
        ...(second === "one" ? [] : [["client", "two"] as const]),
      ],
      journeys: [{ id: "j", source: "client", ratePerSecond: 100 }],
      scenarios: [{ id: "down", effects: [{ type: "down", target: "review" }] }],
    });
    const [entry, toHotel, toReview] = designOf(through("one")).edges.keys();
    const route = [
      { caller: "client", calls: [{ edge: entry }, { edge: entry, path: 2 }] },
      {
        caller: "one",
        calls: [
          { edge: toHotel, path: 1 },
          { edge: toReview, path: 2 },
        ],
      },
    ];
    const shared = { ...through("one"), journeys: [{ id: "j", source: "client", ratePerSecond: 100, route }] };
    const [actual, expected] = [shared, through("two")].map((text) => reportOf(text).journey());
    expect(actual?.latencyMs.p99).toBeCloseTo(Number(expected?.latencyMs.p99), 0);
    const { availability } = reportOf(shared).journey();
    // One router fewer can fail.
    expect(availability * reportOf(shared).node("one").availability).toBeCloseTo(Number(expected?.availability), 7);
    expect(reportOf(shared, { scenario: "down" }).journey().errorRate).toBe(1);
    expectSolversAgree(shared);
  });

  it.each([
    [topology, "app -> hotel; app -> review; app -> tax; app -> hotel", via("hotel", "review", "tax", "hotel")],
    [topology, "app -> hotel, review: in parallel", `[${via("hotel")} & ${via("review")}]`],
    [topology, "app -> edge -> gateway -> hotel; app -> review", via("hotel", "review")],
    [
      "app -> edge (load balancer) -> hotel, gateway; gateway -> review, tax",
      "app -> hotel, review, tax",
      `edge(hotel), ${via("review", "tax")}`,
    ],
    [
      "app -> edge (load balancer) -> hotel, gateway; gateway -> review, tax",
      "app -> review, tax, hotel",
      `${via("review", "tax")}, edge(hotel)`,
    ],
    [
      "app -> gateway -> hotel, review; gateway -> auth: x1",
      "app -> hotel, review",
      "gateway(auth, hotel), gateway(auth, review)",
    ],
    [
      "app -> gateway -> hotel, review; gateway -> auth: x1",
      "app -> auth, review",
      "gateway(auth), gateway(auth, review)",
    ],
    ["app -> nginx -> hotel, review", "app -> hotel, review", "nginx(hotel), nginx(review)"],
  ])("reach their own services, also after an export: %s { %s }", (connections, calls, expected) => {
    const design = typed(connections, calls);
    expect(outline(design)).toBe(expected);
    expect(routesOf(applyTextSyntax(writeTextSyntax(design)).design)).toEqual(routesOf(design));
    expect(outline(importChart(writeMermaidSequence(design, sequenceOf(design))).design)).toBe(expected);
  });

  it("reach their service's copy in each region", () => {
    const regions = "app -> dns -> us lb, eu lb; us lb -> us menu, us orders; eu lb -> eu menu, eu orders";
    const rates = edgeRatesOf(typed(regions, "app -> us menu: x3; app -> us orders"));
    expect(rates).toMatchObject({ "eu lb>eu menu": 15, "eu lb>eu orders": 5 });
  });

  it("are imported from a Mermaid sequence", () => {
    const chart =
      "sequenceDiagram; actor U; U->>Gateway: one; Gateway->>Hotel: get; U->>Gateway: two; Gateway->>Review: get";
    expect(outline(importChart(chart.replaceAll("; ", "\n")).design)).toBe("gateway(hotel), gateway(review)");
  });

  it("have no single service, and stay if another one's service is deleted", () => {
    const design = typed(topology, "app -> hotel; app -> review");
    expect(() => run(design, setHandledBy, { journeyId: "j", handlerId: "review" })).toThrow("makes several calls");
    expect(edgeRatesOf(run(design, removeItems, { ids: ["review"] }))["gateway>hotel"]).toBe(10);
  });
});

describe("a cache condition", () => {
  it("keeps its call after the lookup", () => {
    const design = typed("", "app -> api -> redis, mysql, memcached, mongodb");
    const args = { id: "api-to-mysql", with: "api-to-redis" };
    expect(() => run(design, setEdgeParallel, args)).toThrow(/MySQL is called only on a miss of Redis/i);
  });

  it("keeps its cache if another one becomes nearer", () => {
    const design = typed(
      "memcached 50% hit rate",
      "app -> api -> redis, mysql; api -> memcached: always; api -> mongodb",
    );
    const moved = run(design, setEdgeParallel, { id: "api-to-memcached", with: "api-to-redis" });
    expect(edgeRatesOf(moved)).toEqual(edgeRatesOf(design));
  });
});

it("marks an inherited write and an inferred cache miss in the sequence", () => {
  const chipsOf = (options: string): readonly string[] => {
    const design = typed("prices -> redis, mysql", `app -> api -> prices${options}`, "writes");
    const { rows } = layoutSequence(design, sequenceOf(design), { showMetrics: false, isInteractive: true });
    return rows.flatMap(({ chips }) => chips.map(({ text }) => text));
  };
  expect(["", ": as write", ": as read"].map(chipsOf)).toEqual([["assumed write"], [], ["on cache miss"]]);
});

it("names every journey of a dual write or an outage", () => {
  const blocks = ["Book: writes 40/s", "Cancel: writes 10/s"].map(
    (head) => `journey ${head} { app -> api -> mysql, kafka }`,
  );
  const text = JSON.stringify(
    fullReportOf(applyTextSyntax([...blocks, "journey View: reads 600/s { app -> web x4 }"].join("\n")).design),
  );
  expect(text.match(/writes to both for [^.]*/)?.[0]).toMatch(/“Cancel” and “Book” \(50\swrites/);
  expect(text.match(/(?<=MySQL outage )takes down [^"]*/i)?.[0]).toBe("takes down “Book” and “Cancel”");
});
