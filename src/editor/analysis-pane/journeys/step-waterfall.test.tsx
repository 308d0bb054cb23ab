// @vitest-environment dom
import { screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, expectText, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("the p99 tile opens the slowest 1%, where a rare slow call outweighs the step that leads on average", async () => {
  await renderEditor(sketchFrom("users reads 10/s -> api 20ms\napi -> maps api 300ms: 2%"));
  await click("button", /^p99 latency.*\d\s?ms/);
  await expectText(await find("list", /^Steps of/), /Maps API\s+\d+\sms, the slowest step/);
  expect(screen.getByRole<HTMLInputElement>("radio", { name: "Slowest 1%" }).checked).toBe(true);

  await click("radio", "Average");
  await expectText(await find("list", /^Steps of/), /^API\s+\d+\sms, the slowest step.*Maps API 2%/);
});
