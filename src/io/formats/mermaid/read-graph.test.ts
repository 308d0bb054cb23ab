import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import {
  componentsOf,
  connectionsOf,
  errorOf,
  importChart,
  listComponents,
  listConnections,
  pagesOf,
  pasteMermaid,
  warningsOf,
} from "#tests/support/io/charts.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { planText } from "../../text-syntax/plan-text.ts";
import { detect } from "./detect.ts";
import { parseMermaid } from "./parse-mermaid.ts";

const flowchart = (body: string): string => `flowchart LR\n${body}`;

describe("flowchart", () => {
  test.each([
    ["A-->B", ["A → B"]],
    ["a[Caf&eacute;&nbsp;API] --> b[(Orders #rarr; DB &frac12;)]", ["Café API → Orders → DB ½"]],
    ["a & b --> c & d", ["a → c", "a → d", "b → c", "b → d"]],
    ["a -->|GET /seats| b -- two words --> c", ["a → b: GET /seats", "b → c: two words"]],
    ['a -->|"x | y"| b -- "one -- two" --> c', ["a → b: x | y", "b → c: one -- two"]],
    ["a -.-> b ==> c", ["a ⇢ b", "b → c"]],
    ["a -. later .-> b == now ==> c", ["a ⇢ b: later", "b → c: now"]],
    ["a ~~~ b", []],
    ["api-service --> a.b;b-->c", ["api-service → a.b", "b → c"]],
    ["a\n  --> b", ["a → b"]],
    ["a e1@--> b\ne1@{ animate: true }", ["a → b"]],
    ["a --> b\nstyle a fill:#fff\nclick a call()\n%% a comment --> c", ["a → b"]],
    ["class --> style", ["class → style"]],
    ["db[(Postgres)] --- api[API]\nredis <--> api", ["API → Postgres", "API → redis"]],
    ["subgraph eu [eu-west]\ndirection LR\nlb --> api\nend\nweb --> eu", ["lb → api", "web → lb"]],
  ])("connects %j", (body, connections) => {
    expect(connectionsOf(flowchart(body))).toEqual(connections);
  });

  test.each([
    ["a[(Orders)]", "Orders: relational-database"],
    ["a[(Users)]", "Users: relational-database"],
    ["a[(Redis)]", "Redis: cache"],
    ["a[(postgres-keycloak)]", "postgres-keycloak: relational-database"],
    ["a((Riders abroad))", "Riders abroad: client"],
    ['a["Search & rank [v2] (fast)"]', "Search & rank [v2] (fast): undecided"],
    ["a(Booking API (Java))", "Booking API (Java): service"],
    ['a["⚙️ API<br/>#40;Go#41;"]:::green', "API (Go): service"],
    ['a["`**Worker** #12`"]', "Worker #12: worker"],
    ["a[fa:fa-database Orders]", "Orders: relational-database"],
    ["a[/Topic/]", "Topic: pub-sub"],
    ['a@{ shape: h-cyl, label: "Orders {new}" }', "Orders {new}: queue"],
    ['a@{ icon: "logos:mongodb", label: "Orders DB" }', "Orders DB: document-store"],
    ["a[Booking Service<br/>MySQL]", "Booking Service: service"],
    ["a[billing-service<br/>Invoices, tax, queue]", "billing-service: service"],
    ["a[Checkout<br/>Cart, tax, cache]", "Checkout: undecided"],
    ["a[Customers<br/>Android/Web/API]", "Customers: client"],
    ["a[Jobs<br/>Amazon SQS]", "Jobs: queue"],
    ["a[Database<br/>Primary, MongoDB]", "Database: document-store"],
    ["a[Flask<br/>Response cache]", "Flask: service"],
    ["a[API<br/>Gateway]", "API Gateway: api-gateway"],
    ["a[User<br/>Profile Service]", "User Profile Service: service"],
    ["a[Redis<br/>Job Queue]", "Redis Job Queue: queue"],
    ["a[Image provider<br/>(nginx)]", "Image provider (nginx): reverse-proxy"],
    ['a[("postgres://app:hunter2@db")]', "postgres://db: relational-database"],
  ])("names and types %s", (body, component) => {
    expect(componentsOf(flowchart(body))).toEqual([component]);
  });

  test("shows a label's later lines on the card, and reads their sizes", () => {
    const chart = flowchart('api --> db[("MySQL<br/>0.5 vCPU / 512MB<br/>:3306")]');
    for (const { design } of [importChart(chart), pasteMermaid(chart, emptyDesign())])
      expect(design.nodes.get("mysql")).toMatchObject({
        description: "0.5 vCPU / 512MB\n:3306",
        size: { height: expect.any(Number) },
        settings: { cpusPerInstance: 0.5, ramBytes: expect.any(Number) },
      });
  });

  test("tells equal names apart by their second lines", () => {
    expect(componentsOf(flowchart("a[Lambda<br>Resize] --> b[Lambda<br>Notify]"))).toEqual([
      "Lambda (Resize): serverless-function",
      "Lambda (Notify): serverless-function",
    ]);
  });

  test("types a plain box by its connections", () => {
    expect(componentsOf(flowchart("Checkout --> Kafka --> Accounting"))).toEqual([
      "Checkout: service",
      "Kafka: stream",
      "Accounting: worker",
    ]);
  });

  test("puts a node in the inner subgraph if the outer one names it first", () => {
    const chart = flowchart(
      "subgraph VPC\nmain --> standby\nsubgraph b [Zone B]\nstandby[(Postgres standby)]\nend\nend",
    );
    expect(componentsOf(chart)).toContain("VPC/Zone B/Postgres standby: read-replica");
  });

  test("keeps a legend, and drops a subgraph that has no title", () => {
    const chart = flowchart('subgraph row [" "]\napi --> redis\nend\nsubgraph Legend\nx[Database]\nend');
    expect(componentsOf(chart)).toEqual([
      "api: service",
      "redis: cache",
      "Legend: boundary",
      "Legend/Database: undecided",
    ]);
  });

  test("skips the prose around a chart that lost its fence, and reports the line", () => {
    const answer = "Here it is:\n\ngraph TD\n  U[Customer] --> A[API]\n\nWould you like me to add a cache?\nThanks";
    expect(componentsOf(answer)).toEqual(["Customer: client", "API: service"]);
    expect(warningsOf(answer)).toEqual(["6: Skipped 2 lines that aren't valid Mermaid."]);
  });

  test.each(["-->", "-.->", "==>"])("guesses that a %s back to the caller is a reply", (link) => {
    const { edges } = importChart(
      flowchart(`u[Customer] --> api -->|query| db[(Postgres)]\ndb ${link}|rows| api`),
    ).design;
    expect([...edges.values()].map(({ drawnOnly, guessed }) => [drawnOnly, guessed])).toEqual([
      [undefined, {}],
      [undefined, {}],
      [true, { drawnOnly: "reply" }],
    ]);
  });

  test("guesses replication for a dotted line between databases of one type", () => {
    const [edge] = importChart(flowchart("a[(MySQL east)] -.-> b[(MySQL west)]")).design.edges.values();
    expect(edge).toMatchObject({ settings: { mode: "replication" }, guessed: { mode: "replication" } });
  });

  test("connects to every server of a subgraph, and adds a note", () => {
    const chart = flowchart("lb --> pool\nsubgraph pool [Servers]\na[Server A]\nb[Server B]\nc[Server C]\nend");
    expect(connectionsOf(chart)).toEqual(["lb → Server A", "lb → Server B", "lb → Server C"]);
    expect(warningsOf(chart)).toEqual([
      "2: The connection to Servers applies to 3 members: Server A, Server B, and Server C.",
    ]);
  });

  test("creates two components for two IDs with the same label", () => {
    expect(componentsOf(flowchart("a[Worker] --> b[Worker]"))).toEqual(["Worker: worker", "Worker: worker"]);
  });
});

