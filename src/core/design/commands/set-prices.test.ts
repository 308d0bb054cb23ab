import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { applyChange, diffDesigns, invertChange } from "../change.ts";
import type { Design } from "../document.ts";
import { printDesignFile } from "../file/print-design-file.ts";
import { readDesignFile } from "../file/read-design-file.ts";
import { setPrices } from "./design-commands.ts";
import { setMonthlyCost } from "./node-commands.ts";

const shop = design("client 100/s -> api -> db");

function unwrap(outcome: ReturnType<typeof setPrices>): Design {
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

test("the price list, custom prices, and component costs survive a file round trip, and each can be undone in one step", () => {
  const steps = [
    (from: Design) => setPrices(from, { prices: { list: "aws" } }),
    (from: Design) => setPrices(from, { prices: { list: "aws", own: { "machine-cpu": 0.02 } } }),
    (from: Design) => setMonthlyCost(from, { id: "api", monthlyCost: 120 }),
  ];
  let current = shop;
  for (const step of steps) {
    const next = unwrap(step(current));
    const change = diffDesigns(current, next);
    expect(Object.keys(change)).toHaveLength(1);
    expect(applyChange(next, invertChange(change))).toEqual(current);
    current = next;
  }
  const read = readDesignFile(printDesignFile(current), kinds);
  expect(read).toEqual({ ok: true, value: current });
  expect(current.prices).toEqual({ list: "aws", own: { "machine-cpu": 0.02 } });
  expect(current.nodes.get("api")?.monthlyCost).toBe(120);
});

test("clearing prices and costs restores the original design", () => {
  const priced = unwrap(setPrices(shop, { prices: { list: "azure", own: { "dns-zone": 1 } } }));
  expect(unwrap(setPrices(priced, { prices: { own: {} } }))).toEqual(shop);
  const withCost = unwrap(setMonthlyCost(shop, { id: "api", monthlyCost: 0 }));
  expect(unwrap(setMonthlyCost(withCost, { id: "api", monthlyCost: null }))).toEqual(shop);
});

test("rejects an invalid price and reports its path", () => {
  expect(setPrices(shop, { prices: { own: { "machine-cpu": -1 } } })).toMatchObject({
    ok: false,
    problem: { path: '$.prices.own["machine-cpu"]', code: "bad-value" },
  });
  expect(setMonthlyCost(shop, { id: "api", monthlyCost: Number.NaN })).toMatchObject({ ok: false });
  expect(setMonthlyCost(shop, { id: "none", monthlyCost: 1 })).toMatchObject({
    ok: false,
    problem: { code: "missing-reference" },
  });
});
