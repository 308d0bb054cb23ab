import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import type { ConnectionRate } from "#src/analysis/editing/journeys/set-connection-rate.ts";
import { setJourneyCall } from "#src/analysis/editing/journeys/set-journey-call.ts";
import { connectionRatesOf } from "#src/analysis/paths/connection-rates.ts";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setEdgeSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { required } from "#src/core/util/required.ts";
import { connect } from "#src/editor/canvas/edges/connect-gesture.ts";
import { finishTracing, openForkOf, withForkAnswer, withStep } from "#src/editor/canvas/trace/trace-steps.ts";
import { createNode } from "#src/editor/shared/components/node-creation.ts";
import { applyRate } from "#src/editor/shared/journeys/edit-rate.ts";
import type { Trace } from "#src/editor/shared/journeys/trace-state.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { openEditableSession } from "#tests/support/editor/editable-session.ts";
import { openText } from "#tests/support/editor/text-sync.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const idOf = (design: Design, name: string) =>
  required(
    [...design.nodes.values()].find((node) => node.name?.toLowerCase() === name),
    name,
  ).id;

function rateInto(design: Design, name: string): number {
  const rates = required(connectionRatesOf(design), "rates").perSecond;
  const incoming = [...design.edges.values()].filter(({ target }) => target === idOf(design, name));
  return Number(incoming.reduce((total, { id }) => total + (rates.get(id) ?? 0), 0).toPrecision(6));
}

function open(text: string) {
  const { session } = openEditableSession(sketchFrom(text));
  const id = (name: string) => idOf(session.getDesign(), name);
  const edgeId = (from: string, to: string) =>
    required(
      [...session.getDesign().edges.values()].find(({ source, target }) => source === id(from) && target === id(to)),
      `${from} -> ${to}`,
    ).id;
  return {
    session,
    rates: (...names: string[]) => names.map((name) => rateInto(session.getDesign(), name)),
    add(name: string, kind: string) {
      const node = createNode(session.getDesign(), { kind }, { x: 0, y: 900 }, null);
      expect(session.run("Add", addNode, { node: { ...node, name }, kinds })).toBeNull();
    },
    connect: (from: string, to: string) => connect(session, { from: id(from) }, id(to)),
    disconnect(from: string, to: string) {
      expect(session.run("Delete", removeItems, { ids: [edgeId(from, to)], children: "lift" })).toBeNull();
    },
    set(from: string, to: string, key: string, value: string | number | boolean | undefined) {
      expect(session.run("Set", setEdgeSetting, { id: edgeId(from, to), key, value })).toBeNull();
    },
    setAmount(from: string, to: string, text: string) {
      expect(applyRate(session, required(session.getDesign().edges.get(edgeId(from, to)), to), text)).toBeNull();
    },
    setCall(journeyId: string, from: string, to: string, rate: ConnectionRate | undefined) {
      const edge = required(session.getDesign().edges.get(edgeId(from, to)), to);
      expect(session.run("Set", setJourneyCall, { journeyId, edge, rate })).toBeNull();
    },
    /** Returns the number of questions. */
    trace(journeyId: string, clicks: readonly string[], answer: "check" | "request" = "check"): number {
      const sourceId = required(session.getDesign().journeys.get(journeyId), journeyId).source;
      let trace: Trace = { journeyId, sourceId, calls: [], branchId: null };
      let questions = 0;
      for (const name of clicks) {
        trace = withStep(session.getDesign(), trace, id(name));
        if (openForkOf(session.getDesign(), trace) === null) continue;
        trace = withForkAnswer(trace, answer);
        questions += 1;
      }
      finishTracing(session, trace);
      return questions;
    },
  };
}

const shop = `app -> gateway -> orders (service), catalog (service)
orders -> orders db, stripe
journey Buy: writes 40/s { app -> orders -> orders db }
journey Browse: reads 1000/s { app -> catalog }`;

