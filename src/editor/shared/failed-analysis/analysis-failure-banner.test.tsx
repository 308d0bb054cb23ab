// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { expect, test } from "vitest";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import { currentLikelyRanges } from "#src/editor/session/background-analyses.ts";
import type { BackgroundAnalysisType } from "#src/editor/session/ports.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { createUnreliableWorkers } from "#tests/support/dom/unreliable-workers.ts";
import { click, expectText, find, openSection } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const design = sketchFrom("users 500/s -> api x2 -> postgres");

async function openAnalyzed(analyses: readonly BackgroundAnalysisType[] = []) {
  const { startWorker, setMode } = createUnreliableWorkers();
  const editor = await renderEditor(design, { startWorker, analyses });
  const status = () => analysisStatusOf(editor.session.getState());
  await waitFor(() => expect(status()).toBe("done"));
  return { ...editor, setMode, status };
}

test.each([
  ["load", { load: 2, effects: [] }],
  ["what-if", { load: 1, effects: [{ type: "down", target: "postgres" }] }],
] as const)("clears the metrics of the previous %s if the analysis fails, and retries", async (_, change) => {
  const { session, setMode, status } = await openAnalyzed();
  const tiles = screen.getByLabelText("Key metrics");
  expect(tiles).toHaveTextContent("req/s");
  setMode("crashes");
  act(() => (change.load === 1 ? session.setWhatIfEffects(change.effects) : session.setLoad(change.load)));
  await expectText(await screen.findByRole("alert"), "The analysis failed: out of memory");
  expect(await find("region", "Answer")).toHaveTextContent("Not computed.");
  expect(tiles).not.toHaveTextContent(/req\/s|\d ms|\$/);
  await find("button", /^Assumptions$/);
  expect(session.getState()).toMatchObject({ report: null, firstLimit: null, nodeMetrics: new Map() });

  setMode("works");
  await click("button", "Retry");
  expect(screen.queryByRole("alert")).toBeNull();
  expect(document.activeElement).not.toBe(document.body);
  await waitFor(() => expect(status()).toBe("done"));
  expect(session.getState().report?.load).toBe(change.load);
});

test("keeps the metrics that the failed analysis finished", async () => {
  const { session, setMode } = await openAnalyzed();
  setMode("crashes after the headline");
  act(() => session.setLoad(1.2));
  await screen.findByRole("alert");
  expect(await find("region", "Answer")).toHaveTextContent("600 req/s");
  expect(session.getState().report).toBeNull();
});

test("retries the fixes if their analysis fails", async () => {
  const { session, setMode } = await openAnalyzed(["fixes"]);
  setMode("crashes in the background");
  act(() => session.setLoad(100));
  await screen.findByText("Couldn't check fixes");
  setMode("works");
  await click("button", "Retry");
  await find("list", "Fixes");
});

test("retries the likely ranges and the questions if their analyses fail", async () => {
  const { session, setMode } = await openAnalyzed(["likely", "questions"]);
  setMode("crashes in the background");
  act(() => session.setLoad(1.2));
  act(() => session.showPage("assumptions"));
  await screen.findByText("Couldn't compute likely ranges");
  await screen.findByText("Couldn't find questions.");
  setMode("works");
  await click("button", "Retry", await openSection("Questions"));
  await waitFor(() => expect(session.getState().questions.result).not.toBeNull());
  await click("button", "Retry");
  await waitFor(() => expect(currentLikelyRanges(session.getState())).not.toBeNull());
});
