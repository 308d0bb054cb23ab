import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { componentGuesses } from "#src/analysis/assumptions/component-guesses.ts";
import { replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { withCurrentProducts } from "#src/analysis/inference/current-products.ts";
import { capacitySpreadOf } from "#src/core/component-api/default-ranges.ts";
import type { Design } from "#src/core/design/document.ts";
import { callRates, idleReport } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

/** Describes the last component that a sketch mentions for the first time. */
function lastOf(sketch: Design | string) {
  const design = typeof sketch === "string" ? sketchFrom(sketch) : sketch;
  const node = [...design.nodes.values()].at(-1);
  const kind = catalog.get(node?.kind ?? "");
  if (node === undefined || kind === undefined) throw new Error("The sketch is empty.");
  return {
    design,
    node,
    kind,
    settings: kind.resolve(node.settings),
    guesses: componentGuesses(design, node),
    capacity: () => Number(idleReport(design).nodes.find(({ id }) => id === node.id)?.capacityPerSecond),
  };
}

describe("a product outranks a role word", () => {
  test.each(["dynamodb", "redshift", "elasticache", "msk", "cosmos db", "azure sql", "mongodb atlas", "pinecone"])(
    "%s serverless keeps its product's type",
    (name) => expect(lastOf(`api -> ${name} serverless`).kind.id).toBe(lastOf(`api -> ${name}`).kind.id),
  );

  test.each(["orders serverless", "python serverless", "lambda proxy", "lambda gateway"])("%s is a function", (name) =>
    expect(lastOf(`users 1/s -> ${name}`).kind.id).toBe("serverless-function"),
  );

  test.each([
    ["lambda authorizer 40 ms", "serverless-function"],
    ["node.js authorizer", "service"],
    ["authorizer", "authentication-service"],
  ])("%s checks every request as a %s", (name, kind) => {
    const read = lastOf(`users reads 30/s -> amazon api gateway -> orders lambda, ${name}`);
    expect(read.kind.id).toBe(kind);
    expect(Object.values(callRates(read.design))).toEqual([30, 30, 30]);
  });

  test.each([
    ["fastapi", "proxy"],
    ["fastapi", "gateway"],
    ["node.js", "proxy"],
    ["django", "gateway"],
    ["rails", "api gateway"],
    ["spring boot", "reverse proxy"],
  ])("a %s %s has its framework's speed, and picks one target", (framework, role) => {
    const capacityOf = (noun: string) => lastOf(`users 100/s -> ${framework} ${noun} x1 (2 vCPU)`).capacity();
    expect(capacityOf(role)).toBeCloseTo(capacityOf("app"), 6);
    const rates = callRates(sketchFrom(`users reads 100/s -> ${framework} ${role} -> menu service, order service`));
    expect(Object.values(rates)).toEqual([100, 50, 50]);
  });

  test.each([
    ["proxy", true],
    ["gateway", true],
    ["nginx", false],
    ["kong", false],
  ])("the likely capacity of %s reaches an application's: %s", (name, isUnknown) => {
    const { kind, settings, capacity } = lastOf(`users 100/s -> ${name} x1 (2 vCPU)`);
    const application = lastOf("users 100/s -> node.js app x1 (2 vCPU)").capacity();
    expect(capacity() * capacitySpreadOf(kind, settings).low < application).toBe(isUnknown);
  });
});

describe("a latency implies nothing else", () => {
  test.each(["api", "api -> postgres", "django app"])("%s keeps its small machine", (chain) => {
    const machineOf = (text: string) => lastOf(withGuessedMachines(sketchFrom(text), catalog)).settings["machine"];
    expect(machineOf(`users 2/s -> ${chain}`)).toMatch(/t3\./);
    expect(machineOf(`users 2/s -> ${chain} 150 ms`)).toBe(machineOf(`users 2/s -> ${chain}`));
  });

  test.each(["", "20ms", "200ms", "300ms"])("a vendor's availability is its SLA with the latency “%s”", (latency) => {
    const { design, kind, node } = lastOf(`users writes 10/s -> api x2 -> credit api ${latency} 99.5%`);
    expect([kind.id, node.settings?.["promisedAvailability"]]).toEqual(["external-api", 0.995]);
    expect([...design.journeys.values()].map(({ availabilityTarget }) => availabilityTarget)).toEqual([undefined]);
  });

  test("a web server that queries a database still runs application code", () => {
    const { nodes } = sketchFrom("users 100/s -> web server 80 ms -> postgres");
    expect(nodes.get("web-server")?.settings?.["productId"]).toBe("application");
  });

  test.each(["", "2 ms", "3 ms"])("a stream's consumer keeps its concurrency with the latency “%s”", (latency) =>
    expect(lastOf(`users writes 1/s -> kafka -> worker ${latency}`).settings["concurrency"]).toBe(64),
  );
});

describe("a count is the number of machines", () => {
  test.each(["mongodb x3", "orders (mongodb) x3", "mongo cluster x3"])("%s is a replica set", (name) => {
    const { design, node, settings, guesses } = lastOf(`users 500/s -> api -> ${name}`);
    expect(settings).toMatchObject({ instances: 1, shards: 1, standbys: 2 });
    const [sharded] = guesses.find(({ label }) => label === "replica set of 3")?.alternatives ?? [];
    const changed = replaceGuess(design, { type: "replica", record: node.id, values: sharded?.values ?? {} });
    expect(changed.ok && lastOf(changed.value).settings).toMatchObject({ instances: 1, shards: 3, standbys: 0 });
  });

  test("configured shards aren't a replica set", () => {
    const { settings, guesses } = lastOf("api -> mongodb with 3 shards");
    expect([settings["shards"], guesses.map(({ type }) => type)]).toEqual([3, ["product"]]);
  });

  test.each([
    ["orchestrator x1", 1, 1],
    ["etcd x5", 1, 5],
    ["zookeeper x2 (members: 5)", 2, 5],
  ])("%s has %i groups of %i members", (name, instances, members) =>
    expect(lastOf(`users 100/s -> ${name}`).settings).toMatchObject({ instances, members }),
  );
});

describe("automatic failover", () => {
  test.each([
    ["postgres with 1 read replica", true],
    ["postgres -> read replica", true],
    ["cloud sql with 1 read replica", false],
    ["postgres", false],
    ["postgres with 1 read replica and 1 standby", false],
    ["rds with 1 read replica", false],
    ["aurora with 1 read replica", false],
  ])("is a listed guess for %s: %s", (text, isListed) => {
    const design = sketchFrom(`users 100/s -> api -> ${text}`);
    const guesses = [...design.nodes.values()].flatMap((node) => componentGuesses(design, node));
    const answers = guesses.flatMap(({ type, alternatives }) => (type === "failover" ? alternatives : []));
    expect(answers.map(({ values }) => values)).toEqual(isListed ? [{ manualPromotionMinutes: 15 }] : []);
  });
});

test("a saved MongoDB keeps its instances", () => {
  const { design, node } = lastOf("users 500/s -> api -> mongodb");
  const saved = { ...node, settings: { ...node.settings, instances: 3 } };
  const opened = withCurrentProducts({ ...design, nodes: new Map(design.nodes).set(node.id, saved) });
  expect(lastOf(opened).settings).toMatchObject({ instances: 3, standbys: 0 });
});

test("consistent hashing is a ring in front of a cache", () => {
  const design = sketchFrom("users reads 10k/s -> api -> consistent hashing -> redis x4; api -> postgres");
  expect(design.nodes.get("consistent-hashing")?.kind).toBe("consistent-hash-ring");
  expect(callRates(design)["api-to-postgresql"]).toBe(2000);
});

test("lists the type of a master that calls workers, with the type of its name", () => {
  const design = sketchFrom("users 100/s -> master -> worker x3");
  const [guess] = [...design.nodes.values()].flatMap((node) => componentGuesses(design, node));
  expect([guess?.subject, guess?.label]).toEqual(["Master", "service"]);
  expect(guess?.alternatives[0]?.values).toEqual({ kind: "relational-database" });
});