test.each([
  ["service db(database)[Orders]\nservice api(server)[API]\ndb:L -- R:api", ["API → Orders"]],
  ["service a(server)[API]\nservice b(server)[Worker]\na:L <--> R:b\nb:T <-[jobs]- B:a", ["API → Worker: jobs"]],
  [
    "service a(disk)[A]\nservice b(internet)[Gateway]\nservice c(disk)[C]\njunction j\njunction k\na:R -- L:j\nc:T -- B:j\nj:R -- L:k\nb:B -- T:k",
    ["Gateway → A", "Gateway → C"],
  ],
  [
    "service a(server)[API]\nservice b(server)[Worker]\nservice c(server)[Foo]\njunction j\na:R --> L:j\nj:R --> L:b\nj:B --> T:c",
    ["API → Worker", "API → Foo"],
  ],
])("connects the architecture diagram %j", (body, connections) => {
  expect(connectionsOf(`architecture-beta\n${body}`)).toEqual(connections);
});

test("reads an architecture diagram's groups and icons, and breaks a cycle of groups", () => {
  const chart = `architecture-beta
    group eu(cloud)[eu-west] in vpc
    group vpc(cloud)[VPC] in eu
    service f(logos:aws-lambda)[Resize] in eu
    service s(logos:aws-s3)[Pictures] in vpc
    f{group}:B --> T:s{group}`;
  expect(componentsOf(chart).toSorted()).toEqual([
    "VPC/Pictures: object-storage",
    "VPC/eu-west/Resize: serverless-function",
    "VPC/eu-west: region",
    "VPC: network",
  ]);
});

