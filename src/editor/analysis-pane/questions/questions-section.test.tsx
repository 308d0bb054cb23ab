// @vitest-environment dom
import { act, screen, waitFor, within } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const analyses = ["likely", "questionCount", "questions"] as const;
const serverless = "users 200/s -> api gateway -> lambda -> dynamodb";

test("solves answers only on opening the questions, and asks about no rates", async () => {
  const sketch = "users 20k/s -> api x20 -> redis, postgres, elasticsearch x99; fans reads 20k/s -> cloudfront -> s3";
  const { session } = await renderEditor(sketchFrom(sketch), { analyses });
  await find("button", /assumptions, \d questions/);
  expect(session.getState().questions).toMatchObject({ progress: null, result: null });
  await click("button", /assumptions, \d questions/);
  await find("heading", /^What is the hit ratio of/);
  expect(screen.queryByText(/^(How often|When) does/)).toBeNull();
});

test("the command for questions opens Assumptions at its first section, which says if there are none", async () => {
  const { session } = await renderEditor(sketchFrom(serverless), { analyses });
  act(() => session.showPage("questions"));
  const page = await find("region", "Assumptions");
  const questions = await find("region", "Questions", page);
  await find("heading", /has no questions/, questions);
  expect(page.querySelector("section")).toBe(questions);
  await waitFor(() => expect(within(questions).getByRole("heading", { level: 3 })).toHaveFocus());
  await click("button", "Back");
  await find("button", /^\d+ assumptions$/);
});
