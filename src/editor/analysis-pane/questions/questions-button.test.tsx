// @vitest-environment dom
import { act, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { findById } from "#src/core/util/collections.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, find } from "#tests/support/dom/user.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const analyses = ["likely", "questionCount", "questions"] as const;
/** The estimate for its mix of reads and writes is high, but no answer moves a result by 20%. */
const serverless = "users 200/s -> api gateway -> lambda -> dynamodb";

test("solves answers only on opening the questions, and then counts those that remain", async () => {
  // The hit ratio of DAX matters less than its estimate.
  const game = findById(realisticDesigns, "mobile-game-backend");
  const sketch = `${game?.text}\nfans reads 20k/s -> cloudfront -> s3`;
  const { session } = await renderEditor(sketchFrom(sketch), { analyses });
  await find("button", /^3 questions could change/);
  expect(session.getState().questions).toMatchObject({ progress: null, result: null });
  await click("button", /^3 questions could change/);
  await screen.findByText("1 of 2");
  await click("button", /^Back/);
  await find("button", /^2 questions could change/);
});

test("says so if the page opens without questions", async () => {
  const { session } = await renderEditor(sketchFrom(serverless), { analyses });
  act(() => session.showPage("questions"));
  await find("heading", /has no questions/);
  await click("button", /Show results/);
  await find("button", /All assumptions/);
});
