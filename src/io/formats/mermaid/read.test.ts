import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { contentOf } from "#tests/support/io/text-syntax.ts";
import { openText } from "../../text-syntax/open-text.ts";
import { planText } from "../../text-syntax/plan-text.ts";
import { writeTextSyntax } from "../../text-syntax/write-text-syntax.ts";
import { readMermaid } from "./read.ts";

function toTextSyntax(chart: string): string {
  const parsed = readMermaid(chart);
  if (parsed === null) throw new Error("No flowchart was found");
  const before = emptyDesign();
  const outcome = upsertRecords(before, { records: planText(parsed, { design: before }).drawn, kinds: kindDirectory });
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return writeTextSyntax(outcome.value);
}

test.each([
  ["A-->B", "A -> B\n"],
  ["A[Web app] --> B(API) --> C[(Orders)]", "Web app -> API -> Orders (relational database)\n"],
  ["C[(Redis)] --- D((Riders abroad))", "Redis -> Riders abroad (client)\n"],
  ["a[(Users)] --- b((Users))", "Users (relational database) -> Users 2\n"],
  ["a & b --> c & d", "A -> C, D\nB -> C, D\n"],
  ["a -->|GET /seats| b -- two words --> c", "A -> B: GET /seats -> C: two words\n"],
  ["a -.-> b ==> c", "A ~> B -> C\n"],
  ["a -. later .-> b == now ==> c", "A ~> B: later -> C: now\n"],
  ["a ~~~ b", "A\nB\n"],
  ["api-service --> a.b;b-->c", "api-service -> a.b\nB -> C\n"],
  ['a["Search & rank [v2] (fast)"] --> b', '"Search & rank [v2] (fast)" -> B\n'],
  ['a["⚙️ API<br/>#40;Go#41;"]:::green --> b[/Topic/]', '"API (Go)" (service) -> Topic\n'],
  ['a@{ shape: cyl, label: "Orders" } e1@--> b', "Orders (relational database) -> B\n"],
  ["a --> b\nstyle a fill:#fff\nclick a call()\n%% a comment --> c", "A -> B\n"],
  [
    "subgraph eu [eu-west]\ndirection LR\nlb --> api\nend\nweb --> eu",
    "eu-west { Load balancer, API }\nLoad balancer -> API\nWeb -> Load balancer\n",
  ],
  ["web --> api\nsubgraph one\nsubgraph two\napi\nend\nend", "One { Two { API } }\nWeb -> API\n"],
])("%s", (chart, lines) => {
  expect(toTextSyntax(`flowchart TB\n${chart}`)).toBe(lines);
});

test.each([
  [
    "service web(server)[Web]\nservice db(database)[Orders]\nweb:R --> L:db",
    "Web (service) -> Orders (relational database)\n",
  ],
  // An edge without an arrowhead points from the caller to the data store.
  ["service db(database)[Orders]\nservice api(server)[API]\ndb:L -- R:api", "API -> Orders (relational database)\n"],
  ["service a(server)[API]\nservice b(server)[Worker]\na:L <--> R:b\nb:T <-[jobs]- B:a", "API -> Worker: jobs\n"],
  [
    "group eu(cloud)[eu-west]\ngroup vpc(cloud)[VPC] in eu\nservice f(logos:aws-lambda)[Resize] in vpc\nservice s(logos:aws-s3)[Pictures] in eu\nf{group}:B --> T:s{group}",
    "eu-west { VPC { Resize (serverless function) }, Pictures (object storage) }\nResize -> Pictures\n",
  ],
  [
    "service a(disk)[Disk]\nservice b(internet)[Gateway]\nservice c(disk)[Disk]\njunction j\njunction k\na:R -- L:j\nc:T -- B:j\nj:R -- L:k\nb:B -- T:k",
    "Gateway -> Disk, Disk 2\n",
  ],
  [
    "service a(server)[API]\nservice b(server)[Worker]\nservice c(server)[Foo]\njunction j\na:R --> L:j\nj:R --> L:b\nj:B --> T:c",
    "API -> Worker, Foo (service)\n",
  ],
  ["group a(cloud)[A] in b\ngroup b(cloud)[B] in a\nservice c(server)[API] in a", "B { A { API } }\n"],
])("architecture: %s", (chart, lines) => {
  expect(toTextSyntax(`architecture-beta\n${chart}`)).toBe(lines);
});

