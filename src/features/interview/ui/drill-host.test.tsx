// @vitest-environment dom
import { within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, expectText, fill, find } from "#tests/support/dom/user.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { DrillHost } from "./drill-host.tsx";

test("the failure drill shows the computed answer, accepts the user's own, and has a practice mode", async () => {
  const { select } = await renderEditor(await templateDesign("url-shortener"), {
    analyses: ["whatIf"],
    children: <DrillHost />,
  });
  select("Links DB");
  await click("button", "Rationale");
  await click("button", "Open failure drill");
  const drill = await find("dialog", "Failure drill");
  expect(await find("heading", /^1 instance of Links DB fails/, drill)).toBeVisible();
  await click("button", "Edit answer: Detect", drill);
  await userEvent.keyboard("{Control>}a{/Control}");
  await userEvent.paste("The pager rings.");
  await userEvent.keyboard("{Control>}{Enter}{/Control}");
  expect(
    within(drill)
      .getByText(/The pager rings/)
      .closest("li"),
  ).toHaveTextContent("Computed:");

  await click("radio", "Practice", drill);
  expect(await find("heading", /^Region eu-west fails at 2\sPM/, drill)).toBeVisible();
  await fill("Impact: your answer", "No link works.");
  expect(drill).not.toHaveTextContent("All requests fail");
  await click("button", "Show computed answer", drill);
  await expectText(drill, "All requests fail");
  await click("button", "Next question", drill);
  expect(await find("heading", /^All of Links DB fails/, drill)).toBeVisible();
  expect(await find("textbox", "Acknowledge: your answer")).toHaveFocus();
});
