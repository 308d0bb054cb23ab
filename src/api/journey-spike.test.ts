import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import * as api from "./api.ts";
import { simulateDesign } from "./simulate-design.ts";
import type { WhatIfOptions } from "./types.ts";

function open(effect: object) {
  const file = {
    format: "plimsoll",
    version: 1,
    nodes: [
      { id: "users", kind: "client" },
      { id: "api", kind: "service", settings: { instances: 2 } },
    ],
    edges: [{ source: "users", target: "api" }],
    journeys: [
      { id: "browse", source: "users", ratePerSecond: 40 },
      { id: "bill", name: "Month-end invoicing", source: "users", ratePerSecond: 10 },
    ],
    scenarios: [{ id: "s", effects: [{ type: "traffic", amount: 8, forMs: 10_000, ...effect }] }],
  };
  return readDesignFile(JSON.stringify(file), kindDirectory);
}

function saved(journey: string): Design {
  const opened = open({ journey });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value;
}

const design = saved("bill");
const whatIf = (file: Design, options: WhatIfOptions) => api.whatIf(JSON.parse(printDesignFile(file)), options);

test.each([{ spike: 8, for: "10s", journey: "month-END invoicing" }, { question: "s" }])(
  "a spike multiplies only its journey: %j",
  (options) => {
    expect(whatIf(design, options)).toMatchObject({
      answer: { title: expect.stringMatching(/^“Month-end invoicing” spikes 8× for 10\ss$/) },
      // The other journey sends 400 requests, and this one 8 × 100.
      spike: { requests: 400 + 800 },
    });
  },
);

test.each(["Users: writes", "writes"])("a spike finds a generated journey as %s", (journey) => {
  const { answer } = whatIf(sketchFrom("users reads 40/s writes 10/s -> api"), { spike: 8, for: "10s", journey });
  expect(answer?.title).toMatch(/^Writes spike 8×/);
});

test("the simulator multiplies only that journey", async () => {
  const { report } = await simulateDesign(design, { scenario: "s", seconds: 10, warmup: 0, replications: 4, seed: 1 });
  expect(report.journeys.map(({ offeredPerSecond }) => Math.round(offeredPerSecond / 10))).toEqual([4, 8]);
});

test("rejects an unknown journey, and a journey without a spike", async () => {
  expect(() => whatIf(design, { spike: 8, journey: "invoicing" })).toThrow(/isn't in the design.*Month-end invoicing/s);
  expect(() => whatIf(design, { down: "api", journey: "bill" })).toThrow("applies only to a spike");
  expect(() => whatIf(saved("gone"), { question: "s" })).toThrow(`journey "gone", which doesn't exist`);
  await expect(async () => simulateDesign(saved("gone"), { scenario: "s" })).rejects.toThrow(
    `"gone", which doesn't exist`,
  );
  expect(open({ type: "slow", target: "api", journey: "bill" })).toMatchObject({ problem: [{ code: "not-allowed" }] });
});

test("a file keeps the journey of a spike, and deleting the journey empties the spike", () => {
  expect(readDesignFile(printDesignFile(design), kindDirectory)).toMatchObject({
    value: { scenarios: design.scenarios },
  });
  const left = (id: string) => {
    const removed = removeJourney(design, { id });
    return removed.ok && removed.value.scenarios.get("s")?.effects?.length;
  };
  expect([left("browse"), left("bill")]).toEqual([1, 0]);
});