describe("a route", () => {
  test("follows the counts of its connections, also at a client and a router", () => {
    const editor = open(shop);
    editor.set("orders", "orders db", "calls", 3);
    editor.set("gateway", "orders", "calls", 2);
    editor.set("app", "gateway", "calls", 5);
    expect(editor.rates("gateway", "orders", "orders db")).toEqual([5200, 400, 1200]);
    editor.trace("buy", ["orders", "orders db"]);
    expect(editor.rates("gateway", "orders", "orders db")).toEqual([5200, 400, 1200]);
  });

  test("takes the count in a connection's label", () => {
    const editor = open(`orders -> ledger db: 2 writes per order\n${shop}`);
    editor.trace("buy", ["orders", "ledger db"]);
    expect(editor.rates("ledger db")).toEqual([80]);
  });

  test("keeps its own count, even after the connection had the same one", () => {
    const editor = open(shop.replace("-> orders db }", "-> orders db: x4 }"));
    editor.set("orders", "orders db", "calls", 4);
    editor.set("orders", "orders db", "calls", 2);
    expect(editor.rates("orders db")).toEqual([160]);
  });

  test("takes a new connection, and still skips the one that it left out", () => {
    const editor = open(shop);
    editor.add("Ledger", "relational-database");
    editor.connect("orders", "ledger");
    expect(editor.rates("ledger", "stripe")).toEqual([40, 0]);
    editor.set("orders", "ledger", "condition", "read");
    expect(editor.rates("ledger")).toEqual([0]);
    editor.set("orders", "ledger", "condition", "always");
    expect(editor.rates("ledger", "stripe")).toEqual([40, 0]);
  });

  test("forgets a skip if its connection is deleted and drawn again", () => {
    const editor = open(shop);
    editor.disconnect("orders", "stripe");
    editor.connect("orders", "stripe");
    expect(editor.rates("stripe")).toEqual([40]);
  });

  test("doesn't share its requests with a router's new target", () => {
    const editor = open(shop);
    editor.add("Search", "service");
    editor.connect("gateway", "search");
    expect(editor.rates("orders", "catalog", "search")).toEqual([40, 1000, 0]);
  });

  test("follows a router's new connection if it lost its target", () => {
    const editor = open(shop);
    editor.disconnect("gateway", "orders");
    editor.add("Balancer", "load-balancer");
    editor.connect("gateway", "balancer");
    editor.connect("balancer", "orders");
    expect(editor.rates("orders db", "catalog")).toEqual([40, 1000]);
  });

  test("is stored without marks while its calls imply them", () => {
    const editor = open(shop);
    const { journeys } = editor.session.getDesign();
    editor.set("orders", "stripe", "timeoutMs", 500);
    expect(editor.session.getDesign().journeys).toEqual(journeys);
  });
});

test("a journey's count at a router leaves its other targets, and Reset leaves no trace", () => {
  const editor = open(`app -> gateway -> a (service), b (service), c (service)
journey Look: reads 100/s { app -> gateway }
gateway -> a: calls: {"Look": 1}; gateway -> b: calls: {"Look": 1}; gateway -> c: routes only`);
  expect(editor.rates("a", "b", "c")).toEqual([50, 50, 0]);
  editor.setCall("look", "gateway", "a", { calls: 3 });
  expect(editor.rates("a", "b", "c")).toEqual([150, 50, 0]);
  editor.setCall("look", "gateway", "a", undefined);
  editor.setCall("look", "gateway", "c", { fraction: 0.2 });
  expect(editor.rates("a", "b", "c")).toEqual([40, 40, 20]);
  editor.setCall("look", "gateway", "c", undefined);
  expect(editor.rates("a", "b", "c")).toEqual([50, 50, 0]);
});

