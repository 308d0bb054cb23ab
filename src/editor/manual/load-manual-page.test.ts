import { expect, test } from "vitest";
import { loadManualPage } from "./load-manual-page.ts";

test.each([
  ["", "Plimsoll manual", undefined],
  ["risks", "Risks", undefined],
  ["interviews", "Practice interviews", undefined],
  ["reference-interviews", "Interview rules and formats", undefined],
  ["models/cpu-limits", "Models and limits", "cpu-limits"],
  ["upgrading#format-versions", "Upgrading", "format-versions"],
])("the route %j opens %s", async (route, title, anchor) => {
  expect(await loadManualPage(route)).toMatchObject({ title, anchor });
});

test.each(["nothing", "architecture", "testing"])("the route %s has no page", async (route) => {
  expect(await loadManualPage(route)).toBeNull();
});

test("a guide shows its image between its sections", async () => {
  const page = await loadManualPage("accuracy");
  expect(page?.content).toEqual([
    expect.stringContaining("## Read a likely range"),
    { url: expect.stringMatching(/^\/.*accuracy\.webp/), alt: expect.stringContaining("uncertain inputs") },
    expect.stringContaining("## Calibrate from a load test"),
  ]);
});

test("the model accuracy page shows no Markdown escapes", async () => {
  const page = await loadManualPage("fidelity");
  expect(page?.content).toEqual([expect.stringContaining("| < 1e-7% |")]);
});