test.each(["C4Container", "@startuml\n!include https://example.org/C4_Container.puml"])(
  "reads C4 after %j",
  (header) => {
    const chart = `${header}
    Person(c, "Database", "Keeps it well")
    System_Ext(bank, "Ledger service")
    System_Boundary(b, "Bank") {
      Container(spa, "Single-page app", "Angular")
      Container(api, "Customers", $techn="Java, MySQL")
      ContainerDb(db, "Accounts", "Redis")
      ContainerQueue(q, "Bar", "Kafka", $tags="v1")
    }
    Rel(spa, api, "Buys, and sells (often)", "HTTPS")
    Rel_Back(db, api, "Reads")
    BiRel_R(api, q, "sends")
    Rel(api, missing, "Calls")
    UpdateRelStyle(api, q, $offsetX="60")`;
    expect(componentsOf(chart)).toEqual([
      "Database: client",
      "Ledger service: external-api",
      "Bank: boundary",
      "Bank/Single-page app: client",
      "Bank/Customers: service",
      "Bank/Accounts: cache",
      "Bank/Bar: stream",
    ]);
    expect(connectionsOf(chart)).toEqual([
      "Single-page app → Customers: Buys, and sells (often)",
      "Customers → Accounts: Reads",
      "Customers → Bar: sends",
    ]);
    expect(warningsOf(chart).join()).toContain("“missing” isn't declared");
  },
);

describe("sequence diagram", () => {
  test.each([
    [
      "drops dashed replies",
      "A->>+B: book\nB->>C: insert\nC-->>B: done\nB-->>-A: 201",
      ["A → B: book", "B → C: insert"],
    ],
    ["drops solid replies and messages to oneself", "A->>B: get\nB->>B: check\nB->>A: ok", ["A → B: get"]],
    ["drops a reply that skips a participant", "A->>B: x\nB->>C: y\nC-->>A: z", ["A → B: x", "B → C: y"]],
    ["keeps a callback after a reply", "A->>B: pay\nB-->>A: ok\nB->>A: paid", ["A → B: pay", "B → A: paid"]],
    ["makes open arrows and deliveries async", "A-)B: job\nB-->>C: deliver", ["A ⇢ B: job", "B ⇢ C: deliver"]],
    ["leaves a loop's count to the route", "loop 3 times\nA->>B: x\nB->>C: y\nend", ["A → B: x", "B → C: y"]],
    ["doesn't read an interval as a count", "loop every 30 seconds\nA->>B: x\nend", ["A → B: x"]],
    [
      "reads a retry loop as retries",
      "loop up to 3 attempts\nA->>B: x\nB->>C: y\nend",
      ["A → B: x retries=2", "B → C: y"],
    ],
    ["counts one alternative", "alt new\nA->>B: x\nelse old\nA->>B: y\nend", ["A → B: x, y"]],
    [
      "leaves the order of calls to the route",
      "A->>B: w\npar\nA->>C: x\nand\nA->>D: y\nend\nA->>E: z",
      ["A → B: w", "A → C: x", "A → D: y", "A → E: z"],
    ],
    ["never calls an actor", "actor U\nApp UI->>U: prompt\nU->>App UI: code", ["U → App UI: code"]],
  ])("%s", (_name, body, connections) => {
    expect(connectionsOf(`sequenceDiagram\n${body}`)).toEqual(connections);
  });

  test("reads aliases, types, and boxes, and ignores notes", () => {
    const chart = `sequenceDiagram
      actor B as Buyer
      box rgb(1, 2, 3) Shop
        participant A as Booking API
        participant D@{ "type": "database" } as Seats
      end
      Note over A,D: one -> two
      B->>A: book`;
    expect(componentsOf(chart)).toEqual([
      "Buyer: client",
      "Shop: boundary",
      "Shop/Booking API: service",
      "Shop/Seats: relational-database",
    ]);
  });
});

