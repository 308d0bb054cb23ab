import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { applyTextSyntax, contentOf } from "#tests/support/io/text-syntax.ts";
import { writeTextSyntax } from "./write-text-syntax.ts";

const booking = `Fans reads 940/s writes 60/s -> CDN, API gateway
API gateway -> Search API: search, Booking API x2: book
Search API -> Elasticsearch x3
Booking API -> Redis: hold seat, PostgreSQL
Booking API ~> Kafka: sold
Kafka -> Mail worker x2 -> Amazon SES
CDN # Seat maps are images
`;

test("writeTextSyntax reproduces typed text byte for byte", () => {
  expect(writeTextSyntax(applyTextSyntax(booking).design)).toBe(booking);
});

test.each([
  // Ambiguous names are quoted. A type is written only if the name doesn't imply it.
  ['"Search & rank, sorted" -> "API x4"\n', '"Search & rank, sorted" -> "API x4"\n'],
  ["orders (shard) -> api (object-storage)", "Orders (shard) -> API (object storage)\n"],
  // The output omits everything inferred: types, settings, replies, and the read/write split of a rate.
  ["users 1M/day -> foo -> stripe -> foo", "Users 1M/day -> Foo\nFoo -> Stripe -> Foo\n"],
  ["users reads 1k/s -> foo (plain box)", "Users reads 1k/s -> Foo (plain box)\n"],
  ["+worker, +worker, +worker", "Worker\nWorker 2\nWorker 3\n"],
  ["api -> stripe || payment queue", "API -> Stripe || Payment queue\n"],
  ["phones <-> websocket gateway", "Phones -> WebSocket gateway ..> Phones\n"],
  [
    "fans -> eu-west { lb -> api x2; vpc {} }",
    "eu-west { Load balancer, API x2, VPC {} }\nLoad balancer -> API\nFans -> Load balancer\n",
  ],
  ['api -> pg: "a, b -> c"', 'API -> PostgreSQL: "a, b -> c"\n'],
  ["api -> pg: SELECT\napi -> pg: INSERT", "API -> PostgreSQL: SELECT, PostgreSQL: INSERT\n"],
  ["api -> pg\napi -> pg: SELECT, pg", "API -> PostgreSQL: SELECT\n"],
  ["app 5M/day 0.5/s -> api\n# one\n# two", "App reads 5M/day reads 0.5/s -> API\n# one\n# two\n"],
])("%s is written as %s", (typed, written) => {
  const text = writeTextSyntax(applyTextSyntax(typed).design);
  expect(text).toBe(written);
  expect(writeTextSyntax(applyTextSyntax(text).design)).toBe(written);
});

const files = import.meta.glob<string>("../templates/*.plimsoll.json", {
  query: "?raw",
  import: "default",
  eager: true,
});

describe("every template", () => {
  test("is loaded", () => expect(Object.keys(files).length).toBeGreaterThan(40));

  test.each(Object.entries(files))("%s round-trips through the text syntax", (_name, file) => {
    const read = readDesignFile(file, kindDirectory);
    if (!read.ok) throw new Error(read.problem[0]?.message);
    const text = writeTextSyntax(read.value);
    const { design, warnings } = applyTextSyntax(text);
    // One template intentionally sets a request rate on a component that has callers.
    expect(warnings.filter((warning) => !warning.endsWith("adds a separate journey."))).toEqual([]);
    expect(contentOf(design)).toEqual(contentOf(read.value));
    expect(writeTextSyntax(design)).toBe(text);
  });
});

test("writes a call before its reply if both ends start journeys", () => {
  const { design } = applyTextSyntax("orders api 1k/s -> db\napi 5/s -> orders api\norders api -> api");
  const replies = [...applyTextSyntax(writeTextSyntax(design)).design.edges.values()].filter(
    ({ drawnOnly }) => drawnOnly,
  );
  expect(replies.map(({ source, target }) => [source, target])).toEqual([["orders-api", "api"]]);
});

test("writes the type of a third party that has a rate and no caller left", () => {
  const { design } = applyTextSyntax("api -> maps api 1k/s");
  const text = writeTextSyntax({ ...design, edges: new Map() });
  expect(applyTextSyntax(text).design.nodes.get("maps-api")?.kind).toBe("external-api");
});
