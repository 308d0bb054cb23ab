import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { componentCost } from "#src/analysis/metrics/definitions/cost-metrics.ts";
import { tryMachines } from "#src/analysis/planning/try-machines.ts";
import type { Command, Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { withReplicaLoads } from "#src/core/results/loads-report.ts";
import { reportOf } from "#tests/support/io/sample-designs.ts";
import {
  chooseHosting,
  chooseMachine,
  choosePreset,
  chooseProduct,
  clearMachineOverrides,
} from "./deployment-commands.ts";
import { finishEdit } from "./journeys/finish-edit.ts";

const id = "a";
const database = (settings: Settings): DesignNode => ({ id, kind: "relational-database", settings });

function edit<Args>(node: DesignNode, command: Command<Args>, args: Args): DesignNode {
  const design = { ...emptyDesign(), nodes: new Map([[id, node]]) };
  const result = command(finishEdit(design, design), args);
  if (!result.ok) throw new Error(result.problem.message);
  return finishEdit(design, result.value).nodes.get(id) ?? node;
}

test("a hosting change keeps the equivalent machine, or its size if the hosting has no machines", () => {
  const move = (node: DesignNode, hosting: string) => edit(node, chooseHosting, { id, hosting }).settings;
  const rds = database({ machine: "db.r6g.xlarge", billing: "managed" });
  expect(move(rds, "self-hosted")).toEqual({ hosting: "self-hosted", machine: "r6g.xlarge" });
  expect(catalog.get(rds.kind)?.deployment(move(rds, "azure-database"))?.machine).toMatchObject({
    vendor: "azure",
    cpus: 4,
    memoryBytes: 2 ** 35,
  });
  expect(move({ id, kind: "service", settings: { machine: "m7g.large" } }, "fargate")).toEqual({
    hosting: "fargate",
    cpusPerInstance: 2,
    ramBytes: 2 ** 33,
  });
});

test.each([
  [{ hosting: "aurora" }, "db.r6g.large", "aurora"],
  [{ hosting: "self-hosted" }, "db.r6g.large", "rds"],
  [{ hosting: "rds" }, "n2-standard-8", "self-hosted"],
  [{ machine: "db.r6g.large" }, { cpusPerInstance: 6 }, "rds"],
])("with %j, choosing %j gives the hosting %s", (settings, choice, hosting) => {
  expect(edit(database(settings), chooseMachine, { id, choice }).settings?.["hosting"]).toBe(hosting);
});

test("a product keeps the machine and the counts, and a preset keeps the sharding and the data size", () => {
  const kept = { shards: 4, storedBytes: 2e11 };
  const node = database({ ...kept, machine: "db.r6g.large", standbys: 1 });
  expect(edit(node, chooseProduct, { id, productId: "mysql" }).settings).toEqual({
    ...node.settings,
    productId: "mysql",
  });
  expect(edit(node, choosePreset, { id, title: "", settings: { cpusPerInstance: 16 } }).settings).toEqual({
    ...kept,
    cpusPerInstance: 16,
  });
});

test("a chosen product replaces the managed service that the name suggests", () => {
  const kind = catalog.get("stream");
  const product = kind?.products[0];
  const { settings } = edit({ id, kind: "stream", name: "Kinesis", guessed: {} }, chooseProduct, {
    id,
    productId: product?.id ?? "",
  });
  expect([kind?.managedService(settings), kind?.deployment(settings)?.product]).toEqual([null, product]);
});

test("a calibrated capacity and a price survive a machine change, until the user clears them", () => {
  const calibrated = { capacityPerSecond: 123, concurrency: 3 };
  const node = edit({ ...database(calibrated), calibrated, monthlyCost: 50 }, chooseMachine, {
    id,
    choice: "db.m5.large",
  });
  expect(node).toMatchObject({ settings: calibrated, calibrated, monthlyCost: 50 });
  expect(edit(node, clearMachineOverrides, { id })).toEqual(database({ machine: "db.m5.large" }));
});

function designWith(node: DesignNode): Design {
  return {
    ...emptyDesign(),
    nodes: new Map([
      ["c", { id: "c", kind: "client" }],
      [id, node],
    ]),
    edges: new Map([["e", { id: "e", source: "c", target: id }]]),
    journeys: new Map([["j", { id: "j", source: "c", ratePerSecond: 200 }]]),
  };
}

test("tryMachines halves the utilization on twice the vCPUs, and has no result for an unknown machine", () => {
  const design = designWith(database({ standbys: 1 }));
  const choices = ["db.r6g.xlarge", "db.r6g.2xlarge", "large"];
  const [small, large, unknown] = tryMachines(design, catalog, { id, load: 1, whatIfEffects: [], choices });
  expect(small).toMatchObject({ count: 2, limitingResource: "CPU" });
  expect(small?.utilization).toBeCloseTo(2 * Number(large?.utilization), 9);
  // Two machines that each cost $0.45 an hour more. List prices are rounded to $0.001.
  expect(Math.abs(Number(large?.monthlyCost) - Number(small?.monthlyCost) - 2 * 0.45 * 730)).toBeLessThan(3);
  expect(unknown).toBeNull();
});

test.each<DesignNode>([
  database({ replicasPerShard: 2, readFrom: "replicas", storedBytes: 3e11 }),
  { id, kind: "service", name: "Rails", guessed: {} },
  { id, kind: "api-gateway", settings: { rateLimitPerSecond: 250 } },
])("tryMachines matches the report after the choice, for a $kind", (node) => {
  const choice = "m7g.large";
  const [outcome] = tryMachines(designWith(node), catalog, { id, load: 1, whatIfEffects: [], choices: [choice] });
  const report = reportOf(designWith(edit(node, chooseMachine, { id, choice })));
  const row = withReplicaLoads(report.nodes).find((each) => each.id === id);
  expect(outcome).toMatchObject({ utilization: row?.demandUtilization, limitingResource: row?.limitingResource });
  expect(outcome?.monthlyCost).toBeCloseTo(Number(componentCost(report, id)), 6);
});

test("choosing a product gives the same settings as typing its name", () => {
  const choose = (name: string) =>
    edit({ id, kind: "load-balancer", name, guessed: {} }, chooseProduct, { id, productId: "haproxy" }).settings;
  expect(choose("nginx")).toEqual(choose("HAProxy"));
});
