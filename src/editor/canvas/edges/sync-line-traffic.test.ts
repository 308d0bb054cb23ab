import { expect, onTestFinished, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { syncJourneyHighlight } from "#src/editor/shared/journeys/journey-highlight.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { createCanvasStore } from "../canvas-store.ts";
import { syncEdgeLabels } from "./sync-edge-labels.ts";
import { lineWidthsSlice, syncLineTraffic, widthKeySlice } from "./sync-line-traffic.ts";

const design = sketchFrom(`users reads 1600/s -> api
api -> search: 25%
api -> ledger: x0
admins reads 16/s -> portal -> reports
portal -> audit: x4`);

function openCanvas() {
  const { session, engine } = openSession(design);
  const canvas = createCanvasStore(session);
  canvas.sync();
  const stops = [syncJourneyHighlight(session), syncEdgeLabels(canvas, session), syncLineTraffic(canvas, session)];
  onTestFinished(() => callAll(stops));
  const analysis = required(valueOrNull(analysisWithEffects(design, catalog, [])), "an analysis");
  const setLoad = (load: number): void => {
    session.setLoad(load);
    const revision = session.getState().modelRevision;
    engine.listener({
      type: "details",
      revision,
      load,
      report: reportAt(analysis, load, { withFlows: true }),
      pending: 0,
    });
  };
  setLoad(1);
  return { session, canvas, setLoad, ui: uiStore(session) };
}

function byTarget<Value>(values: Iterable<readonly [edgeId: string, Value]>): Record<string, Value> {
  return Object.fromEntries([...values].map(([id, value]) => [design.edges.get(id)?.target, value]));
}

test("a line's width grows with the square root of its rate, and is 0 without traffic", () => {
  const widths = byTarget(openCanvas().ui.get(lineWidthsSlice));
  expect(widths).toEqual({ api: 13.6, search: 7.6, ledger: 0, portal: 2.6, reports: 2.6, audit: 4.1 });
});

test("a change of load updates the key, but redraws no line", () => {
  const { ui, setLoad } = openCanvas();
  const widths = ui.get(lineWidthsSlice);
  setLoad(10);
  expect(ui.get(lineWidthsSlice)).toBe(widths);
  expect(ui.get(widthKeySlice).map(({ rate }) => rate)).toEqual([16_000, 3000, 160]);
});

test("a selected journey sets the widths, and labels a rate only where it changes, at the current load", () => {
  const { session, canvas, ui, setLoad } = openCanvas();
  const admins = [...design.journeys.values()].find(({ source }) => source === "admins");
  selectJourney(session, required(admins, "a journey").id);
  setLoad(10);
  const widths = byTarget(ui.get(lineWidthsSlice));
  expect(widths).toEqual({ api: 0, search: 0, ledger: 0, portal: 7.6, reports: 7.6, audit: 13.6 });
  expect(ui.get(widthKeySlice)).toEqual([]);
  const labeled = [...canvas.getState().journeyRates].filter(([, { isLabeled }]) => isLabeled);
  expect(byTarget(labeled)).toEqual({ audit: expect.objectContaining({ perSecond: 64, shownPerSecond: 640 }) });
  expect(Object.keys(byTarget(canvas.getState().labels))).not.toContain("reports");
});

test("a line has no traffic width if a what-if answer stops either end", () => {
  const { ui } = openCanvas();
  const marks = [
    { node: "api", role: "cause", label: "Down", state: "down", utilization: null },
    { node: "audit", role: null, label: "", utilization: 0 },
  ] as const;
  ui.set(blastRadiusSlice, {
    title: "",
    nodes: new Map(marks.map((mark) => [mark.node, mark])),
    cutEdges: new Set<string>(),
  });
  expect(Object.keys(byTarget(ui.get(lineWidthsSlice))).sort()).toEqual(["api", "portal", "reports"]);
});

test.each([{ metricsVisibility: "hidden" }, { redaction: [] }] as const)("widths reveal nothing with %j", (hidden) => {
  const { session, ui } = openCanvas();
  session.store.setState(hidden);
  expect([ui.get(lineWidthsSlice).size, ui.get(widthKeySlice).length]).toEqual([0, 0]);
});
