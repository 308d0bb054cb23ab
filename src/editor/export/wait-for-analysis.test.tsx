// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { expect, onTestFinished, test, vi } from "vitest";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { analysisStatusOf } from "#src/editor/session/analysis-status.ts";
import type { ShareTabId } from "#src/editor/ui-store/pane-slices.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { createUnreliableWorkers } from "#tests/support/dom/unreliable-workers.ts";
import { click, expectText, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { exportActions } from "./export-actions.ts";
import { ShareDialog } from "./share/share-dialog.tsx";

const design = withLayout(sketchFrom("users 321/s -> api -> postgres"));

/** Analyzes the design, and then doubles the load while the worker is stalled or crashes. */
async function openOutdated(mode: "stalls" | "crashes", tab?: ShareTabId) {
  const { startWorker, setMode } = createUnreliableWorkers();
  const children = tab && <ShareDialog initialTab={tab} extraTabs={[]} />;
  const { session } = await renderEditor(design, { startWorker, children, analyses: ["backing"] });
  await waitFor(() => expect(analysisStatusOf(session.getState())).toBe("done"));
  const copied: string[] = [];
  const write = vi.spyOn(navigator.clipboard, "write").mockImplementation(async ([item]) => {
    copied.push(await (await (item ?? expect.unreachable()).getType("text/plain")).text());
  });
  onTestFinished(() => write.mockRestore());
  setMode(mode);
  act(() => session.setLoad(2));
  const actions = exportActions(session);
  const run = (name: string) => act(() => void actions.find((action) => action.name === name)?.run());
  return { session, setMode, copied, write, run };
}

test.each(["Copy as SVG", "Copy description", "Copy summary as Markdown"])(
  "%s starts its write at once, and gets the metrics of the new load",
  async (name) => {
    const { setMode, copied, write, run } = await openOutdated("stalls");
    run(name);
    expect(write).toHaveBeenCalledOnce();
    const messages = await find("region", "Messages");
    await expectText(messages, "The export starts when the analysis finishes");
    expect(copied).toEqual([]);
    setMode("works");
    await expectText(messages, "Copied");
    expect(copied).toEqual([expect.stringContaining("642")]);
  },
);

test.each(["Export as SVG", "Export report as HTML", "Print or save as PDF", "Copy for GitHub", "Copy visible tables"])(
  "%s says that the analysis failed",
  async (name) => {
    const { copied, run } = await openOutdated("crashes");
    run(name);
    await expectText(await find("region", "Messages"), "Export failed. The analysis failed: out of memory");
    expect(copied).toEqual([]);
  },
);

test("a canceled export doesn't run when the analysis finishes", async () => {
  const { session, setMode, copied, run } = await openOutdated("stalls");
  run("Copy as SVG");
  await click("button", "Cancel");
  await expectText(await find("region", "Messages"), "Export canceled.");
  setMode("works");
  await waitFor(() => expect(analysisStatusOf(session.getState())).toBe("done"));
  expect(copied).toEqual([]);
});

test("an image doesn't wait if the canvas shows no metrics", async () => {
  const { session, copied, run } = await openOutdated("stalls");
  act(() => session.setMetricsVisibility("hidden"));
  run("Copy as SVG");
  await waitFor(() => expect(copied).toEqual([expect.stringContaining("<svg")]));
});

test("Share has no CSV until the analysis of the new load finishes", async () => {
  const { setMode } = await openOutdated("stalls", "tools");
  await click("radio", "Spreadsheet");
  const preview = screen.getByRole<HTMLTextAreaElement>("textbox", { name: "Export preview" });
  expect(await find("button", "Download .csv")).toBeDisabled();
  expect(screen.getByText("Waiting for the analysis…")).toHaveRole("status");
  expect(preview.value).toBe("");
  setMode("works");
  await waitFor(() => expect(preview.value).toContain("642"));
  expect(await find("button", "Download .csv")).toBeEnabled();
});

test("Share's preview has no verdict of the previous load", async () => {
  const { setMode } = await openOutdated("stalls", "report");
  const preview = screen.getByRole("figure");
  expect(preview).not.toHaveTextContent("321");
  setMode("works");
  await expectText(preview, "642");
});
