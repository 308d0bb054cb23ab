// @vitest-environment dom
import { within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("counts each overloaded component, as the Risks tab does", async () => {
  const text = "buyers 500/s -> shop x2 (100/s each) -> postgres x1\nstaff 500/s -> admin x2 (service, 100/s each)";
  await renderEditor(sketchFrom(text));
  const link = await find("button", /^All \d+ risks$/);
  const label = link.textContent;
  await userEvent.click(link);
  const overloads = within(await find("region", "Overloaded components")).getAllByRole("listitem");
  const others = within(await find("region", "Risks by severity")).getAllByRole("listitem");
  expect(overloads).toHaveLength(2);
  expect(label).toBe(`All ${overloads.length + others.length}`);
});
