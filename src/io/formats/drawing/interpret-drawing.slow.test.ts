import { describe, expect, test } from "vitest";
import { mxEdge, mxModel, mxVertex, readOrThrow, summarize, tryRead } from "#tests/support/io/drawing-fixtures.ts";
import { importGraph } from "#tests/support/io/import-graph.ts";
import { readGraph } from "../drawio/read-graph.ts";
import { splitLabel } from "./split-label.ts";

const graphOf = (...cells: string[]) => readOrThrow(readGraph, mxModel(cells));
const read = (...cells: string[]) => summarize(graphOf(...cells));
const text = (id: string, label: string, box: number[], style = "") =>
  mxVertex(id, label, box, `text;align=center;verticalAlign=middle;${style}`);
const aws = (id: string) => `shape=mxgraph.aws4.${id};verticalLabelPosition=bottom;`;
const plain = "endArrow=none;";
const [api, redis] = [mxVertex("api", "API", [0, 0]), mxVertex("redis", "Redis", [300, 0])];

describe("shapes", () => {
  test("gives each icon the caption below it, even if another caption is as close above", () => {
    expect(
      read(
        mxVertex("a", "", [0, 0, 40, 40], aws("lambda")),
        text("ta", "Resize", [-20, 45, 80, 20]),
        mxVertex("b", "", [0, 70, 40, 40], aws("dynamodb")),
        text("tb", "Users", [-20, 115, 80, 20]),
        mxEdge("e", "ta", "b"),
      ),
    ).toEqual({ nodes: ["Resize: serverless-function", "Users: key-value-store"], edges: ["Resize -> Users"] });
  });

  test("reads a card's box, icon, and texts as one component, and keeps its pieces", () => {
    const graph = graphOf(
      api,
      mxVertex("card", "", [300, 0, 200, 70]),
      mxVertex(
        "icon",
        "Sessions",
        [10, 10, 30, 30],
        "shape=mxgraph.gcp2.cloud_memorystore;labelPosition=right",
        "card",
      ),
      text("more", "Expires after a day, unless renewed", [300, 45, 200, 20]),
      mxEdge("e", "api", "card"),
    );
    expect(summarize(graph)).toEqual({ nodes: ["API: service", "Sessions: cache"], edges: ["API -> Sessions"] });
    expect(graph.decorations?.filter(({ pieceOf }) => pieceOf === "card")).toMatchObject([
      { text: "Sessions" },
      { text: "Expires after a day, unless renewed" },
    ]);
  });

  test("makes no component of an IP address unless it's connected", () => {
    const address = mxVertex("ip", "Elastic IP", [300, 0]);
    expect(read(api, address).nodes).toEqual(["API: service"]);
    expect(read(api, address, mxEdge("e", "ip", "api")).nodes).toContain("Elastic IP: internet-gateway");
  });

  test("merges stacked copies of a shape", () => {
    const copies = [0, 5, 10].map((offset) => mxVertex(`w${offset}`, offset ? "Worker" : "", [300 + offset, offset]));
    expect(read(api, ...copies, mxEdge("e", "api", "w0")).edges).toEqual(["API -> Worker"]);
  });

  test("treats the modules inside a connected service as its description", () => {
    const inner = ["Routing", "Validation"].map((name, row) => mxVertex(name, name, [310, 40 + 50 * row, 100, 40]));
    const service = mxVertex("s", "Order service", [300, 0, 160, 160]);
    expect(read(api, service, ...inner, mxEdge("e", "api", "s")).nodes).toEqual([
      "API: service",
      "Order service: service",
    ]);
  });

  test("names a frame after the text at its border, and ignores a frame with no name", () => {
    const frames = [mxVertex("page", "", [-200, -200, 900, 500]), mxVertex("f", "", [-20, -20, 460, 100])];
    expect(read(...frames, text("t", "Private subnet", [-20, -45, 100, 20]), api, redis).nodes).toEqual([
      "Private subnet: network",
      "API: service in Private subnet",
      "Redis: cache in Private subnet",
    ]);
  });

  test("types the boxes in a frame that's named for a broker as its topics", () => {
    expect(read(mxVertex("k", "Kafka", [-20, -40, 200, 120]), mxVertex("t", "orders-created", [0, 0])).nodes).toEqual([
      "Kafka: boundary",
      "orders-created: stream in Kafka",
    ]);
  });

  test("doesn't use a frame's title as the caption of an unlabeled icon below it", () => {
    const icons = ["lambda", "s3"].map((id, index) => mxVertex(id, "", [200 * index, 0, 40, 40], aws(id)));
    const frame = [mxVertex("f", "", [-30, -40, 320, 120]), text("t", "Uploads", [-20, -35, 80, 20])];
    expect(read(...frame, ...icons, mxEdge("e", "lambda", "s3")).nodes).toEqual([
      "Uploads: boundary",
      "Lambda: serverless-function in Uploads",
      "Amazon S3: object-storage in Uploads",
    ]);
  });

  test("prefers the more deeply nested of two frames that cross", () => {
    const zone = mxVertex("zone", "Zone A", [-40, -300, 240, 700]);
    const subnet = mxVertex("subnet", "Subnet", [-20, -280, 200, 660]);
    const tier = mxVertex("tier", "App tier", [-30, -20, 470, 100]);
    expect(read(zone, subnet, tier, api).nodes).toEqual([
      "Zone A: availability-zone",
      "Subnet: network in Zone A",
      "API: service in Subnet",
    ]);
  });

  test("separates the title, legend, step numbers, and notes from the components", () => {
    const graph = graphOf(
      ...[api, redis, mxEdge("e", "api", "redis")],
      text("title", "Checkout", [0, -100, 200, 40], "fontSize=24"),
      mxVertex("step", "1", [200, 0, 24, 24], "ellipse"),
      text("note", "The cache is warmed every night by a job.", [0, 150, 300, 20]),
      mxVertex("legend", "", [600, 0, 200, 200]),
      text("caption", "Legend", [600, 0, 80, 20]),
      mxVertex("sample", "Database", [620, 60], "shape=cylinder3"),
    );
    expect(summarize(graph).nodes).toEqual(["API: service", "Redis: cache"]);
    expect(graph.title).toBe("Checkout");
    const texts = graph.decorations?.flatMap((each) => ("text" in each && each.text) || []);
    expect(texts).toEqual(["Checkout", "1", "The cache is warmed every night by a job.", "Legend", "Database"]);
  });
});

