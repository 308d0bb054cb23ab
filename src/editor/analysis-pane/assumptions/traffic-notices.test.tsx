// @vitest-environment dom
import { waitFor } from "@testing-library/react";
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
