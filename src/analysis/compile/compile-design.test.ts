import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { Program } from "#src/core/engine/model/analysis-model.ts";
import { compileDesign } from "./compile-design.ts";

type NodeText = readonly [id: string, kind: string, settings?: object, parent?: string];
type EdgeText = readonly [source: string, target: string, settings?: object];

function designOf(nodes: readonly NodeText[], edges: readonly EdgeText[], journey: object = {}): Design {
  const read = readDesignFile(
    JSON.stringify({
      format: "plimsoll",
      version: 1,
      journeys: [{ id: "j", source: nodes[0]?.[0], ratePerSecond: 100, ...journey }],
      nodes: nodes.map(([id, kind, settings, parent]) => ({
        id,
        kind,
        ...(settings && { settings }),
        ...(parent && { parent }),
      })),
      edges: edges.map(([source, target, settings]) => ({
        id: `${source}-${target}`,
        source,
        target,
        ...(settings && { settings }),
      })),
    }),
    kindDirectory,
  );
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

function compiled(design: Design) {
  const result = compileDesign(design, catalog);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

/** Formats a program as one line, such as "work(api) lookup(api-cache 0.8)[HIT | MISS]". */
function formatProgram({ model }: ReturnType<typeof compiled>, program: Program): string {
  const edge = (call: number): string => model.edgeIds[model.calls[call]?.edge ?? -1] ?? "?";
  const format = (step: Program): string => {
    switch (step.op) {
      case "sequence":
        return step.steps.map(format).join(" ");
      case "work":
        return `work(${model.nodeIds[model.stations[step.station]?.node ?? -1]})`;
      case "delay":
        return `delay(${step.time.meanMs})`;
      case "hold":
        return `hold(${model.nodeIds[model.stations[step.station]?.node ?? -1]}: ${format(step.body)})`;
      case "call":
        return `call(${edge(step.call)})`;
      case "send":
        return `send(${edge(step.call)})`;
      case "parallel":
        return `par${step.needed ?? ""}(${step.branches.map(format).join(", ")})`;
      case "choice":
        return `choice(${step.options.map((option) => `${option.probability}: ${format(option.step)}`).join(" | ")})`;
      case "route":
        return `${step.policy}(${step.options.map((option) => `${option.fraction}: ${format(option.step)}`).join(" | ")})`;
      case "repeat":
        return `${step.meanCalls}×${format(step.step)}`;
      case "lookup":
        return `lookup(${edge(step.callOnMiss)} ${step.hitRatio})[${format(step.hit)} | ${format(step.miss)}]`;
      case "fallback":
        return `try(${format(step.attempt)} else ${format(step.otherwise)})`;
      case "reject":
        return `reject(${step.probability})`;
      case "limit":
        return `limit(${step.limiter})`;
    }
  };
  return format(program);
}

function visitOf(design: Design, node: string): string {
  const result = compiled(design);
  const routine = result.model.routines.find((candidate) => result.model.nodeIds[candidate.node] === node);
  return routine === undefined ? "never visited" : formatProgram(result, routine.program);
}

const client: NodeText = ["c", "client"];
const api: NodeText = ["api", "service", { capacityPerSecond: 1000, concurrency: 1, latencyMs: 1 }];
const cache: NodeText = ["cache", "cache", { hitRatio: 0.8 }];
const db: NodeText = ["db", "relational-database"];

describe("downstream calls", () => {
  test("runs calls with different orders sequentially, in file order", () => {
    const design = designOf(
      [client, api, ["a", "service"], ["b", "service"]],
      [
        ["c", "api"],
        ["api", "a"],
        ["api", "b"],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) call(api-a) call(api-b)");
  });

  test("runs calls with equal orders in parallel and joins on their quorum", () => {
    const edges: readonly EdgeText[] = [
      ["c", "api"],
      ["api", "a", { order: 1, quorum: 2 }],
      ["api", "b", { order: 1, quorum: 2 }],
      ["api", "d", { order: 1, quorum: 2 }],
    ];
    const design = designOf([client, api, ["a", "service"], ["b", "service"], ["d", "service"]], edges);
    expect(visitOf(design, "api")).toBe("work(api) par2(call(api-a), call(api-b), call(api-d))");
  });

  test("accepts a fractional or per-journey call count", () => {
    const edges: readonly EdgeText[] = [
      ["c", "api"],
      ["api", "a", { calls: 2.5 }],
      ["api", "b", { calls: { j: 3 } }],
      ["api", "d", { calls: {} }],
    ];
    const design = designOf([client, api, ["a", "service"], ["b", "service"], ["d", "service"]], edges);
    expect(visitOf(design, "api")).toBe("work(api) 2.5×call(api-a) 3×call(api-b)");
  });

  test("doesn't wait for an async connection, and waits for a queue but not its consumer", () => {
    const design = designOf(
      [client, api, ["q", "queue"], ["w", "worker"], ["log", "service"]],
      [
        ["c", "api"],
        ["api", "log", { mode: "asynchronous" }],
        ["api", "q"],
        ["q", "w"],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) send(api-log) call(api-q)");
    expect(visitOf(design, "q")).toMatch(/send\(q-w\)$/);
  });

  test("attaches a fallback to the preceding call", () => {
    const design = designOf(
      [client, api, ["a", "service"], ["b", "service"]],
      [
        ["c", "api"],
        ["api", "a"],
        ["api", "b", { condition: "fallback" }],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) try(call(api-a) else call(api-b))");
  });

  test("nests calls inside the service time with blocking I/O", () => {
    const blockingApi: NodeText = [
      "api",
      "service",
      { capacityPerSecond: 1000, concurrency: 1, latencyMs: 3, holdsWorkerWhileWaiting: true },
    ];
    const design = designOf(
      [client, blockingApi, ["a", "service"]],
      [
        ["c", "api"],
        ["api", "a"],
      ],
    );
    expect(visitOf(design, "api")).toBe("hold(api: delay(1) delay(2) call(api-a))");
  });
});

describe("caches", () => {
  test("infers that a cache-aside database is called only on a miss", () => {
    const design = designOf(
      [client, api, cache, db],
      [
        ["c", "api"],
        ["api", "cache"],
        ["api", "db"],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) lookup(api-cache 0.8)[ | call(api-db)]");
    const edge = compiled(design).resolved.edges[2];
    expect(edge).toMatchObject({ condition: "miss", of: "cache", conditionInferred: true });
  });

  test("calls the database after the cache even if it's listed first", () => {
    const design = designOf(
      [client, api, cache, db],
      [
        ["c", "api"],
        ["api", "db"],
        ["api", "cache"],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) lookup(api-cache 0.8)[ | call(api-db)]");
  });

  test("doesn't duplicate later calls into the hit and miss branches", () => {
    const design = designOf(
      [client, api, cache, db, ["a", "service"]],
      [
        ["c", "api"],
        ["api", "cache"],
        ["api", "db"],
        ["api", "a"],
      ],
    );
    expect(visitOf(design, "api")).toBe("work(api) lookup(api-cache 0.8)[ | call(api-db)] call(api-a)");
  });

  test("always writes to the database, and writes to the cache according to its strategy", () => {
    const edges: readonly EdgeText[] = [
      ["c", "api"],
      ["api", "cache"],
      ["api", "db"],
    ];
    const nodes = (strategy: string): readonly NodeText[] => [
      client,
      api,
      ["cache", "cache", { hitRatio: 0.8, strategy }],
      db,
    ];
    expect(visitOf(designOf(nodes("cache-aside"), edges, { operation: "write" }), "api")).toBe(
      "work(api) try(call(api-cache) else ) call(api-db)",
    );
    expect(visitOf(designOf(nodes("write-around"), edges, { operation: "write" }), "api")).toBe(
      "work(api) call(api-db)",
    );
  });

  test("a read-through cache calls its origin on a miss", () => {
    const design = designOf(
      [client, api, ["cache", "cache", { hitRatio: 0.9, strategy: "read-through" }], db],
      [
        ["c", "api"],
        ["api", "cache"],
        ["cache", "db"],
      ],
    );
    expect(visitOf(design, "cache")).toMatch(
      /choice\(0\.9: {2}\| 0\.09999999999999998: call\(cache-db\)\)$|choice\(0\.9: \| 0\.09999999999999998: call\(cache-db\)\)$/,
    );
  });
});

describe("routers", () => {
  test("a load balancer routes each request to one target by weight", () => {
    const design = designOf(
      [client, ["lb", "load-balancer"], ["a", "service"], ["b", "service"]],
      [
        ["c", "lb"],
        ["lb", "a", { weight: 3 }],
        ["lb", "b"],
      ],
    );
    expect(visitOf(design, "lb")).toMatch(/round-robin\(0\.75: call\(lb-a\) \| 0\.25: call\(lb-b\)\)$/);
  });

  test("writes skip replicas and are replicated asynchronously", () => {
    const nodes: readonly NodeText[] = [client, ["lb", "load-balancer"], db, ["copy", "read-replica"]];
    const edges: readonly EdgeText[] = [
      ["c", "lb"],
      ["lb", "db"],
      ["lb", "copy"],
      ["db", "copy"],
    ];
    expect(visitOf(designOf(nodes, edges, { operation: "write" }), "lb")).toMatch(/call\(lb-db\)$/);
    expect(visitOf(designOf(nodes, edges, { operation: "write" }), "db")).toMatch(/send\(db-copy\)$/);
    expect(visitOf(designOf(nodes, edges), "lb")).toMatch(
      /round-robin\(0\.5: call\(lb-db\) \| 0\.5: call\(lb-copy\)\)$/,
    );
  });

  test("dispatches to instances by the upstream router's policy, or else at random", () => {
    const multiInstance: NodeText = ["api", "service", { instances: 4 }];
    const balanced = compiled(
      designOf(
        [client, ["lb", "load-balancer", { policy: "least-connections" }], multiInstance],
        [
          ["c", "lb"],
          ["lb", "api"],
        ],
      ),
    );
    expect(balanced.model.stations.at(balanced.stationOfNode[2] ?? -1)).toMatchObject({
      dispatch: "least-connections",
      queues: 4,
    });
    const direct = compiled(designOf([client, multiInstance], [["c", "api"]]));
    expect(direct.model.stations.at(direct.stationOfNode[1] ?? -1)).toMatchObject({ dispatch: "random", queues: 4 });
  });
});

describe("network", () => {
  test("sets the round-trip time by the zones and regions that a call crosses", () => {
    const design = designOf(
      [
        client,
        ["r1", "region"],
        ["z1", "availability-zone", {}, "r1"],
        ["z2", "availability-zone", {}, "r1"],
        ["r2", "region"],
        ["a", "service", {}, "z1"],
        ["b", "service", {}, "z2"],
        ["d", "service", {}, "r2"],
      ],
      [
        ["c", "a"],
        ["a", "b"],
        ["a", "d"],
      ],
    );
    expect(compiled(design).resolved.edges.map((edge) => edge.networkMs)).toEqual([0.5, 1, 60]);
  });
});

describe("validation that depends on component types", () => {
  test("reports the JSON paths of a connection to a group and a hit condition without a cache", () => {
    const result = compileDesign(
      designOf(
        [client, api, ["z", "network"]],
        [
          ["c", "api"],
          ["api", "z"],
          ["c", "c", { condition: "hit" }],
        ],
      ),
      catalog,
    );
    expect(result.ok ? [] : result.problem.map((problem) => problem.path)).toEqual([
      "$.edges[1].target",
      "$.edges[2].settings.condition",
    ]);
  });
});
