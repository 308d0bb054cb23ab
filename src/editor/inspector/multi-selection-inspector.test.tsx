// @vitest-environment dom
import { act, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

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
