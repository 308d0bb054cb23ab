import { describe, expect, it } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readOtherAnswer } from "#src/analysis/assumptions/questions/other-answer.ts";
import { confirmFlow } from "#src/analysis/editing/journeys/confirm-flow.ts";
import { guessedFlowOf } from "#src/analysis/metrics/guessed-flow.ts";
import { formatLead } from "#src/analysis/metrics/text/lead-sentence.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { questionsOf } from "#src/io/design-questions.ts";
import { privateAccess, publicAccess } from "#src/io/import/evidence.ts";
import { writeStatement } from "#src/io/write-statement.ts";
import { graphOf, importGraph, listEdges } from "#tests/support/io/import-graph.ts";
import { solve } from "#tests/support/solved-state.ts";
import { editDesign } from "./edit-design.ts";

const rate = { ratePerSecond: 200 };
const [service, client] = [{ kind: "service" }, { kind: "client" }];
const published = { ...service, access: publicAccess("It publishes a port") };

const caveatOf = (design: Design) => guessedFlowOf(design, solve(design).report).caveat;
const firstQuestion = (design: Design) => questionsOf(solve(design), [])[0];
const type = (design: Design, text = ""): Design => editDesign(design, { text }).design;
const answer = (design: Design, label: string): Design =>
  type(
    design,
    questionsOf(solve(design), [])
      .flatMap(({ answers }) => answers)
      .find((each) => each.label === label)?.text,
  );
const rateAt = (design: Design, id: string) =>
  solve(design).report.nodes.find((node) => node.id === id)?.arrivalsPerSecond;

describe("a guessed entry", () => {
  const graph = graphOf({ shop: published, blog: published, postgres: {} }, "shop > postgres", "blog > postgres");
  const { design } = importGraph(graph, rate);
  const caveat = "The flow is guessed: confirm where traffic enters.";

  it("comes first, and the assumed answer confirms it", () => {
    expect(firstQuestion(design)).toMatchObject({
      question: "Where do requests from Users enter?",
      answers: [{ label: "shop and blog", isAssumed: true }, { label: "shop" }, { label: "blog" }],
    });
    const confirmed = answer(design, "shop and blog");
    expect(listEdges(confirmed)).toEqual(listEdges(design));
    expect(caveatOf(confirmed)).toBeNull();
    expect(firstQuestion(confirmed)?.type).toBe("split");
  });

  it("is replaced by another answer, also after an update from the source", () => {
    const updated = importGraph(graph, rate, answer(design, "blog")).design;
    expect(listEdges(updated)).not.toContain("users > shop");
    expect(rateAt(updated, "blog")).toBeCloseTo(200);
    expect(caveatOf(updated)).toBeNull();
  });

  it("moves to any component through the template", () => {
    const text = firstQuestion(design)?.template.replace("<service>", "postgres") ?? "";
    for (const moved of [type(design, text), importGraph(graph, { ...rate, statements: [text] }).design])
      expect(listEdges(moved).filter((edge) => edge.startsWith("users"))).toEqual(["users > postgres"]);
  });

  it("survives saving, unrelated edits, and an update from the source", () => {
    const saved = valueOrNull(
      readDesignFile(printDesignFile(type(design, "Users 50/s; shop x3 -> redis")), kindDirectory),
    );
    expect(saved && caveatOf(importGraph(graph, rate, saved).design)).toBe(caveat);
  });

  it.each([{ text: "Users -> cdn -> s3" }, { remove: ["Users -> blog"] }])("is confirmed by the edit %j", (edit) => {
    expect(caveatOf(editDesign(design, edit).design)).toBeNull();
  });

  it("includes the calls of a deployed load generator", () => {
    const loaded = graphOf({ locust: client, shop: published, blog: published }, "locust > shop", "locust > blog");
    expect(caveatOf(importGraph(loaded, rate).design)).toBe(caveat);
  });

  const hidden = { ...service, access: privateAccess };
  it.each([
    ["a listener behind the entry", published, "shop > blog", false],
    ["a private service", hidden, "blog > postgres", false],
    ["another listener", { ...service, access: publicAccess("It publishes a port", true) }, "blog > postgres", true],
  ])("is asked about only if it has a rival, given %s", (_, blog, call, hasQuestion) => {
    const proxy = { ...published, kind: "load-balancer" };
    const fronted = graphOf({ proxy, shop: hidden, blog, postgres: {} }, "proxy > shop", "shop > postgres", call);
    const imported = importGraph(fronted, rate).design;
    expect([caveatOf(imported) === caveat, firstQuestion(imported)?.type === "entry"]).toEqual([
      hasQuestion,
      hasQuestion,
    ]);
  });

  it("ignores an answer about a component that the import no longer has", () => {
    const stale = importGraph(graph, { ...rate, statements: ['"Users" -> "wiki"'] });
    expect(caveatOf(stale.design)).toBe(caveat);
    expect(stale.preview.warnings[0]?.message).toContain("no longer fits");
  });
});

