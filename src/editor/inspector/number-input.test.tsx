// @vitest-environment dom
import { waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, fill, find } from "#tests/support/dom/user.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";

test("an empty field uses the unit of its placeholder", async () => {
  const { select } = await renderEditor(await templateDesign("url-shortener"));
  select("Link cache");
  await click("searchbox", "All settings");
  await click("button", "Cached content");
  expect(await find("textbox", "Total cache memory")).toHaveValue("");
  expect(await enter("Total cache memory", "2 GiB")).toHaveValue("2,147,483,648");
});

test("an ambiguous number asks which value is meant", async () => {
  const { select } = await renderEditor(await templateDesign("url-shortener"));
  select("Redirect API");
  const latency = await fill("Base latency", "1,234");
  await waitFor(() => expect(latency).toHaveAccessibleDescription(/Did you mean:/));
  await userEvent.tab();
  expect(await find("button", /^1234\sms$/u)).toHaveFocus();
  await userEvent.keyboard("{Enter}");
  expect(latency).toHaveValue("1234");
  expect(latency).toHaveFocus();
  expect(latency).toBeValid();

  await fill("Base latency", "3.456");
  await click("button", /^3\.456\sms$/u);
  expect(latency).toHaveValue("3.456");
});

test("values are converted from other units and local formats", async () => {
  const { select } = await renderEditor(await templateDesign("url-shortener"));
  select("Redirect API");
  await click("searchbox", "All settings");
  await click("button", "Failure");
  const repair = "Mean time to repair";
  expect(await enter(repair, "90 minutes")).toHaveValue("90");
  expect(await enter(repair, "5m")).toHaveValue("5");
  expect(await enter(repair, "1h 30m")).toHaveValue("90");
  expect(await enter(repair, "2h")).toHaveValue("120");
  expect(await find("textbox", repair)).toHaveAccessibleDescription(/^2h = 120\smin$/u);

  const latency = await fill("Base latency", "2,125");
  await waitFor(() => expect(latency).toBeInvalid());
  expect(await enter("Base latency", "٢٫٥ ms")).toHaveValue("2.5");
  select("Link cache");
  expect(await enter("Hit ratio", "99,995")).toHaveValue("99.995");
});
