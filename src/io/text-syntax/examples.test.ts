import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { applyTextSyntax, arrowSymbolOf } from "#tests/support/io/text-syntax.ts";

/** Formats each component as "API ×4: Service", followed by its group if it has one. */
function describeNodes({ nodes, journeys }: Design): readonly string[] {
  return [...nodes.values()].map((node) => {
    const { id, name, kind, parent } = node;
    const settings = userSettings(node);
    const rates = [...journeys.values()].filter(({ source }) => source === id);
    const amounts = [
      ...(settings["instances"] === undefined ? [] : [`×${settings["instances"]}`]),
      ...(settings["latencyMs"] === undefined ? [] : [`${settings["latencyMs"]} ms`]),
      ...rates.map(
        ({ operation = "read", ratePerSecond = 0 }) => `${operation} ${Number(ratePerSecond.toPrecision(3))}/s`,
      ),
    ];
    const groupSuffix = parent === undefined ? "" : ` in ${nodes.get(parent)?.name}`;
    return `${[name, ...amounts].join(" ")}: ${catalog.get(kind)?.title}${groupSuffix}`;
  });
}

function describeEdges({ nodes, edges }: Design): readonly string[] {
  return [...edges.values()].map((edge) => {
    const suffixes = [
      ...(edge.settings?.["condition"] === "fallback" ? [" if that fails"] : []),
      ...(edge.name === undefined ? [] : [`: ${edge.name}`]),
    ];
    return `${nodes.get(edge.source)?.name}${arrowSymbolOf(edge)}${nodes.get(edge.target)?.name}${suffixes.join("")}`;
  });
}

/** Each example has the typed text and the expected components and connections. */
const examples: readonly (readonly [text: string, parts: readonly string[], arrows: readonly string[]])[] = [
  ["redis", ["Redis: Cache"], []],
  ["web->api->pg", ["Web: Client", "API: Service", "PostgreSQL: Relational database"], ["Web→API", "API→PostgreSQL"]],
  [
    "fans 10k/s -> lb -> api x4 -> redis, postgres; api ~> kafka -> worker x8",
    [
      "Fans read 9000/s write 1000/s: Client",
      "Load balancer: Load balancer",
      "API ×4: Service",
      "Redis: Cache",
      "PostgreSQL: Relational database",
      "Kafka: Stream",
      "Worker ×8: Worker",
    ],
    ["Fans→Load balancer", "Load balancer→API", "API→Redis", "API→PostgreSQL", "API⇢Kafka", "Kafka→Worker"],
  ],
  [
    "lb -> seat cache, booking db",
    ["Load balancer: Load balancer", "Seat cache: Cache", "Booking DB: Relational database"],
    ["Load balancer→Seat cache", "Load balancer→Booking DB"],
  ],
  ["kafka consumer", ["Kafka consumer: Worker"], []],
  [
    "api, foo -> redis, pg",
    ["API: Service", "Foo: Plain box", "Redis: Cache", "PostgreSQL: Relational database"],
    ["API→Redis", "API→PostgreSQL", "Foo→Redis", "Foo→PostgreSQL"],
  ],
  [
    "api -> pg: SELECT, redis: GET seat",
    ["API: Service", "PostgreSQL: Relational database", "Redis: Cache"],
    ["API→PostgreSQL: SELECT", "API→Redis: GET seat"],
  ],
  [
    "api -> stripe || payment queue",
    ["API: Service", "Stripe: Payment provider", "Payment queue: Queue"],
    ["API→Stripe", "API→Payment queue if that fails"],
  ],
  ["pg => replica x2", ["PostgreSQL: Relational database", "Replica ×2: Read replica"], ["PostgreSQL⇒Replica"]],
  [
    "phones <-> websocket gateway",
    ["Phones: Client", "WebSocket gateway: WebSocket gateway"],
    ["Phones→WebSocket gateway", "WebSocket gateway⋯>Phones"],
  ],
  ["notifier ..> phones", ["Notifier: Plain box", "Phones: Client"], ["Notifier⋯>Phones"]],
  [
    "shoppers reads 900/s writes 100/s -> shop",
    ["Shoppers read 900/s write 100/s: Client", "Shop: Service"],
    ["Shoppers→Shop"],
  ],
  ["app 5M/day -> api", ["App read 57.9/s: Client", "API: Service"], ["App→API"]],
  ["pricing 40 ms x3", ["Pricing ×3 40 ms: Service"], []],
  [
    "orders (sql db) -> reports (blob store)",
    ["Orders: Relational database", "Reports: Object storage"],
    ["Orders→Reports"],
  ],
  ["+worker", ["Worker: Worker"], []],
  ["-> search", ["Search: Plain box"], []],
  [
    "eu-west { api x4 -> redis }",
    ["eu-west: Region", "API ×4: Service in eu-west", "Redis: Cache in eu-west"],
    ["API→Redis"],
  ],
  [
    "fans -> eu-west { lb -> api; api -> pg }",
    [
      "Fans: Client",
      "eu-west: Region",
      "Load balancer: Load balancer in eu-west",
      "API: Service in eu-west",
      "PostgreSQL: Relational database in eu-west",
    ],
    ["Load balancer→API", "API→PostgreSQL", "Fans→Load balancer"],
  ],
  [
    '"Search & rank" -> elastic',
    ["Search & rank: Plain box", "Elasticsearch: Search index"],
    ["Search & rank→Elasticsearch"],
  ],
  [
    "checkout -> fraud check -> stripe",
    ["Checkout: Plain box", "Fraud check: Plain box", "Stripe: Payment provider"],
    ["Checkout→Fraud check", "Fraud check→Stripe"],
  ],
  ["api # no seat is sold twice", ["API: Service"], []],
  ["client\nload balancer\n3 x api", ["Client: Client", "Load balancer: Load balancer", "API ×3: Service"], []],
  ["api ->", ["API: Service"], []],
  ["api -> (postgrse)", ["API: Service", "Postgrse: Plain box"], ["API→Postgrse"]],
];

describe("the 25 text syntax examples", () => {
  test.each(examples)("%s", (text, nodeTexts, edgeTexts) => {
    const { design } = applyTextSyntax(text);
    expect(describeNodes(design)).toEqual(nodeTexts);
    expect(describeEdges(design)).toEqual(edgeTexts);
  });

  test("are all listed", () => expect(examples).toHaveLength(25));
});

test("a note is pinned to the last component on its line", () => {
  const { design } = applyTextSyntax("api # no seat is sold twice\n# later");
  const [pinned, unpinned] = design.annotations.values();
  expect(pinned).toMatchObject({ type: "note", text: "no seat is sold twice", pinnedTo: "api" });
  expect(unpinned).toMatchObject({ type: "note", text: "later" });
  expect(unpinned?.pinnedTo).toBeUndefined();
});

test("a later input relabels an existing connection, but two labels in one input create two connections", () => {
  const { design } = applyTextSyntax("api -> pg: SELECT");
  expect(describeEdges(applyTextSyntax("api -> pg: INSERT", { design }).design)).toEqual(["API→PostgreSQL: INSERT"]);
  const two = ["API→PostgreSQL: SELECT", "API→PostgreSQL: INSERT"];
  const both = applyTextSyntax("api -> pg: SELECT\napi -> pg: INSERT", { design }).design;
  expect(describeEdges(both)).toEqual(two);
  expect(describeEdges(applyTextSyntax("api -> pg: INSERT\napi -> pg", { design: both }).design)).toEqual(two);
});