describe("several diagrams on one page", () => {
  const chain = (names: string[], y: number) =>
    names.flatMap((name, index) => [
      mxVertex(`${y}-${index}`, name, [200 * index, y]),
      index === 0 ? "" : mxEdge(`e${y}-${index}`, `${y}-${index - 1}`, `${y}-${index}`),
    ]);
  const main = chain(["Users", "API", "Redis", "MySQL"], 500);

  test.each([
    ["an earlier version", ["Users", "API", "MySQL"], 2],
    ["a sketch with its own client", ["Browser", "NGINX", "Gunicorn"], 2],
    ["a process", ["Placed", "Paid", "Shipped"], 2],
    ["another piece of the system", ["Cron", "Worker", "S3"], 0],
  ])("offers each as a page if the other is %s", (_, names, selected) => {
    const graph = graphOf(...chain(names, 0), ...main);
    expect(graph.pages).toEqual({
      names: ["Page 1", "Diagram 1 (3 components)", "Diagram 2 (4 components)"],
      selected,
    });
    const calls = graph.connections.filter(({ isDisplayOnly }) => !isDisplayOnly);
    expect([summarize(graph).nodes.length, calls.length]).toEqual(selected === 0 ? [7, 5] : [4, 3]);
    expect([graph.components.length, graph.connections.length]).toEqual([7, 5]);
  });
});

test("ignores an untitled legend, a signature, and a list of endpoints", () => {
  const rows = [0, 50].flatMap((y) => [
    text(`t${y}`, `Style ${y}`, [610, 20 + y, 80, 20]),
    mxEdge(`e${y}`, [690, 30 + y], [800, 30 + y]),
  ]);
  const others = [mxVertex("s", "@author", [0, 300]), mxVertex("g", "GET /orders", [300, 300])];
  expect(read(api, mxVertex("legend", "", [600, 0, 260, 120]), ...rows, ...others).nodes).toEqual(["API: service"]);
});