describe("chart detection", () => {
  const chart = "graph TD\n  web --> api\n";

  test.each([
    ["CRLF line endings", chart.replaceAll("\n", "\r\n")],
    ["CR line endings", chart.replaceAll("\n", "\r")],
    ["tabs", "\tgraph TD\n\t\tweb --> api"],
    ["no direction", "graph\nweb --> api"],
    ["an arrow as its direction", "flowchart >\nweb --> api"],
    ["one line", "graph LR;web-->api;"],
    ["no header", "w[web] --> a[api]"],
    ["front matter and a directive", `---\ntitle: Shop\n---\n%%{init: {"theme": "dark"}}%%\n${chart}`],
    ["Markdown around it", `[![badge](a)](b)\n\n\`\`\`mermaid\n${chart}\`\`\`\n\nMore --> words`],
    ["a legend before it", `~~~mermaid\ngraph LR\nred(Red)\n~~~\n\`\`\`mermaid\n${chart}\`\`\``],
  ])("finds a chart with %s", (_name, text) => {
    expect(connectionsOf(text)).toEqual(["web → api"]);
  });

  test.each(["web -> api", "api(postgres) --> db", "graph of the week", "graph\nand more", "architecture\na -> b", ""])(
    "finds no chart in %j",
    (text) => {
      expect(detect(text)).toBe(false);
    },
  );

  test("names pages by their headings, and prefers the architecture to a longer process", () => {
    const text =
      "# Release\n```mermaid\ngraph LR\nA-->B-->C-->D\n```\n## System\n```mermaid\ngraph LR\napi-->redis\n```";
    expect(pagesOf(text)).toEqual({ names: ["Release", "System"], selected: 1 });
    expect(connectionsOf(text, { page: 0 })).toHaveLength(3);
  });

  test.each([
    [
      "\nstateDiagram-v2\n[*] --> On",
      "2: Only Mermaid flowcharts and architecture, C4, and sequence diagrams can be imported.",
    ],
    ["graph LR\n\na[API --> b", "3: Skipped 1 line that isn't valid Mermaid."],
  ])("rejects %j with its line", (text, error) => {
    expect(errorOf(text)).toBe(error);
  });
});

describe("pasted Mermaid", () => {
  const chart = flowchart(
    "u((Fans)) --> a[Booking API]\nsubgraph VPC\ndb[(Users)] --- a\nend\na -.-> Kafka --> Mailing",
  );

  function paste(text: string, existing = ""): ReturnType<typeof inferTraffic> {
    const { design } = applyTextSyntax(existing);
    const outcome = upsertRecords(design, {
      records: planText(parseMermaid(text), { design }).drawn,
      kinds: kindDirectory,
    });
    if (!outcome.ok) throw new Error(outcome.problem.message);
    return inferTraffic(outcome.value);
  }

  test("gets the same components and connections as a file", () => {
    expect(listComponents(paste(chart))).toEqual(componentsOf(chart));
    expect(listConnections(paste(chart))).toEqual(connectionsOf(chart));
  });

  test("reuses a component that the design has", () => {
    expect(paste(chart, "Booking API").nodes.size).toBe(paste(chart).nodes.size);
  });

  test("adds nothing for an unsupported diagram, and gives the reason", () => {
    const { nodes, warnings } = parseMermaid("erDiagram\nA ||--o{ B : has");
    expect([nodes, warnings[0]?.text]).toEqual([[], expect.stringMatching(/^Only Mermaid .* \(line 1\)\.$/)]);
  });
});
