// @vitest-environment dom
import { waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, expectText, find, pressUndo } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("a traffic warning has a fix that can be undone", async () => {
  const sketch =
    "users reads 90/s writes 10/s -> lb -> api: on write\napi -> order events (queue) -> dispatcher, notifier";
  await renderEditor(sketchFrom(sketch));
  const overview = await find("tabpanel", "Overview");
  await expectText(overview, "end at Load balancer");
  await click("button", "Send them to API");
  await waitFor(() => expect(overview).not.toHaveTextContent("end at Load balancer"));
  await waitFor(() => expect(overview).toHaveFocus());
  await pressUndo();
  await expectText(overview, "end at Load balancer");
});

test("a warning that isn't about missing traffic is a caveat under Assumptions", async () => {
  await renderEditor(sketchFrom("users writes 10/s -> api -> order events (queue) -> dispatcher, notifier"));
  const link = await find("button", /^\d+ assumptions/);
  expect(await find("tabpanel", "Overview")).not.toHaveTextContent("only some of the events");
  await userEvent.click(link);
  const page = await find("region", "Assumptions");
  await expectText(await find("region", "Caveats"), "only some of the events");
  await click("button", "Change it to pub/sub");
  await waitFor(() => expect(page).not.toHaveTextContent("only some of the events"));
  expect(page).toHaveFocus();
});