test("names an untitled frame after its first member, and drops XML that was pasted into its label", () => {
  const frame = mxVertex("f", "%3CmxGraphModel%3E%3Croot", [-20, -20, 460, 100]);
  expect(read(frame, api, redis, mxVertex("u", "Users", [0, 300]), mxEdge("e", "u", "f")).edges).toEqual([
    "Users -> API group",
  ]);
});

describe("lines", () => {
  test("extends an arrow that stops short of the shape that it points at", () => {
    expect(read(api, redis, mxEdge("e", "api", [250, 30])).edges).toEqual(["API -> Redis?"]);
  });

  test("snaps a loose end to a nearby shape as a guess, and only draws one that's far away", () => {
    const graph = graphOf(api, redis, mxEdge("near", "api", [285, 30]), mxEdge("far", "api", [60, 300]));
    expect(graph.connections).toMatchObject([{ guess: "The line ends near Redis, but isn't attached" }]);
    const { design, preview } = importGraph(graph);
    expect([...design.annotations.values()]).toMatchObject([{ type: "arrow", ends: [{ at: "api" }, {}] }]);
    expect(preview.warnings).toEqual([]);
  });

  test.each([
    ["", "API -> Redis"],
    ["startArrow=classic;endArrow=none", "Redis -> API"],
    ["startArrow=classic", "API -- Redis"],
    ["startArrow=oval", "API -> Redis"],
    [plain, "API -- Redis"],
  ])("reads the direction of the style %j", (style, edge) => {
    expect(read(api, redis, mxEdge("e", "api", "redis", style)).edges).toEqual([edge]);
  });

  test("merges duplicate lines unless their labels differ", () => {
    const lines = ["", "2", "get", "get", "set"].map((label, index) => mxEdge(`e${index}`, "api", "redis", "", label));
    const { edges } = importGraph(graphOf(api, redis, ...lines)).design;
    const drawn = [...edges.values()].map(({ name, steps, drawnOnly }) => name ?? { steps, drawnOnly });
    expect(drawn).toEqual(["get", { steps: [2], drawnOnly: true }, "set"]);
  });

  test("labels a line with the text beside it", () => {
    const label = text("t", "on miss", [170, 8, 80, 20]);
    expect(read(api, redis, label, mxEdge("e", "api", "redis")).edges).toEqual(["API -> Redis (on miss)"]);
  });

  const kafka = mxVertex("kafka", "Kafka", [300, 200]);
  test.each([
    ["an arrow", [mxEdge("a", "api", "redis"), mxEdge("b", [200, 30], "kafka")]],
    [
      "a trunk",
      [mxEdge("t", "api", [200, 30], plain), mxEdge("a", [200, 30], "redis"), mxEdge("b", [200, 30], "kafka")],
    ],
    [
      "a waypoint",
      [
        mxVertex("w", "", [190, 20, 20, 20], "shape=waypoint"),
        ...[mxEdge("t", "api", "w"), mxEdge("a", "w", "redis"), mxEdge("b", "w", "kafka")],
      ],
    ],
  ])("follows arrows that branch from %s", (_, lines) => {
    const edges = read(api, redis, kafka, ...lines).edges.map((edge) => edge.replace("?", ""));
    expect(edges).toEqual(["API -> Redis", "API -> Kafka"]);
  });

  test("makes a text a component if an arrow is attached to it, but not if it's a callout", () => {
    const texts = [text("u", "Billing", [0, 200, 120, 20]), text("c", "Hot spot", [300, 200, 120, 20])];
    expect(read(api, redis, ...texts, mxEdge("a", "u", "api"), mxEdge("b", [360, 198], "redis")).edges).toEqual([
      "Billing -> API",
    ]);
  });
});

test.each([
  ["Amazon\nAPI\nGateway", "Amazon API Gateway", []],
  ["SQS /\nRabbitMQ", "SQS / RabbitMQ", []],
  ["Orders\n\nCloud SQL", "Orders (Cloud SQL)", []],
  ["Clients\nAndroid/API", "Clients (Android/API)", []],
  ["«service»\nBilling", "Billing", []],
  ["Web app\n[Container: React]\n\nShows the catalog", "Web app", ["[Container: React]", "Shows the catalog"]],
  ["user-service\nroles, sessions\nJWT", "user-service", ["roles, sessions", "JWT"]],
])("splits the label %j", (label, name, details) => {
  expect(splitLabel(label)).toEqual({ name, details });
});

