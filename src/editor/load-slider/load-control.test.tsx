// @vitest-environment dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("the load field takes a rate or a multiple of the peak load", async () => {
  const { session } = await renderEditor(withLayout(sketchFrom("users 2k/s -> api -> postgres")));
  const field = await find("textbox", "Load");
  const cases = [
    ["5x", 5, "10,000"],
    ["2×", 2, "4,000"],
    ["x3", 3, "6,000"],
    ["0.1x", 0.1, "200"],
    ["1k", 0.5, "1,000"],
    ["1x", 1, "2,000"],
  ] as const;
  for (const [text, load, shown] of cases) {
    await enter("Load", text);
    expect(session.getState().load, text).toBe(load);
    expect(field, text).toHaveValue(shown);
  }

  await enter("Load", "500x");
  expect(field).toHaveAccessibleDescription(/200 to 200,000 req\/s \(0\.1× to 100×\)/);
  await enter("Load", "x5y");
  expect(field).toHaveAccessibleDescription(/Enter a rate.* a multiple, such as 5x/);
});

test("Keep makes the previewed load the peak, and gives the focus to the slider", async () => {
  await renderEditor(withLayout(sketchFrom("users 2k/s -> api -> postgres")));
  await enter("Load", "5x");
  await click("button", "Keep load");
  expect(await find("slider", "Load")).toHaveFocus();
  expect(screen.queryByRole("button", { name: /^(Keep|Reset) load/ })).toBeNull();
  expect(await enter("Load", "2x")).toHaveValue("20,000");
});
