// @vitest-environment dom
import { screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, expectText, fill, find, openSection } from "#tests/support/dom/user.ts";
import { parseDesign } from "#tests/support/editor/views.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

/** The cache absorbs all but 80 of 400 req/s, and the database can serve 100 req/s. */
const shop = JSON.stringify({
  format: "plimsoll",
  version: 1,
  name: "Shop",
  journeys: [{ id: "browse", name: "Browse", source: "fans", ratePerSecond: 400 }],
  nodes: [
    { id: "fans", name: "Fans", kind: "client" },
    { id: "api", name: "Shop API", kind: "service", settings: { instances: 3 } },
    { id: "cache", name: "Redis", kind: "cache" },
    { id: "db", name: "Orders", kind: "relational-database", settings: { capacityPerSecond: 100 } },
  ],
  edges: [
    { source: "fans", target: "api" },
    { source: "api", target: "cache" },
    { source: "api", target: "db" },
  ],
});

test("a default value shows its range, can be set in place, and has its effect in the Risks tab", async () => {
  const { utilization } = await renderEditor(parseDesign(shop), { analyses: ["likely"] });
  await click("button", /^\d+ assumptions?/);
  const field = await find("textbox", /^Redis hit rat/);
  const row = field.closest("li");
  await waitFor(() => expect(row).toHaveTextContent(/Likely \d+% to \d+%\. Mainly affects max throughput/));
  await userEvent.type(field, "50");
  await waitFor(() => expect(utilization("Orders")).toBeCloseTo(2));
  expect(field).toHaveValue("50");
  expect(row).toHaveTextContent("It was 80%.");
  await userEvent.keyboard("{Escape}");
  await waitFor(() => expect(field).not.toBeInTheDocument());

  await click("button", "Back");
  await click("tab", /^Risks/);
  await click("button", /Effect of the last change/);
  await expectText(await find("tabpanel", /^Risks/), "80% → 50%. Traffic to Orders changed from 80 req/s to 200 req/s");
  await click("button", /^Undo: Change hit rat/);
  await waitFor(() => expect(utilization("Orders")).toBeCloseTo(0.8));
});

test("a range is listed as an uncertain input, which links to its field", async () => {
  const { select, runAction } = await renderEditor(await templateDesign("url-shortener"), { analyses: ["likely"] });
  select("Redirect API");
  await click("button", "Add range for capacity per instance");
  const low = await find("textbox", "Low", await find("dialog", "Range for capacity per instance"));
  expect(low).toHaveFocus();
  expect(await enter("Low", "18000")).toHaveAccessibleDescription("Must be at most 16,000.");
  expect(await enter("Low", "8000")).toBeValid();
  await userEvent.keyboard("{Escape}");
  expect(await screen.findByText("Range: 8,000 to 16,000 /s")).toBeVisible();

  // Rejected text reverts its valid prefixes, which also widened the range.
  const capacity = await fill(/^Capacity per instance/, "20000");
  await userEvent.keyboard(" to 30000{Enter}");
  expect(capacity).toBeInvalid();
  await click("button", "Revert capacity per instance");
  expect(capacity).toHaveValue("16,000");

  runAction("pane-assumptions");
  const inputs = await openSection("Uncertain inputs");
  const range = "From 8,000/s to 16,000/s";
  await expectText(inputs, range);
  await click("button", "Edit range of Redirect API capacity per instance");
  expect(await find("textbox", "Low")).toHaveFocus();
  await click("button", "Remove range");
  await userEvent.keyboard("{Escape}");
  (await find("button", "Back")).focus();
  await waitFor(() => expect(inputs).not.toHaveTextContent(range));
  await click("button", /^Undo: Set range of/);
  await expectText(inputs, range);
});
