// @vitest-environment dom
import { screen, within } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, expectText, fill, find, openSection } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("a small sketch names its machines, and a commitment discount shows in the arithmetic", async () => {
  await renderEditor(sketchFrom("users 10k/day -> alb: 50 KB responses\nalb -> api -> postgres, s3"));
  await click("button", /^\d+ assumptions?/);
  await expectText(await find("region", "Assumptions"), "db.t3.micro");
  await click("button", "Back");
  await click("tab", "Cost");
  await openSection("Prices");
  await enter("Commitment discount", "25");
  const costs = await find("region", "Cost by component");
  await click("button", /explain monthly cost of API$/, costs);
  const item = await screen.findByText("API: instances, 2 × t3.micro × $0.0104/h × 730 h × (1 − 25%)");
  expect(item.closest("tr")).toHaveTextContent("$11.40");
  expect(await find("row", /^API /, costs)).not.toHaveTextContent("price");
  expect(screen.getAllByText(/^AWS on-demand prices, 20\d\d-\d\d$/)).toHaveLength(1);
  expect(costs).not.toHaveTextContent("730 h");
  await expectText(await find("list", "Total cost"), "Assumes t3.micro");
  expect(screen.getAllByText(/^Plus .*storage/)).toHaveLength(1);
});

test("the total is compared with a budget, and a custom price changes it", async () => {
  await renderEditor(sketchFrom("fans 400/s -> api x3 -> redis, orders db"));
  await click("tab", "Cost");
  await openSection("Prices");
  const total = await find("list", "Total cost");
  await fill("Monthly budget", "100k");
  await expectText(total, "Within $100,000 budget");
  await fill(/^Managed databases/, "1000");
  await expectText(total, "Over $100,000 budget");
  const costs = await find("region", "Cost by component");
  expect(within(costs).getAllByRole("cell")[0]).toHaveTextContent("Orders");
});
