import { describe, expect, it } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { answer, expectAnswersHold, questionsOf } from "#tests/support/questions.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { analyze, readDesign } from "./api.ts";
import { formatQuestions } from "./ask-questions.ts";

const titlesOf = (text: string): readonly string[] => questionsOf(sketchFrom(text)).map(({ question }) => question);

describe("answers", () => {
  it.each([
    [
      "mix",
      "users 1000/s -> api -> postgres: always\napi -> stripe: on write",
      "How many requests from Users are writes?",
    ],
    ["share", "users reads 1000/s -> api -> postgres, elasticsearch", "How often does API call Elasticsearch?"],
    ["share", "users reads 3000/s -> api -> redis, postgres", "When does API call PostgreSQL?"],
    ["hit-ratio", "users reads 3000/s -> cloudfront -> s3", "What is the hit ratio of CloudFront?"],
    [
      "batch",
      "sensors writes 900/s -> kafka -> worker -> clickhouse",
      "How many records does Worker send to ClickHouse per call?",
    ],
    [
      "split",
      "users reads 900/s -> api gateway -> menu service, cart service, tax service",
      "How does API gateway split its requests?",
    ],
    [
      "journey",
      "app -> api gateway -> menu service, cart service\njourney Lunch: reads 900/s\njourney Dinner: reads 500/s",
      "Which service handles “Lunch”?",
    ],
    ["type", "users reads 900/s -> api -> frobnicator: always", "What type of component is Frobnicator?"],
  ])("settle a %s question with the predicted result: %s", (type, text, question) => {
    const [sketch = "", ...journeys] = text.split("\njourney ");
    const design = sketchFrom(sketch);
    const named = journeys.map((line) => {
      const [name = "", rate = ""] = line.split(": reads ");
      return [name, { id: name, name, source: "app", ratePerSecond: Number.parseInt(rate, 10), guessed: {} }] as const;
    });
    const questions = expectAnswersHold(named.length === 0 ? design : { ...design, journeys: new Map(named) });
    expect(questions).toContainEqual(expect.objectContaining({ type, question }));
  });

  it("settle a question about the bottleneck's default capacity", () => {
    const [first] = expectAnswersHold(sketchFrom("users reads 5000/s -> api x4 -> postgres: always"), true);
    expect(first).toMatchObject({ type: "capacity", nodes: ["api"] });
    expect(new Set(first?.answers.map(({ result }) => result.passed)).size).toBe(2);
  }, 60_000);

  it("keep a database's write cost in its assumed capacity", () => {
    const design = sketchFrom("users reads 18000/s writes 2000/s -> api x40 -> postgres: always");
    const [first] = expectAnswersHold(design, true);
    expect(first).toMatchObject({ type: "capacity", nodes: ["postgresql"] });
  }, 60_000);

  it("settle the reading of a component", () => {
    const questions = expectAnswersHold(sketchFrom("users writes 15000/s -> api x40 -> mongodb x3: always"));
    expect(questions.map(({ answers }) => answers.at(-1)?.label)).toContain("3 shards");
  });

  it.each([
    ['Say "hi"', "a -> b: 10%"],
    ["Twin", "twin"],
    ["api", "users"],
    ["{ # ; }", "!?"],
    ["Two\nlines", "It is a long sentence that ends with a period."],
  ])("apply to components named %j and %j", (caller, callee) => {
    const design = sketchFrom("users reads 1000/s -> api (service) -> postgres: always\napi -> index (search index)");
    const names: Readonly<Record<string, string>> = { api: caller, index: callee };
    const nodes = new Map([...design.nodes].map(([id, node]) => [id, { ...node, name: names[id] ?? node.id }]));
    expect(expectAnswersHold({ ...design, nodes }).map(({ nodes: ids }) => ids)).toContainEqual(["api", "index"]);
  });

  it("keep every other route if the mix is answered", () => {
    const design = sketchFrom(`shoppers 1000/s -> api gateway -> shop service -> postgres
      shop service -> stripe: on write
      couriers writes 200/s -> api gateway -> scan service -> dynamodb`);
    const mix = questionsOf(design).find(({ type }) => type === "mix");
    const routed = (each: Design) => Object.entries(callRates(each)).filter(([id]) => !id.includes("stripe"));
    expect(mix?.answers).toHaveLength(3);
    for (const { text } of mix?.answers ?? []) expect(routed(answer(design, text))).toEqual(routed(design));
  });

  it("give a gateway's auth check a share without rerouting the other requests", () => {
    const design = sketchFrom("users reads 1000/s -> api gateway -> auth service, shop service");
    const texts = expectAnswersHold(design).flatMap(({ edges, answers }) =>
      edges[0]?.includes("auth") ? answers : [],
    );
    const rates = callRates(answer(design, texts.at(-1)?.text ?? ""));
    expect([rates["api-gateway-to-auth-service"], rates["api-gateway-to-shop-service"]]).toEqual([10, 1000]);
  });

  it("replace a guessed share with the share in their label", () => {
    const design = sketchFrom("users reads 1000/s -> api -> postgres, stripe");
    const edges = new Map(design.edges).set("api-to-stripe", {
      id: "api-to-stripe",
      source: "api",
      target: "stripe",
      settings: { calls: 0.05 },
      guessed: { calls: "occasional" },
    });
    const [first] = expectAnswersHold({ ...design, edges });
    const labels = first?.answers.map(({ label, text }) => [
      label,
      callRates(answer({ ...design, edges }, text))["api-to-stripe"],
    ]);
    expect(labels).toEqual([
      ["5% of requests", 50],
      ["Every request", 1000],
      ["10% of requests", 100],
      ["1% of requests", 10],
    ]);
  });

  it("include a template for another value", () => {
    const design = sketchFrom("users reads 1000/s -> api -> postgres, elasticsearch");
    const [{ template = "" } = {}] = questionsOf(design);
    expect(callRates(answer(design, template.replace("<percent>", "37")))["api-to-elasticsearch"]).toBe(370);
  });
});

