// @vitest-environment dom
import { screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { choose, click, enter, expectText, find } from "#tests/support/dom/user.ts";
import { parseDesign } from "#tests/support/editor/views.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("sets a service time distribution", async () => {
  const file = {
    format: "plimsoll",
    version: 1,
    journeys: [{ id: "browse", source: "web", ratePerSecond: 200 }],
    nodes: [
      { id: "web", kind: "client" },
      { id: "api", kind: "service", name: "Shop", settings: { concurrency: 4, capacityPerSecond: 400, latencyMs: 10 } },
    ],
    edges: [{ source: "web", target: "api" }],
  };
  const { select, utilization } = await renderEditor(parseDesign(JSON.stringify(file)));
  await waitFor(() => expect(utilization("Shop")).toBeCloseTo(0.5));
  select("Shop");
  await click("searchbox", "All settings");
  await click("button", "Queueing");
  const inspector = await find("complementary", "Inspector");
  await choose("Service time distribution", "Log-normal");
  await expectText(inspector, "mean 10 ms, p50 7.07 ms, p99 49 ms");

  await choose("Service time distribution", "Truncated Pareto");
  await enter("Max service time", "30");
  await expectText(inspector, "limits the variability to 0.768");

  await choose("Service time distribution", "Percentiles");
  await enter("Service time p50", "40");
  expect(within(inspector).getByRole("alert")).toHaveTextContent("below p50");
  await enter("Service time p95", "40");
  await enter("Service time p99", "40");
  await waitFor(() => expect(within(inspector).queryByRole("alert")).toBeNull());
  await expectText(inspector, "Concurrency 4 serves 100 req/s");
  await waitFor(() => expect(utilization("Shop")).toBeCloseTo(2));
});

test("offers a type for a plain box, and can use its note as the rationale", async () => {
  const { select } = await renderEditor(sketchFrom("fans, phones, sensors -> checkout # No seat is sold twice"));
  select("Checkout");
  await click("button", "Analyze");
  await click("button", "Choose type");
  expect(await find("combobox", "Change Checkout to")).toBeVisible();
  await userEvent.keyboard("{Escape}");
  expect(screen.queryByRole("button", { name: "Rationale" })).toBeNull();
  await click("button", "Add details");
  await click("button", "Rationale");
  expect(await find("button", "Rationale")).toHaveFocus();
  await click("button", "Use text from pinned note");
  expect(await find("textbox", /^Why is this component needed/)).toHaveValue("No seat is sold twice");
});

test("changes a type with the searchable list, which includes clients and containers", async () => {
  const { select, node } = await renderEditor(sketchFrom("fans 100/s -> orders api"));
  select("Orders API");
  await click("button", "Name and type");
  await click("button", "Change type");
  await click("option", "All components");
  expect(await find("option", "Client")).toBeVisible();
  await click("option", "Region");
  expect(node("Orders API").kind).toBe("region");

  await click("button", "Change type");
  expect(screen.queryByRole("option", { name: "Service" })).toBeNull();
  await userEvent.keyboard("client{Enter}");
  expect(node("Orders API").kind).toBe("client");
});

test("shows utilization and cost in one group each, and each number once", async () => {
  const { select } = await renderEditor(sketchFrom("fans 1k/s -> api x3"));
  select("API");
  const inspector = await find("complementary", "Inspector");
  await click("searchbox", "All settings");
  await click("button", "Metrics", inspector);
  await click("button", "Cost", inspector);
  const titles = within(inspector).getAllByRole("heading", { name: /cost|utilization|metrics/i });
  expect(titles.map(({ textContent }) => textContent)).toEqual(["Cost", "Metrics"]);
  expect(await find("textbox", "Monthly cost override")).toBeVisible();

  const utilization = await find("button", /utilization of API/, inspector);
  expect(await find("list", "Resources")).toContainElement(utilization);
  const cost = await find("button", /monthly cost of API/, inspector);
  const [amount = ""] = /\$[\d,]+/.exec(cost.textContent) ?? [];
  expect(inspector.textContent.split(amount)).toHaveLength(2);
});
