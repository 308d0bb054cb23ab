// @vitest-environment dom
import { act, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, expectText, openSection } from "#tests/support/dom/user.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

test("a requirement adds estimates with formulas, and undo removes them", async () => {
  const { runAction } = await renderEditor(await templateDesign("chat"));
  runAction("pane-assumptions");
  const section = await openSection("Capacity estimate");
  await expectText(section, "at peak, 438 TB stored");
  expect(section).not.toHaveTextContent("Peak writes");

  await enter("Reads per write", "10");
  const writes = await within(section).findByText("Peak writes");
  await waitFor(() => expect(writes.closest("summary")).toHaveTextContent("journeys total"));
  expect(writes.closest("summary")).toHaveTextContent("met");
  await userEvent.click(writes);
  expect(within(section).getByText("peak rate / (reads per write + 1)")).toBeVisible();
  await click("button", /^Undo: /);
  await waitFor(() => expect(section).not.toHaveTextContent("Peak writes"));
});

test("requirements set the traffic until the user enters a rate", async () => {
  const { session, runAction, callRate } = await renderEditor(emptyDesign());
  const expectRate = (rate: number) => waitFor(() => expect(callRate("Client", "Service")).toBeCloseTo(rate, 0));
  runAction("pane-assumptions");
  const section = await openSection("Capacity estimate");
  await enter("Daily active users", "1000000");
  await enter("Requests per user per day", "5");
  await enter("Reads per write", "9");
  await expectText(section, "add a client and connect it to a component");

  const { design } = applyQuickAdd("client -> service", session.getDesign());
  act(() => void session.applyDesign("Add components", design, "quick-add"));
  await click("button", "Start this traffic at Client");
  await expectRate(174);
  await enter("Daily active users", "2000000");
  await expectRate(347);

  await click("button", "Back");
  await openSection("Journeys");
  await enter("Rate of Reads", "500");
  await expectRate(535);
  runAction("pane-assumptions");
  await expectText(await openSection("Capacity estimate"), "set manually");
  await click("button", /^Relink reads to requirements/);
  await expectRate(347);
});
