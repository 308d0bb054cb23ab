// @vitest-environment dom
import { readFileSync } from "node:fs";
import { screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { choose, click, expectText, find, pressUndo } from "#tests/support/dom/user.ts";
import { parseDesign } from "#tests/support/editor/views.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const food = parseDesign(readFileSync("tests/support/realistic/food-guessed.plimsoll.json", "utf8"));

async function chooseService(journey: string, service: string): Promise<void> {
  await click("button", new RegExp(`^${journey}`), await find("region", "Journeys"));
  await choose(`${journey} is handled by`, service);
}

test("each journey gets its service from its row, and an unused connection can join a journey", async () => {
  const { callRate, selectEdge } = await renderEditor(food);
  const services = [
    ["Browse", "Menu service", 2000],
    ["Checkout", "Order service", 60],
    ["Track order", "Tracking service", 1500],
    ["Courier location", "Location service", 3000],
  ] as const;
  for (const [journey, service] of services) await chooseService(journey, service);
  await waitFor(() => {
    for (const [, service, rate] of services) expect(callRate("API gateway", service)).toBeCloseTo(rate, 0);
    expect(callRate("Payment service", "Stripe")).toBeCloseTo(60, 0);
  });

  selectEdge("API gateway", "Search service");
  await expectText(await find("complementary", "Inspector"), "No journey uses this connection.");
  await click("button", "Add to Browse");
  await waitFor(() => expect(callRate("API gateway", "Search service")).toBeCloseTo(1000, 0));
});

test("offers Handled by if a journey's service is deleted", async () => {
  const { select, runAction } = await renderEditor(food);
  await chooseService("Checkout", "Order service");
  select("Order service");
  runAction("delete");
  const name = "Choose a service in Handled by";
  await click("button", name);
  await choose("Checkout is handled by", "Menu service");
  await waitFor(() => expect(screen.queryByRole("button", { name })).toBeNull());
});

test("a page names its services, and loses its call to a deleted one", async () => {
  const sketch =
    "app (client) -> gateway -> account, news, quote; journey Page: reads 10/s { app -> quote; app -> news }";
  const { select, callRate } = await renderEditor(sketchFrom(sketch));
  select("News");
  await userEvent.keyboard("{Delete}");
  await waitFor(() => expect(callRate("App", "Gateway")).toBeCloseTo(10));
  await pressUndo();
  await waitFor(() => expect(callRate("App", "Gateway")).toBeCloseTo(20));
  await userEvent.keyboard("{Escape}");
  await click("button", /^Page/, await find("region", "Journeys"));
  expect(await screen.findByText("News, Quote")).toBeVisible();
  expect(screen.queryByLabelText("Page is handled by")).toBeNull();
});
