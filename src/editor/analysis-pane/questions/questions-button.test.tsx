// @vitest-environment dom
import { act, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const analyses = ["likely", "questionCount", "questions"] as const;
const serverless = "users 200/s -> api gateway -> lambda -> dynamodb";

test("solves answers only on opening the questions, and asks about no rates", async () => {
  const sketch = "users 20k/s -> api x20 -> redis, postgres, elasticsearch x99; fans reads 20k/s -> cloudfront -> s3";
  const { session } = await renderEditor(sketchFrom(sketch), { analyses });
  await find("button", /questions could change/);
  expect(session.getState().questions).toMatchObject({ progress: null, result: null });
  await click("button", /questions could change/);
  await find("heading", /^What is the hit ratio of/);
  expect(screen.queryByText(/^(How often|When) does/)).toBeNull();
});

test("says so if the page opens without questions", async () => {
  const { session } = await renderEditor(sketchFrom(serverless), { analyses });
  act(() => session.showPage("questions"));
  await find("heading", /has no questions/);
  await click("button", /Show results/);
  await find("button", /All assumptions/);
});