test("reads 2,000 captioned icons with loose arrows within the work budget", () => {
  const cells = Array.from({ length: 2000 }, (_, index) => {
    const [x, y] = [200 * (index % 50), 200 * Math.floor(index / 50)];
    return [
      mxVertex(`i${index}`, "", [x, y, 40, 40], aws("lambda")),
      text(`t${index}`, `Job ${index}`, [x - 20, y + 45, 80, 20]),
      mxEdge(`e${index}`, [x + 45, y + 20], [x + 195, y + 20]),
    ].join("");
  });
  const { components, connections } = readOrThrow(readGraph, mxModel(cells));
  expect([components.length, connections.length]).toEqual([2000, 49 * 40]);
});

test.each([
  ["boxes", 6000, (id: string) => mxVertex(id, "Box", [0, 0])],
  ["captioned icons", 1000, (id: string) => mxVertex(id, "", [0, 0], aws("s3")) + text(`t${id}`, "Logs", [0, 70])],
])("rejects a drawing in which thousands of %s overlap", (_, length, cellOf) => {
  const cells = Array.from({ length }, (_, index) => cellOf(`s${index}`));
  expect(tryRead(readGraph, mxModel(cells))).toMatchObject({
    problem: { message: expect.stringMatching(/too many overlapping/) },
  });
});

describe("pieces of a component", () => {
  const logo = "shape=image;image=data:image/png,AAAA;";
  const orders = mxVertex("o", "Orders", [300, 0, 140, 80]);

  test.each([
    ["a logo on its corner", "", [280, -20, 40, 40], logo],
    ["a logo beside it", "", [252, 20, 40, 40], logo],
    ["a circle on its corner", "", [280, -20, 40, 40], "ellipse"],
    ["a language tag", ".NET", [320, -25, 60, 30], ""],
    ["a copy behind it", "", [275, -25, 140, 80], ""],
  ])("gives a box the arrow to %s", (_, label, box, style) => {
    const { nodes, edges } = read(api, mxVertex("p", label, box, style), orders, mxEdge("e", "api", "p"));
    expect([nodes.length, edges]).toEqual([2, ["API -> Orders"]]);
  });

  test("merges several logos inside a box", () => {
    const logos = [305, 390].map((x) => mxVertex(`p${x}`, "", [x, 5, 40, 40], logo));
    const arrows = [mxEdge("e", "api", "p305"), mxEdge("f", "p390", "api")];
    expect(read(api, orders, ...logos, ...arrows).edges).toEqual(["API -> Orders", "Orders -> API"]);
  });

  test("takes the type from a logo unless the name contradicts it", () => {
    const logos = [-20, 280].map((x) => mxVertex(`p${x}`, "", [x, -20, 40, 40], aws("dynamodb")));
    expect(read(api, orders, ...logos).nodes).toEqual(["API: service", "Orders: key-value-store"]);
  });

  test("keeps an icon that has an arrow to the box beside it", () => {
    const icon = mxVertex("p", "", [250, 20, 40, 40], aws("lambda"));
    expect(read(orders, icon, mxEdge("e", "p", "o")).edges).toEqual(["Lambda -> Orders"]);
  });

  test("connects a database to the service that it touches", () => {
    const cylinder = mxVertex("db", "", [20, 65, 40, 40], "shape=cylinder3");
    expect(read(api, redis, cylinder, mxEdge("e", "api", "redis")).edges).toContain("API -> Database?");
  });

  test.each([
    ["API x3", { instances: 3 }],
    ["API\n3 replicas", { instances: 3 }],
    ["4 app servers", { instances: 4 }],
    ["API (2 x m5.large)", { instances: 2, machine: "m5.large" }],
    ["API\n2-6 instances", { minInstances: 2, maxInstances: 6 }],
    ["Postgres\ndb.r6g.large, 2 read replicas", { machine: "db.r6g.large", replicasPerShard: 2 }],
    ["RDS (Multi-AZ)", { standbys: 1 }],
  ])("reads the sizes in %j", (label, settings) => {
    const { design } = importGraph(graphOf(mxVertex("a", label, [0, 0])));
    expect([...design.nodes.values()][0]?.settings).toMatchObject(settings);
  });

  test.each([
    "API (x86)",
    "Server 2",
    "EC2 instances",
    "Route 53",
    "Postgres 16",
    "LB\nroutes to 3 servers",
    "API\nport 8080",
  ])("reads no size in %j", (label) => {
    expect(graphOf(mxVertex("a", label, [0, 0])).components[0]?.sizes).toBeUndefined();
  });

  test("reads a count beside a box", () => {
    expect(graphOf(api, text("n", "x3", [125, 0, 20, 20])).components).toMatchObject([{ sizes: { instances: 3 } }]);
  });
});