test("Reset restores the targets that a journey's 100% removed", () => {
  const editor = open("app reads 90/s -> gateway -> menu (service), cart (service), stock (service)");
  const [journeyId = ""] = editor.session.getDesign().journeys.keys();
  const before = editor.rates("menu", "cart", "stock");
  expect(before).toEqual([30, 30, 30]);
  editor.setCall(journeyId, "gateway", "cart", { fraction: 1 });
  expect(editor.rates("menu", "cart", "stock")).toEqual([0, 90, 0]);
  editor.setCall(journeyId, "gateway", "cart", undefined);
  expect(editor.rates("menu", "cart", "stock")).toEqual(before);
});

describe("a traced call to a set", () => {
  function traceOrders(editor: ReturnType<typeof open>, ...targets: string[]) {
    for (const id of ["buy", "look"]) editor.trace(id, ["orders", ...targets]);
  }
  const base = `app -> gateway -> orders (service), catalog (service)
journey Buy: writes 40/s { app -> orders }
journey Look: reads 1000/s { app -> orders }`;

  test.each([
    ["relational-database", "shard 1", "shard 2"],
    ["service", "pay 1", "pay 2"],
    ["cache", "cache 1", "cache 2"],
  ])("is divided among each %s, whether the second is drawn before or after", (kind, first, second) => {
    for (const isTracedFirst of [true, false]) {
      const editor = open(base);
      for (const name of [first, second]) editor.add(name, kind);
      editor.connect("orders", first);
      if (isTracedFirst) traceOrders(editor, first);
      editor.connect("orders", second);
      if (!isTracedFirst) traceOrders(editor, first);
      expect(editor.rates(first, second)).toEqual([520, 520]);
      editor.disconnect("orders", second);
      expect(editor.rates(first)).toEqual([1040]);
    }
  });

  test("reaches every member that the trace visits", () => {
    const editor = open(`${base}\norders -> shard 1, shard 2`);
    traceOrders(editor, "shard 1", "shard 2");
    expect(editor.rates("shard 1", "shard 2")).toEqual([1040, 1040]);
  });

  test("leaves its reads to a replica that's drawn later", () => {
    const editor = open(`${base}\norders -> main db`);
    traceOrders(editor, "main db");
    editor.add("Replica", "read-replica");
    editor.connect("orders", "replica");
    editor.connect("main db", "replica");
    // The replica gets 1,000 reads and 40 replicated writes.
    expect(editor.rates("main db", "replica")).toEqual([40, 1040]);
    editor.disconnect("orders", "replica");
    expect(editor.rates("main db", "replica")).toEqual([1040, 40]);
  });
});