describe("ranking", () => {
  const sketch = (adminRate: number): string => `users reads 1000/s -> api -> postgres, elasticsearch
    admins reads ${adminRate}/s -> report service x2 -> mysql, s3`;

  it("puts the main flow before a smaller one", () => {
    expect(titlesOf(sketch(150)).slice(0, 2)).toEqual([
      "How often does API call Elasticsearch?",
      "How often does Report service call Amazon S3?",
    ]);
  });

  it("omits a decision that moves less than 20%", () => {
    expect(titlesOf(sketch(1)).join()).not.toContain("Report service");
  });

  it("puts guessed traffic before a default capacity", () => {
    const design = sketchFrom("users reads 5000/s -> api x4 -> postgres: always\napi -> elasticsearch x40");
    expect(questionsOf(design, true).map(({ type }) => type)).toEqual(["share", "capacity"]);
  }, 60_000);

  it("asks nothing about a design without traffic", () => {
    expect(titlesOf("users -> api gateway -> menu service, cart service\nmenu service -> postgres, stripe")).toEqual(
      [],
    );
  });

  it("asks nothing if the user set every value", () => {
    const complete = `users reads 900/s writes 100/s -> api (service) x4 500 rps each
      api -> redis 90% hit rate, postgres 5000 rps each: on miss
      api -> stripe: on write 10%`;
    expect(questionsOf(sketchFrom(complete), true)).toEqual([]);
  }, 60_000);
});

it("is part of the library's analysis, and prints one line per answer", () => {
  const text = "users reads 1000/s -> api -> postgres: always\napi -> elasticsearch";
  const { questions } = analyze(readDesign(text));
  expect(formatQuestions(solve(sketchFrom(text)), questions, "Answer them.").slice(1, 4)).toEqual([
    '  How often does API call Elasticsearch? Answer: "API" -> "Elasticsearch": <percent>%',
    expect.stringMatching(/^ {4}Every request \(assumed\): max [\d,]+\sreq\/s, \$[\d,]+\/month, .* 1,000\sreq\/s$/),
    expect.stringMatching(/^ {4}10% of requests: .* 100\sreq\/s$/),
  ]);
}, 60_000);

it("doesn't print a max throughput of 0 if no load meets an SLO", () => {
  const design = sketchFrom("users reads 1000/s p99 < 1ms -> api -> postgres: always\napi -> elasticsearch");
  const [, , assumed] = formatQuestions(solve(design), questionsOf(design), "");
  expect(assumed).toMatch(/\(assumed\): no load meets the SLO, \$/);
});

it("gives an answer's calls with today's capacity, and its demand", () => {
  const design = sketchFrom("users reads 8000/s -> api x2 -> postgres, elasticsearch");
  const question = questionsOf(design).find((each) => each.question === "How often does API call Elasticsearch?");
  expect(question?.answers.length).toBeGreaterThan(1);
  // API serves 4,000 of the 8,000 req/s.
  for (const { demandPerSecond, callsPerSecond } of question?.answers.flatMap(({ result }) => result.traffic) ?? [])
    expect(callsPerSecond).toBeCloseTo(demandPerSecond / 2, 3);
  expect(question?.answers[0]?.result.traffic[0]?.demandPerSecond).toBeGreaterThan(0);
});
