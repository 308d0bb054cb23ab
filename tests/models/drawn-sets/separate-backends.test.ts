import { expect, it } from "vitest";
import { handlersOf } from "#src/analysis/paths/handled-by.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";
import { app } from "./set-diagrams.ts";

it("sends a failed cache's reads to its own shard, if each cache has one", () => {
  const design = sketchFrom(`${app} -> cache 1, cache 2; cache 1 -> shard 1; cache 2 -> shard 2`);
  const { nodes, journeys } = solve(design, 1, [{ type: "down", target: "cache-1" }]).report;
  const rates = Object.fromEntries(nodes.map(({ id, demandPerSecond }) => [id, Math.round(demandPerSecond)]));
  expect(rates).toMatchObject({ "shard-1": 5000, "shard-2": 1400 });
  expect(journeys.map(({ errorRate }) => errorRate)).toEqual([0, 0]);
});

it("lists different services as different, if two gateways reach each of them", () => {
  const services = "service 1, service 2";
  const design = sketchFrom(
    `users 900/s -> lb -> gateway 1, gateway 2; gateway 1 -> ${services}; gateway 2 -> ${services}`,
  );
  expect(handlersOf(design, "users").all.map(({ label }) => label)).toEqual(["Service 1", "Service 2"]);
});

it("reports no failed queries for a database that fails over within its target group", () => {
  const { risks } = analyze(readDesign(`${app}; api -> db 1: target group: a; api -> db 2: target group: a`));
  expect(risks.map(({ rule }) => rule)).not.toContain("database.primary-down");
});

it("adds up the backlogs of equal workers", () => {
  const text = "users writes 900/s -> api -> queue -> worker 1 x1, worker 2 x1";
  // Each handles 100 messages/s.
  expect(analyze(readDesign(text)).answer.text).toMatch(/backlog for the two workers grows by 700\smessages/);
});

it("names only the copy that makes a call without a timeout", () => {
  const text = "users 900/s -> lb -> server 1, server 2; server 1 -> cache 1; server 2 -> cache 2";
  const risk = analyze(readDesign(text)).risks.find(({ rule }) => rule === "structure.no-circuit-breaker");
  expect(risk?.title).toBe("Server 1 has no timeout for Cache 1");
});
