import { describe, expect, test } from "vitest";
import { callRates } from "#tests/support/call-rates.ts";
import { importText } from "#tests/support/io/import-text.ts";

/** Imports a flowchart at 200 req/s, and returns the calls per second that each name receives. */
function arrivals(...lines: readonly string[]): Readonly<Record<string, number>> {
  const { design } = importText("system.mmd", ["flowchart LR", ...lines].join("\n"));
  const rates = callRates(design);
  const totals: Record<string, number> = {};
  for (const { id, target } of design.edges.values()) {
    const name = design.nodes.get(target)?.name ?? target;
    totals[name] = (totals[name] ?? 0) + (rates[id] ?? 0);
  }
  return totals;
}

const shop = "Users --> API --> Postgres";

describe("read and write mix", () => {
  test("enqueues only writes if the source leaves out the database", () => {
    expect(arrivals("Users --> API --> RabbitMQ --> Worker")).toMatchObject({ API: 200, Worker: 20 });
  });

  test.each(["Sensors --> API", "Users --> Lambda"])("enqueues every request of %s", (entry) => {
    expect(arrivals(`${entry} --> SQS --> Worker`)).toMatchObject({ Worker: 200 });
  });

  test.each([
    ["submit / check status", 20],
    ["Sends requests", 20],
    ["POST /reports, GET /reports", 20],
    ["POST /reports, PUT /drafts", 200],
    ["submit report", 200],
  ])("reads the entry label %s as %d writes/s", (label, writes) => {
    const rates = arrivals(`Users -->|"${label}"| API --> Postgres`, "API --> SQS --> Worker");
    expect(rates).toMatchObject({ Postgres: 200, Worker: writes });
  });

  test("keeps the mix behind a frontend's explicit split", () => {
    const split = ["Users --> w[Web server] -->|30%| Alpha --> Stripe", "w -->|70%| Beta --> Postgres"];
    expect(arrivals(...split)).toMatchObject({ Alpha: 60, Stripe: 6 });
  });

  test("routes by HTTP method", () => {
    const routes = ["g -->|POST| Alpha --> Postgres", "g -->|GET| Beta --> Postgres"];
    expect(arrivals("Users --> g[API Gateway]", ...routes)).toMatchObject({ Alpha: 20, Beta: 180 });
  });

  test("reads a Redis that feeds a worker as a queue", () => {
    const rates = arrivals(shop, "API --> r[(Redis job cache)] --> Worker");
    expect(rates).toMatchObject({ Postgres: 200, Worker: 20 });
  });

  test("publishes nothing from a service that gets only reads", () => {
    const routes = ["g -->|POST| Alpha --> Postgres & SQS", "g -->|GET| Beta --> Postgres & SQS"];
    expect(arrivals("Users --> g[API Gateway]", ...routes, "SQS --> Worker")).toMatchObject({ Worker: 20 });
  });
});

describe("the only drawn path", () => {
  const backend = [
    "Backend -->|Check cache| Redis",
    "Backend -->|Prompt| OpenAI",
    "Backend -->|Save history| Postgres",
  ];

  test("gets the whole rate if a label behind the entry names a write", () => {
    const rates = arrivals("Users --> Frontend -->|POST /chat| Backend", ...backend);
    expect(rates).toMatchObject({ Backend: 200, OpenAI: 200, Postgres: 200 });
  });

  test("gets all of a frontend's requests if the client also reads elsewhere", () => {
    const rates = arrivals("Users --> Frontend -->|POST /chat| Backend", "Users --> Catalog --> MySQL", ...backend);
    expect(rates).toMatchObject({ Frontend: 100, Backend: 100, OpenAI: 100 });
  });

  test("gets the reads too if its label names various requests", () => {
    expect(arrivals("Users --> Frontend -->|Sends requests| Backend --> Postgres")).toMatchObject({ Postgres: 200 });
  });

  test("isn't reduced again behind a route that gets only the writes", () => {
    const routes = ["g -->|POST| Alpha --> Postgres & OpenAI", "g -->|GET| Beta --> Postgres"];
    expect(arrivals("Users --> g[API Gateway]", ...routes)).toMatchObject({ Alpha: 20, OpenAI: 20 });
  });
});

describe("a gateway in front of a broker", () => {
  const writes = "Users --> g[API Gateway] --> Kafka --> Worker --> Postgres";

  test("sends the reads to a cache that has an origin", () => {
    expect(arrivals(writes, "g --> Redis --> Postgres")).toMatchObject({ Kafka: 20, Redis: 180 });
  });

  test("gets only writes if its cache is a rate limit counter", () => {
    const { design } = importText("system.mmd", ["flowchart LR", writes, "g --> Redis"].join("\n"));
    expect([...design.journeys.values()]).toMatchObject([{ operation: "write", ratePerSecond: 200 }]);
  });
});

describe("side dependencies", () => {
  test.each([
    ["a browser's third party", [shop, "Users --> OpenAI"], { API: 200, OpenAI: 20 }],
    ["a DNS lookup", [shop, "Users --> DNS"], { API: 200, DNS: 20 }],
    ["a labeled lookup", [shop, "API -->|fetch summary| OpenAI"], { OpenAI: 18 }],
    ["a third party beside a backend", ["Users --> Frontend --> OpenAI & Backend"], { Backend: 200, OpenAI: 20 }],
    ["a warehouse", [shop, "API -->|query| Snowflake"], { Snowflake: 18 }],
    ["many helpers", [shop, "API --> Alpha & Beta & Gamma"], { Postgres: 200, Alpha: 20, Gamma: 20 }],
    ["a secret", [shop, "API --> s[Secrets Manager]"], { "Secrets Manager": 0.02 }],
  ])("gives a small percentage to %s", (_, lines, expected) => {
    expect(arrivals(...lines)).toMatchObject(expected);
  });

  test.each([
    "Users --> API --> OpenAI",
    "Users --> API --> OpenAI & Qdrant",
    "Users --> a[Assistant service] --> OpenAI & Postgres",
    "Sensors --> SQS --> Lambda --> OpenAI & DynamoDB",
  ])("keeps every call that is the caller's purpose in %s", (line) => {
    expect(arrivals(line)).toMatchObject({ OpenAI: 200 });
  });

  test("divides messages among providers of one type", () => {
    const rates = arrivals(shop, "API --> SQS --> Worker --> Mailgun & Twilio & Stripe");
    expect(rates).toMatchObject({ Mailgun: 10, Twilio: 10, Stripe: 20 });
  });

  test("divides a web server's requests between two backends", () => {
    expect(arrivals("Users --> w[Web server] --> Alpha & Beta")).toMatchObject({ Alpha: 100, Beta: 100 });
  });

  test.each([
    ["save snapshot", 20],
    ["save hourly snapshot", 0.02],
  ])("batches a request's write only if it has a period: %s", (label, rate) => {
    expect(arrivals(shop, `API -->|${label}| MongoDB`)).toMatchObject({ MongoDB: rate });
  });
});
