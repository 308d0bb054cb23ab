import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

const file = fileURLToPath(new URL("../io/templates/order-saga.plimsoll.json", import.meta.url));

const run = (...args: readonly string[]) => runCli(["drill", file, ...args]);

test("drill prints the six steps and the unanswered questions for a component", () => {
  const text = run("order-store");
  expect(text.status).toBe(0);
  expect(text.stdout).toMatch(/^What happens if Orders DB fails\?$/mu);
  expect(text.stdout).toMatch(/^ {2}- Acknowledge: Orders DB and its standby fail/mu);
  expect(text.stdout).toMatch(/^Orders DB: \d+ of 16 questions unanswered$/mu);
  const { format, solved, drills, checklists } = JSON.parse(run("order-store", "--json").stdout);
  expect(format).toBe("plimsoll-drill");
  expect(drills.map(({ node, extent }: { node: string; extent: string }) => [node, extent])).toEqual([
    ["order-store", "whole"],
    ["order-store", "instance"],
  ]);
  expect(checklists).toHaveLength(1);
  const all = JSON.parse(run("--json").stdout);
  expect(checklists).toEqual(all.checklists.filter(({ node }: { node: string }) => node === "order-store"));
  const { alike: _, ...ownDrill } = drills[0];
  expect(all.drills).toContainEqual(expect.objectContaining(ownDrill));
  // Only two outages are analyzed: one instance of this component, and all of its instances.
  expect(solved).toBe(2);
  expect(all.solved).toBeGreaterThan(10);
  const unknownComponent = run("nobody");
  expect(unknownComponent.status).toBe(2);
  expect(unknownComponent.stderr).toContain(
    'component "nobody" not found; expected the ID of a component, zone, or region',
  );
});