describe("a call before routing", () => {
  const clinic = `app -> gateway -> records (service), chart (service), booking (service)
records -> records db
journey Open: reads 150/s { app -> chart }
journey Book: writes 40/s { app -> booking }`;
  const names = ["gateway", "records", "records db", "chart", "booking"];

  test("gets every request if it's set to Always", () => {
    const text = readFileSync(new URL("always.line.txt", import.meta.url), "utf8");
    expect(open(text).rates("auth", "scheduling", "chart")).toEqual([1000, 500, 500]);
  });

  test("gets every request if it's set to Always and to 100%, in either order", () => {
    const steps = [
      (editor: ReturnType<typeof open>) => editor.set("gateway", "a", "condition", "always"),
      (editor: ReturnType<typeof open>) => editor.setAmount("gateway", "a", "100%"),
    ];
    for (const order of [steps, steps.toReversed()]) {
      const editor = open("app 900/s -> gateway -> a (service), b (service), c (service)");
      for (const step of order) step(editor);
      expect(editor.rates("a", "b", "c")).toEqual([900, 450, 450]);
    }
  });

  test("leaves the percentages of the routes as they are", () => {
    const editor = open(`app 2000/s -> gateway -> check (service): always
gateway -> a (service): 70%; gateway -> b (service): 30%`);
    expect(editor.rates("check", "a", "b")).toEqual([2000, 1400, 600]);
  });

  test.each(["fraud", "audit log", "token check", "alerts", "notifier", "checkout", "search", "config"])(
    "isn't limited by a guess about a service named %s",
    (name) => {
      const shop = "app 1000/s -> gateway -> catalog (service), orders (service); orders -> db";
      for (const phrase of ["before routing", "always"])
        expect(open(`${shop}; gateway -> ${name} (service): ${phrase}`).rates(name), phrase).toEqual([1000]);
    },
  );

  test("isn't a copy of another one", () => {
    const editor = open(`${clinic}\ngateway -> records: before routing\ngateway -> plan (service): before routing`);
    expect(editor.rates("records", "plan", "chart")).toEqual([190, 190, 150]);
  });

  test("isn't offered for a service that other requests are routed to", () => {
    const editor = open(clinic);
    expect(editor.trace("open", ["gateway", "booking", "chart"])).toBe(0);
    expect(editor.rates("gateway", "booking", "chart")).toEqual([340, 190, 150]);
  });

  test("can be typed", () => {
    const editor = open(`${clinic}\ngateway -> records: before routing`);
    expect(editor.rates(...names)).toEqual([190, 190, 190, 150, 40]);
  });

  test.each([[["gateway", "records", "chart"]], [["records", "records db", "chart"]]])(
    "is one answer if Trace path visits %s",
    (clicks) => {
      const editor = open(clinic);
      expect(editor.trace("open", clicks, "check")).toBe(1);
      expect(editor.rates(...names)).toEqual([190, 190, 190, 150, 40]);
      expect(editor.trace("open", clicks)).toBe(0);
      expect(editor.rates(...names)).toEqual([190, 190, 190, 150, 40]);
      editor.set("gateway", "records", "beforeRouting", undefined);
      expect(editor.rates(...names)).toEqual([190, 0, 0, 150, 40]);
    },
  );

  test.each([[["gateway", "records", "chart"]], [["records", "chart"]]])(
    "differs from a second request if Trace path visits %s",
    (clicks) => {
      const editor = open(clinic);
      expect(editor.trace("open", clicks, "request")).toBe(1);
      expect(editor.rates(...names)).toEqual([340, 150, 150, 150, 40]);
    },
  );
});

describe("in the text pane", () => {
  const typed = editText(emptyDesign(), `${shop}\n`).design;

  test("a typed connection joins a block, which keeps its wording", async () => {
    const pane = await openText(typed);
    pane.select("app -> catalog }\n");
    await pane.type("orders -> ledger db\ncatalog -> catalog db\n");
    expect(pane.text()).toContain("{ app -> orders -> orders db; orders -> ledger db }");
    expect(["ledger db", "catalog db", "stripe"].map((name) => rateInto(pane.design(), name))).toEqual([40, 1000, 0]);
    expect(pane.text()).toBe(showText(pane.design()).text);
  });

  test("a typed count reaches a traced journey, and survives the next line", async () => {
    const pane = await openText(editText(emptyDesign(), `${shop}\n`).design);
    const journeyId = required(
      [...pane.design().journeys.values()].find(({ name }) => name === "Buy"),
      "Buy",
    ).id;
    const calls = [
      { callerId: "app", targetId: "orders" },
      { callerId: "orders", targetId: "stripe" },
    ];
    finishTracing(pane.session, { journeyId, sourceId: "app", calls, branchId: null });
    await pane.sync.flush();
    pane.select("app -> catalog }\n");
    await pane.type("orders -> stripe: x3\ncatalog -> catalog db\n");
    expect(rateInto(pane.design(), "stripe")).toBe(120);
    pane.select("app -> catalog }\norders -> stripe: x", "3");
    await pane.type("5");
    expect(rateInto(pane.design(), "stripe")).toBe(200);
  });

  test("a file's block lists all of its calls", () => {
    const edited = editText(typed, `${shop}\norders -> ledger db\n`, { isLiteral: true }).design;
    expect(rateInto(edited, "ledger db")).toBe(0);
  });
});
