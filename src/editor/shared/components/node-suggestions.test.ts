import { expect, test } from "vitest";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { likelySuccessorKinds, suggestNextNodes } from "./node-suggestions.ts";

const titles = (from: string, query: string, text: string) =>
  suggestNextNodes(applyQuickAdd(text).design, from, query).map(({ title, hint }) =>
    hint === "" ? title : `${title}: ${hint}`,
  );

test("likelySuccessorKinds ranks common successors first and already connected kinds last", () => {
  expect(likelySuccessorKinds(applyQuickAdd("kafka").design, "kafka")).toEqual([
    "worker",
    "stream-processor",
    "websocket-gateway",
  ]);
  expect(likelySuccessorKinds(applyQuickAdd("api").design, "api").slice(0, 2)).toEqual([
    "relational-database",
    "cache",
  ]);
  expect(likelySuccessorKinds(applyQuickAdd("api -> pg").design, "api")[0]).toBe("cache");
  expect(likelySuccessorKinds(applyQuickAdd("shard router").design, "shard-router")[0]).toBe("shard");
});

test("likelySuccessorKinds falls back to the kind's role if the templates give fewer than two successors", () => {
  expect(likelySuccessorKinds(applyQuickAdd("payment queue").design, "payment-queue")).toEqual([
    "worker",
    "dead-letter-queue",
    "stream-processor",
    "service",
  ]);
  expect(
    likelySuccessorKinds(applyQuickAdd("s3").design, [...applyQuickAdd("s3").design.nodes.keys()][0] ?? ""),
  ).toContain("read-replica");
});

test("an empty query lists the nearest unconnected component just before the plain box", () => {
  expect(titles("kafka", "", "web -> api ~> kafka; redis").slice(-2)).toEqual(["Redis: on canvas", "Plain box"]);
});

test("a query lists existing components, then types and products, then a plain box with that name", () => {
  const found = titles("api", "red", "api; redis");
  expect(found[0]).toBe("Redis: on canvas");
  expect(found.at(-1)).toBe("“red”: plain box, set type later");
  expect(titles("api", "no such name", "api")).toEqual(["“no such name”: plain box, set type later"]);
});

test("components that can't be called aren't suggested", () => {
  expect(titles("api", "client", "api; fans (client)")).not.toContain("Client");
  expect(titles("api", "fans", "api; fans (client)")).toEqual(["“fans”: plain box, set type later"]);
});

test("a typed name of several words comes first as it is, with its type", () => {
  expect(titles("api", "Cloud Monitoring", "api")[0]).toBe("“Cloud Monitoring”: Monitoring");
  expect(titles("api", "Amazon CloudFront", "api")[0]).toBe("“Amazon CloudFront”: CDN");
  expect(titles("api", "load balancer", "api")[0]).toBe("Load balancer");
});
