import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { trafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { editDesign } from "#src/api/edit-design.ts";
import { renameEdge } from "#src/core/design/commands/edge-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { callRates, idleReport } from "#tests/support/call-rates.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { expectAnswersHold, questionsOf } from "#tests/support/questions.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { nodeNamed, read } from "./read-sketch.ts";

function stored(name: string) {
  const file = readDesignFile(readFileSync(`tests/support/realistic/${name}.plimsoll.json`, "utf8"), kindDirectory);
  return file.ok ? file.value : expect.unreachable();
}

test.each([
  ["users reads 1000/s -> api -> redis: 30%; api -> postgres", "api", "postgres", 760],
  ["users reads 1000/s -> api -> redis: 30%; api -> postgres: on miss", "api", "postgres", 760],
  ["users reads 1000/s -> api -> redis: optional 30%; api -> postgres", "api", "postgres", 760],
  ["users reads 1000/s -> api -> redis, postgres; api -> nfs: media 5%", "api", "nfs", 50],
  ["users 1000/s -> api -> postgres; api -> stripe: charge card 2%", "api", "stripe", 20],
  ["users 1000/s -> api -> postgres => replica; api -> replica: 70%", "api", "replica", 700],
  ["users reads 1000/s -> gateway -> projects 70%, search 10%", "gateway", "projects", 700],
  ["users writes 1000/s -> sqs -> sender -> ses; sender ~> dead letter queue: 0.5%", "sender", "dead letter queue", 5],
  ["users reads 1000/s -> bff -> tracks 60%, lists 35%; bff ~> kafka: 20%", "bff", "tracks", 600],
  ["users reads 1k/s -> api -> token cache 99%, auth db 50 ms", "api", "auth db", 10],
  ["users reads 1000/s -> api -> redis 90%, session cache, postgres", "api", "postgres", 100],
  ["users reads 1000/s -> cloudfront -> s3, api", "cloudfront", "api", 500],
  ["tenant admins 1000/s -> gateway -> billing api -> plan cache, billing db, queue", "billing api", "queue", 100],
  ["editors 5/s -> api -> postgres; readers 1000/s -> api -> redis", "api", "postgres", 205],
])("in %s, %s calls %s %d times a second", (text, source, target, rate) => {
  read([text]).expectRate(source, target, rate);
});

test.each(["api -> nfs: media 5%", "api -> nfs: 5% of pages"])("keeps the percentage of %s in a route", (line) => {
  const block = ["journey View: reads 1000/s {", "users -> api -> redis", line, "api -> postgres", "}"];
  read(block).expectRate("api", "nfs", 50);
  read(block).expectRate("api", "postgres", 200);
});

test("warns that a percentage doesn't set what a queue dead-letters", () => {
  const design = sketchFrom("users writes 1000/s -> sqs -> sender; sqs -> dead letter queue: 1%");
  expect(trafficWarnings(design)).toMatchObject([{ check: "dead-letter-share" }]);
  read([], design).expectRate("sqs", "sender", 1000);
});

test("counts a write's session check as a read", () => {
  const design = sketchFrom("users writes 80/s -> api gateway -> auth service, api; auth service -> session redis x3");
  const sessions = idleReport(design).nodes.find(({ id }) => id === "session-redis");
  expect(design.edges.get("api-gateway-to-auth-service")?.settings).toEqual({ operation: "read" });
  expect(sessions?.arrivalsPerSecond).toBeCloseTo(80e-4, 6);
});

describe("a stored design", () => {
  test("keeps its traffic if a typed line adds a client", () => {
    const before = stored("billing-10");
    const text = "Customer backends 8k/s -> ALB -> API gateway -> Ingest API -> Dedupe redis, Usage kafka";
    const { design } = editDesign(before, { text });
    const rates = callRates(before);
    const shared = [...before.edges.values()].find(({ source }) => source === "load-balancer")?.id ?? "";
    expect(callRates(design)).toMatchObject({ ...rates, [shared]: 9390 });
    read([text], design).expectRate("Ingest API", "Usage kafka", 8000);
  });

  test("keeps an earlier release's guesses if a component is renamed", () => {
    const before = stored("analytics-guessed");
    const { session, state } = openSession(before);
    session.run("Rename", renameNode, { id: nodeNamed(before, "Daily counts").id, name: "Daily totals" });
    expect(state().design.edges).toEqual(before.edges);
    expect(state().notice).toBeNull();
  });
});

test("reads a later journey as if it had been there, and reports the guess that it changed", () => {
  const services = "gateway -> catalog service, checkout service";
  const { design, notes } = editDesign(sketchFrom(`users reads 100/s -> ${services}`), { text: "users writes 10/s" });
  for (const each of [design, sketchFrom(`users reads 100/s writes 10/s -> ${services}`)]) {
    read([], each).expectRate("gateway", "catalog service", 100);
    read([], each).expectRate("gateway", "checkout service", 10);
  }
  expect(notes.join(" ")).toContain("Gateway → Checkout service");
});

describe("a write label on one of a router's branches", () => {
  function labelOrders(sibling: string) {
    const shop = "users reads 180/s writes 20/s -> gateway -> menu service, order service";
    const { session, state } = openSession(sketchFrom(`${shop}; gateway -> ${sibling}`));
    session.run("Rename", renameEdge, { id: "gateway-to-order-service", name: "Place order" });
    return state();
  }

  test.each([
    ["payments service", "payments service"],
    ["alpha service -> stripe, alpha db", "stripe"],
    ["alpha lb -> alpha service -> stripe, alpha db", "stripe"],
    ["alpha service -> queue -> worker -> sendgrid", "sendgrid"],
  ])("leaves writes to a sibling with a side effect: %s", (sibling, target) => {
    const { expectRate } = read([sibling], labelOrders(sibling).design);
    expectRate("gateway", "order service", 10);
    expectRate(null, target, 10);
  });

  test("takes all writes from siblings without side effects", () => {
    read([], labelOrders("alpha service -> alpha db").design).expectRate("gateway", "order service", 20);
  });

  test("comes first in the notice of changed guesses", () => {
    expect(labelOrders("alpha service").notice?.text).toBe(
      "The guess for Gateway → Order service is now “writes only”. 2 other guesses changed too.",
    );
  });
});

test("undoes an edit from the notice of a changed guess", () => {
  const before = sketchFrom("users reads 90/s writes 10/s -> api -> postgres, geo service");
  const { session, state } = openSession(before);
  session.run("Rename", renameNode, { id: "geo-service", name: "Payment service" });
  expect(state().notice?.text).toBe("The guess for API → Payment service is now “writes only”.");
  state().notice?.action?.run();
  expect(state().design.edges).toEqual(before.edges);
  expect(state().design.nodes.get("geo-service")?.name).toBe("Geo service");
});

test.each([
  ["users reads 900/s writes 100/s -> gateway -> search service, order service", /Which service handles reads/],
  ["drivers 300/s, riders 700/s -> gateway -> driver api, trip api", /How does Gateway split/],
  ["sellers 50/s -> api -> mysql, kafka; buyers reads 9/s -> shop -> mysql", /Sellers/],
  ["devices 1000/s -> api -> redis, postgres, kafka", /Devices/],
])("asks where only a word would decide: %s", (text, question) => {
  expect(questionsOf(sketchFrom(text)).map((each) => each.question)).toContainEqual(expect.stringMatching(question));
});

test("asks whether a write's cache lookup saves its database call", () => {
  const text = "sensors writes 2000/s -> kafka -> worker -> redis 95% hit rate, rules db";
  const [question] = expectAnswersHold(sketchFrom(text));
  read([text, question?.answers[1]?.text ?? ""]).expectRate("worker", "rules db", 100);
});

describe("clients that share a gateway", () => {
  const lines = ["wearables writes 2000/s -> gateway -> vitals ingest", "staff 400/s -> gateway -> scheduling"];

  test.each([
    [["staff -> gateway -> orders", "pumps 50/s -> gateway -> dosing"], { orders: 200, dosing: 50, scheduling: 200 }],
    [["pumps 50/s -> gateway -> dosing", "staff -> gateway -> orders"], { orders: 200, dosing: 50, scheduling: 200 }],
    [["staff -> gateway -> vitals ingest"], { "vitals ingest": 2040, scheduling: 360 }],
  ])("get the same paths if %j is pasted or typed", (more, rates) => {
    const typed = more.reduce((design, text) => editDesign(design, { text }).design, read(lines).design);
    for (const { expectRate } of [read([...lines, ...more]), read(more, typed)])
      for (const [target, rate] of Object.entries(rates)) expectRate("gateway", target, rate);
  });

  test("keep their paths while a service's name is typed", () => {
    const before = read(lines).design;
    const { session, state } = openSession(before);
    const name = "Telemetry API";
    session.enterField("name");
    for (let length = 1; length <= name.length; length += 1)
      session.run("Rename", renameNode, { id: "vitals-ingest", name: name.slice(0, length) });
    session.leaveField("name");
    expect(callRates(state().design)).toEqual(callRates(before));
    expect(state().design.nodes.get("vitals-ingest")?.kind).toBe("service");
    expect(state().notice).toBeNull();
  });

  test("can get a route from an answer at the end of their file", () => {
    const { expectRate } = read([...lines, 'journey "Staff: reads" { "Staff" -> "Vitals ingest" }']);
    expectRate(null, "gateway", 2400);
    expectRate("gateway", "vitals ingest", 2400);
  });
});

test("withdraws the offer to undo after the next edit", () => {
  const { session, state } = openSession(sketchFrom("users reads 90/s writes 10/s -> api -> postgres, geo service"));
  session.run("Rename", renameNode, { id: "geo-service", name: "Payment service" });
  session.run("Rename", renameNode, { id: "api", name: "Shop API" });
  expect(state().notice).toBeNull();
});