describe("several drawn clients", () => {
  const graph = graphOf(
    { Riders: client, Drivers: client, trips: service, maps: service },
    "Riders > trips",
    "Drivers > maps",
  );
  const { design } = importGraph(graph, rate);

  it.each([
    ["50%, 50%", 100],
    ["Only Riders", 200],
    ["Only Drivers", 0],
  ])("take the answer %s", (label, expected) => {
    expect(caveatOf(importGraph(graph, rate, design).design)).toContain("who sends the traffic");
    const answered = answer(design, label);
    expect(rateAt(answered, "trips")).toBeCloseTo(expected);
    expect(caveatOf(importGraph(graph, {}, answered).design)).toContain("how often each call is made");
  });

  it("take typed percentages", () => {
    const other = firstQuestion(design)?.other;
    const statement = other && valueOrNull(readOtherAnswer(other, "90, 10"));
    expect(statement && rateAt(type(design, writeStatement(design, statement, false)), "maps")).toBeCloseTo(20);
  });
});

describe("a drawing with one client", () => {
  const components = { users: client, gateway: { kind: "api-gateway" }, menu: service, cart: service };
  const draw = (last: Parameters<typeof graphOf>[1]) => graphOf(components, "users > gateway", "gateway > menu", last);

  it("has a caveat until it's confirmed, because it shows no call rates", () => {
    const { design } = importGraph(draw("menu > cart"), rate);
    expect(caveatOf(design)).toContain("how often each call is made");
    expect([confirmFlow(design), type(design, "users -> gateway")].map(caveatOf)).toEqual([null, null]);
  });

  it("names the percentages and components of its split", () => {
    expect(firstQuestion(importGraph(draw("gateway > cart"), rate).design)).toMatchObject({
      answers: [{ label: "50%, 50%" }, { label: "80% to menu" }, { label: "80% to cart" }],
    });
  });

  it.each([
    ["Yes", 3],
    ["No", 2],
  ])("has a caveat until an added connection gets the answer %s", (label, count) => {
    const { design } = importGraph(draw(["menu > cart", { guess: "It's the nearest caller" }]), rate);
    expect(caveatOf(design)).toContain("the inferred connections");
    const answered = type(answer(design, label), "users -> gateway");
    expect([caveatOf(answered), answered.edges.size]).toEqual([null, count]);
  });
});

it.each([{ evidenceKind: "permission" }, { evidenceKind: "address", isShared: true }, { guess: "A name" }] as const)(
  "keeps a deployment's caveat about its connections, if a call has only %j",
  (evidence) => {
    const { design } = importGraph(graphOf({ shop: published, postgres: {} }, ["shop > postgres", evidence]), rate);
    expect(caveatOf(design)).toContain("the inferred connections");
    expect(caveatOf(answer(design, "Yes"))).toContain("how often each call is made");
  },
);

describe("services that nothing calls", () => {
  const gateway = { ...published, kind: "api-gateway" };
  const components = { gateway, menu: service, cart: service, tax: service, igw: { kind: "internet-gateway" } };
  const graph = graphOf(components, "gateway > menu");
  const { design } = importGraph(graph, rate);
  const entered = type(design, "Users -> gateway");

  it("can all become entries, unlike an internet gateway", () => {
    const rivals = importGraph(graphOf({ ...components, redis: {} }, "gateway > menu", "cart > redis"), rate).design;
    expect(rateAt(answer(rivals, "gateway, cart, and tax"), "tax")).toBeCloseTo(200 / 3, 0);
    expect(JSON.stringify(firstQuestion(rivals))).not.toContain("igw");
  });

  it("keep the caveat until one answer gives them a caller", () => {
    expect(caveatOf(entered)).toContain("who calls the idle components");
    expect(firstQuestion(entered)).toMatchObject({
      question: "Who calls cart and tax?",
      template: '<caller> -> "cart", "tax"',
    });
    const answered = answer(entered, "gateway");
    expect(rateAt(answered, "tax")).toBeCloseTo(200 / 3, 0);
    expect(caveatOf(answered)).toBeNull();
  });

  it("can stay idle, also after an update from the source", () => {
    const updated = importGraph(graph, rate, answer(entered, "Nothing")).design;
    expect([caveatOf(updated), listEdges(updated)]).toEqual([null, listEdges(entered)]);
  });

  it("are named in the headline after the flow is confirmed", () => {
    const confirmed = confirmFlow(type(entered, "gateway -> cart"));
    expect(formatLead(confirmed, solve(confirmed).report)).toMatch(/^No traffic reaches tax\. Handles /);
  });
});

describe("an import's calls", () => {
  const graph = graphOf(
    { users: client, shop: service, prometheus: {}, elasticsearch: {} },
    "users > shop",
    "shop > prometheus",
    "shop > elasticsearch",
  );
  const { design } = importGraph(graph, rate);
  const shares = () => questionsOf(solve(design), []).filter((question) => question.type === "share");

  it("are asked about if they set the limit, before any telemetry", () => {
    expect(shares().map(({ template }) => template)).toEqual([
      '"shop" -> "elasticsearch": <percent>%',
      '"shop" -> "prometheus": <percent>%',
    ]);
  });

  it("take the answer Never", () => {
    expect(rateAt(answer(design, "Never"), "elasticsearch")).toBe(0);
  });
});
