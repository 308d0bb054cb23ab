import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { withoutMarks } from "#src/core/design/route.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { tracePath } from "./trace-path.ts";

const sketch = `users 1000/s -> cdn -> gateway -> catalog service, order service
gateway -> auth service
catalog service -> catalog db
order service -> redis, orders db, payment service
order service -> fraud service: 10%
payment service -> stripe`;

const idOf = (design: Design, name: string): string =>
  required(
    [...design.nodes.values()].find((node) => node.name?.toLowerCase() === name),
    name,
  ).id;

function routeOf(design: Design): unknown {
  const nameCall = ({ edge, ...fields }: { edge: string }) => [design.edges.get(edge)?.target, fields];
  const route = required(withoutMarks(design).journeys.get("checkout")?.route, "a route");
  return Object.fromEntries(route.map(({ caller, calls }) => [caller, calls.map(nameCall)]));
}

test.each([
  ["fills in routers", "users -> order service -> orders db"],
  ["keeps a clicked router", "users -> cdn -> gateway -> order service -> payment service"],
  ["keeps a set percentage", "users -> order service -> redis; order service -> fraud service"],
  ["calls two services", "users -> order service; users -> catalog service"],
  ["branches at a router", "users -> gateway -> order service; users -> gateway -> catalog service"],
  ["adds a connection", "users -> order service -> catalog db"],
])("a traced path %s, as its journey block does", (_, chains) => {
  const block = sketchFrom(`${sketch}\njourney Checkout: writes 40/s {\n${chains.replaceAll("; ", "\n")}\n}`);
  const design = sketchFrom(`${sketch}\njourney Checkout: writes 40/s { users -> catalog service }`);
  const pairs = chains.split("; ").flatMap((chain) => {
    const ids = chain.split(" -> ").map((name) => idOf(design, name));
    return ids.slice(1).map((id, index) => `${ids[index]} ${id}`);
  });
  const calls = [...new Set(pairs)].map((pair) => {
    const [callerId = "", targetId = ""] = pair.split(" ");
    return { callerId, targetId };
  });
  const traced = required(valueOrNull(tracePath(design, { journeyId: "checkout", calls })), "a design");
  expect(routeOf(traced)).toEqual(routeOf(block));
});
