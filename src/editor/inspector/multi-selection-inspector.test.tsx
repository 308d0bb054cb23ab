// @vitest-environment dom
import { act, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("two zones cost as much as the components in them", async () => {
  const { session } = await renderEditor(await templateDesign("aws-two-zones"));
  await expect.poll(() => session.getState().report, { timeout: 60_000 }).not.toBeNull();
  const totalsOf = async (ids: readonly string[]) => {
    act(() => session.select(ids, []));
    return (await screen.findByText(/The components cost \$[1-9]/)).textContent;
  };
  const ofContents = await totalsOf(["app-a", "app-b", "database", "standby"]);
  expect(await totalsOf(["zone-a", "zone-b"])).toBe(ofContents);
  expect(await totalsOf(["app-a", "app-b"])).not.toBe(ofContents);
});

test("a selection of everything costs as much as Overview says", async () => {
  const { session } = await renderEditor(sketchFrom("users 10/s -> api x16 -> orders x3"));
  const total = (await screen.findByText(/^\$[\d,]+$/, {}, { timeout: 60_000 })).textContent;
  act(() => session.select([...session.getDesign().nodes.keys()], []));
  expect(await screen.findByText(/The components cost/)).toHaveTextContent(`cost ${total}/month`);
});
