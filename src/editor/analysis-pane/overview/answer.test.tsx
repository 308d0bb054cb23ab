// @vitest-environment dom
import { waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { enter, expectText, fill, find, pressUndo } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("sets the guess that decides the answer in one undo step", async () => {
  await renderEditor(sketchFrom("users reads 1k/s -> api -> orders db"));
  const answer = await find("region", "Answer");
  const name = "Assumed capacity of Orders DB";
  expect(await enter(name, "many")).toHaveAccessibleDescription(/^Enter a rate/);
  await enter(name, "3k");
  await expectText(answer, /first limit, at 3× this load\. It gets 1,000\/s and handles 3,000\./);
  expect(await find("heading", /^Handles/, answer)).toHaveFocus();
  await pressUndo();
  await fill(name, "500");
  await userEvent.tab();
  await expectText(answer, /Orders DB is overloaded/);
  await waitFor(() => expect(answer).not.toHaveTextContent("assum"));
});