describe("tables", () => {
  const tables = ["Users", "Payments"].map((name, row) => mxVertex(name, name, [320, 40 + 100 * row]));
  const users = mxVertex("u", "Users\nid\nname\nemail", [600, 0]);

  test.each(["Postgres", "Orders DB", "Tables"])("makes the frame %s one data store", (name) => {
    expect(read(api, mxVertex("f", name, [300, 0, 200, 240]), ...tables, mxEdge("e", "api", "Users"))).toEqual({
      nodes: ["API: service", `${name}: relational-database`],
      edges: [`API -> ${name}`],
    });
  });

  test("merges related tables, including those made of rows", () => {
    const rows = ["PK id", "total"].map((row) => mxVertex(row, row, [0, 20, 120, 20], "text", "o"));
    const orders = mxVertex("o", "Orders", [600, 200], "swimlane;childLayout=stackLayout");
    const lines = [mxEdge("e", "api", "u"), mxEdge("f", "u", "o", plain)];
    expect(read(api, users, orders, ...rows, ...lines).nodes).toEqual(["API: service", "Users: relational-database"]);
  });

  test("gives a table to the data store that points at it, or else only draws it", () => {
    expect(read(redis, users, mxEdge("e", "redis", "u"))).toEqual({ nodes: ["Redis: cache"], edges: [] });
    expect(graphOf(redis, users).decorations).toMatchObject([{ key: "u", type: "shape" }]);
  });
});

describe("request paths", () => {
  const system = [api, redis, mxVertex("u", "Users", [-300, 0]), mxEdge("e", "api", "redis"), mxEdge("f", "u", "api")];
  const pipeline = [
    ...["Developer", "GitHub", "Jenkins"].map((name, column) => mxVertex(name, name, [200 * column, 200])),
    mxEdge("g", "Developer", "GitHub"),
    mxEdge("h", "GitHub", "Jenkins"),
  ];

  test("only draws a delivery pipeline unless it's the whole diagram", () => {
    expect(read(...system, ...pipeline, mxEdge("i", "Jenkins", "api")).nodes).toEqual(read(...system).nodes);
    expect(read(...pipeline).nodes).toHaveLength(3);
  });

  test("keeps a build tool that the system calls", () => {
    expect(read(...system, ...pipeline, mxEdge("i", "api", "Jenkins")).nodes).toHaveLength(6);
  });

  test("sends no requests to IAM", () => {
    const { connections } = graphOf(...system, mxVertex("r", "Access", [0, 200], aws("role")), mxEdge("g", "api", "r"));
    expect(connections.filter(({ isDisplayOnly }) => isDisplayOnly).map(({ key }) => key)).toEqual(["g"]);
  });

  test.each([
    ["This is where we check that the token is valid", ""],
    ["Capacity estimates\n500 writes/s", ""],
    ["Private subnet 1", plain],
  ])("makes no component of %j at the end of a line", (label, style) => {
    const { nodes, edges } = read(...system, mxVertex("n", label, [0, 200]), mxEdge("g", "n", "api", style));
    expect({ nodes: nodes.filter((node) => !node.endsWith(": boundary")), edges }).toEqual(read(...system));
  });

  test.each([
    ["between two shapes", 78],
    ["far from any shape", 220],
  ])("prefers the unconnected shape for an end %s", (_, y) => {
    const { edges } = read(...system, mxVertex("db", "Postgres", [300, 100]), mxEdge("g", "api", [310, y]));
    expect(edges).toContain("API -> Postgres?");
  });
});
