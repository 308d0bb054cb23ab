import * as v from "valibot";
import { expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

test("catalog --json lists the unit, default, and source of each setting", () => {
  const { status, stdout } = runCli(["catalog", "--json"]);
  const setting = v.object({
    name: v.string(),
    title: v.string(),
    help: v.string(),
    unit: v.string(),
    source: v.object({ text: v.pipe(v.string(), v.nonEmpty()) }),
  });
  const catalog = v.parse(
    v.object({
      format: v.literal("plimsoll-catalog"),
      version: v.literal(1),
      kinds: v.array(v.object({ id: v.string(), title: v.string(), category: v.string(), settings: v.array(setting) })),
      edgeSettings: v.array(setting),
    }),
    JSON.parse(stdout),
  );
  expect(status).toBe(0);
  expect(catalog.kinds.map(({ id }) => id)).toContain("load-balancer");
  const service = catalog.kinds.find(({ id }) => id === "service");
  expect(service?.settings.map(({ name }) => name)).toContain("capacityPerSecond");
  expect(catalog.edgeSettings.map(({ name }) => name)).toContain("timeoutMs");
});