test.each([
  [
    'Person(c, "Database", "Keeps it well")\nSystem(shop, "Shop")\nSystem_Ext(bank, "House bank")\nRel(c, shop, "Buys, and sells", "HTTPS")\nRel(shop, bank, "Pays")',
    "Database (client) -> Shop (service): Buys\\, and sells -> House bank: Pays\n",
  ],
  [
    'System_Boundary(b, "Bank") {\n  Container(api, "Foo", "Java")\n  ContainerDb(db, "Accounts", "Redis")\n  ContainerQueue(q, "Bar", "Kafka", $tags="v1")\n}\nRel_Back(db, api, "Reads")\nBiRel_R(api, q, "sends")\nUpdateRelStyle(api, q, $offsetX="60")',
    "Bank { Foo (service), Accounts (cache), Bar (stream) }\nFoo -> Accounts: Reads, Bar: sends\n",
  ],
  ['Deployment_Node(eu, "eu-west") {\nNode(z, "zone a"){\nContainer(a, "API")\n}\n}', "eu-west { Zone a { API } }\n"],
])("C4: %s", (chart, lines) => {
  expect(toTextSyntax(`C4Container\n${chart}`)).toBe(lines);
  const plantUml = `@startuml\n!include https://example.org/C4_Container.puml\n${chart}\n@enduml`;
  expect(toTextSyntax(plantUml)).toBe(lines);
});

function importChart(chart: string) {
  const read = openText("chart.mmd", `flowchart LR\n${chart}`);
  if (read?.ok !== true) throw new Error("The chart wasn't read");
  return { ...read.value, notes: read.notes?.map(({ message }) => message) };
}

test.each(["-->", "-.->", "==>", "---"])("guesses that a %s back to the caller is a reply", (link) => {
  const { edges } = importChart(`u[Customer] --> api -->|query| db[(Postgres)]\ndb ${link}|rows| api`);
  expect([...edges.values()].map(({ drawnOnly, guessed }) => [drawnOnly, guessed])).toEqual([
    [undefined, {}],
    [undefined, {}],
    [true, { drawnOnly: "reply" }],
  ]);
});

test("guesses replication for a dotted line between databases of one type", () => {
  const [edge] = importChart("a[(MySQL east)] -.-> b[(MySQL west)]").edges.values();
  expect(edge).toMatchObject({ settings: { mode: "replication" }, guessed: { mode: "replication" } });
});

test("connects to every server of a subgraph, and adds a note", () => {
  const { edges, notes } = importChart(
    "lb --> pool\nsubgraph pool [Servers]\na[Server A]\nb[Server B]\nc[Server C]\nend",
  );
  expect([...edges.values()].map(({ target }) => target)).toEqual(["server-a", "server-b", "server-c"]);
  expect(notes).toEqual(["The connection to Servers applies to 3 members: Server A, Server B, and Server C."]);
});

test("doesn't infer the type from a product name on a label's second line", () => {
  const [node] = importChart("a[Booking Service<br/>MySQL]").nodes.values();
  expect(node).toMatchObject({ kind: "service", guessed: { kind: "name" } });
});

test("creates two components for two IDs with the same label", () => {
  expect(toTextSyntax("graph LR\na[Worker] --> b[Worker]")).toBe("Worker -> Worker 2\n");
});

test("reports all ignored styling lines in one warning", () => {
  const warnings = readMermaid("flowchart LR\na-->b\nclassDef x fill:#fff\nclass a x")?.warnings;
  expect(warnings?.map(({ text }) => text)).toEqual(["Ignored 2 lines with styling or click handlers."]);
});

describe("chart detection", () => {
  const chart = "graph TD\n  web --> api\n";

  test.each([
    ["finds a bare chart", chart],
    ["finds a chart with CRLF line endings", chart.replaceAll("\n", "\r\n")],
    [
      "finds a chart after front matter and a directive",
      `---\ntitle: Shop\n---\n%%{init: {"theme": "dark"}}%%\n${chart}`,
    ],
    [
      "finds a chart in a Markdown code block",
      `# Shop\n\nIt sells.\n\n\`\`\`mermaid\n${chart}\`\`\`\n\nMore --> words`,
    ],
    ["finds the main chart next to a legend", `~~~mermaid\ngraph LR\nred(Red)\n~~~\n\`\`\`mermaid\n${chart}\`\`\``],
  ])("%s", (_name, text) => {
    expect(toTextSyntax(text)).toBe("Web -> API\n");
  });

  test.each(["web -> api", "graph of the week", "A graph\nand more", "sequenceDiagram\nA->>B: hello", ""])(
    "finds no chart in %j",
    (text) => {
      expect(readMermaid(text)).toBeNull();
    },
  );
});

test("source ranges are relative to the whole text", () => {
  const text = "```mermaid\nflowchart\n  web --> api\n```";
  const parsed = readMermaid(text);
  expect(parsed?.nodes.map(({ at }) => text.slice(at.from, at.to))).toEqual(["web", "api"]);
  expect(contentOf(emptyDesign())).toEqual([]);
});
