// @vitest-environment dom
import { within } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("Overview shows one fix, and opens its details and the other fixes on a click", async () => {
  const sketch = "users 10k/s -> web x2 1000 rps each -> api x2 2000 rps each -> auth x2 3000 rps each";
  await renderEditor(sketchFrom(sketch), { analyses: ["fixes"] });
  const fixes = await find("list", "Fixes");
  const fix = within(fixes).getByRole("listitem");
  const details = within(fix).getByText(/^Includes: /);
  expect(details).not.toBeVisible();

  await click("button", /^Scale Web, API, and Auth \+\$[\d,]+\/month · No requests fail$/, fix);
  expect(details).toBeVisible();
  await find("button", /^Run \d+\sinstances of Web and scale API and Auth \+/, fix);

  await click("button", "1 other fix");
  expect(within(fixes).getAllByRole("button", { name: /^Apply: / })).toHaveLength(2);
  expect(within(fixes).getByRole("button", { expanded: false })).toHaveFocus();
});
