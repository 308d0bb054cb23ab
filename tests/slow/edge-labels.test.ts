import { describe, expect, onTestFinished, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { reportAt } from "#src/analysis/compile/analyze.ts";
import { journeySteps, journeyToFeature } from "#src/analysis/metrics/steps/journey-steps.ts";
import { analysisWithEffects } from "#src/analysis/what-if/scenario-analysis.ts";
import type { Design } from "#src/core/design/document.ts";
import { type Box, overlaps } from "#src/core/design/geometry/box.ts";
import { decorationBoxes } from "#src/core/design/geometry/card-decorations.ts";
import type { LabelShape } from "#src/core/design/geometry/label-shapes.ts";
import { type LabelPlacement, labelBoxes } from "#src/core/design/geometry/place-labels.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { findById } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { createCanvasStore, isCard } from "#src/editor/canvas/canvas-store.ts";
import { sizeAt } from "#src/editor/canvas/detail-levels.ts";
import { cardDecorationsSlice, syncCardDecorations } from "#src/editor/canvas/edges/sync-card-decorations.ts";
import { canvasLabelScale, syncEdgeLabels } from "#src/editor/canvas/edges/sync-edge-labels.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { syncJourneyHighlight } from "#src/editor/shared/journeys/journey-highlight.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { drawDiagram } from "#src/io/svg/render-svg.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { realisticDesigns, reviewedDesigns, twoShards } from "#tests/support/realistic/realistic-designs.ts";

/** Full cards, and the zooms at which a small and a large design fit a laptop's screen. */
const zooms = [1, 0.7, 0.45] as const;

interface Drawing {
  readonly name: string;
  readonly labels: ReadonlyMap<string, LabelPlacement<LabelShape>>;
  /** The cards and their tags. */
  readonly cards: readonly Box[];
  readonly textScale: number;
}

function problemsOf({ name, labels, cards, textScale }: Drawing): readonly string[] {
  const problems: string[] = [];
  const earlier: Box[] = [];
  for (const [id, placement] of labels) {
    const label = `${name}: "${placement.shape.lines.join(" ")}" on ${id}`;
    const boxes = labelBoxes(placement);
    const touches = (other: Box): boolean => boxes.some((box) => overlaps(box, other));
    if (cards.some(touches)) problems.push(`${label} is under a card`);
    if (earlier.some(touches)) problems.push(`${label} is under a label`);
    if (placement.shape.scale < textScale) problems.push(`${label} is shrunk`);
    earlier.push(...boxes);
  }
  return problems;
}

function canvasDrawings(design: Design, report: AnalysisReport, load: number, journeyId: string | null): Drawing[] {
  const { session, engine } = openSession(design);
  session.setLoad(load);
  engine.listener({ type: "details", revision: session.getState().modelRevision, load, report, pending: 0 });
  expect(session.getState().report).not.toBeNull();
  selectJourney(session, journeyId);
  const canvas = createCanvasStore(session);
  canvas.sync();
  const stops = [syncJourneyHighlight(session), syncCardDecorations(canvas, session), syncEdgeLabels(canvas, session)];
  onTestFinished(() => callAll(stops));
  return zooms.map((zoom) => {
    canvas.setState({ size: sizeAt(zoom, true), unitsPerPixel: 1 / zoom });
    const { labels, boxes, groups, journeyRates } = canvas.getState();
    expect(journeyRates.size > 0).toBe(journeyId !== null);
    const decorations = uiStore(session).get(cardDecorationsSlice);
    const cards = [...groups.design.nodes.values()].filter(isCard).flatMap(({ id }) => {
      const box = required(boxes.get(id), "a card");
      const decoration = decorations.get(id);
      return [box, ...(decoration === undefined ? [] : decorationBoxes(box, decoration))];
    });
    return { name: `canvas at ${zoom}`, labels, cards, textScale: canvasLabelScale(1 / zoom) };
  });
}

function imageDrawings(design: Design, report: AnalysisReport, journeyId: string | null): Drawing[] {
  const flow = findById(report.journeys, journeyId ?? "")?.flow;
  const journey = flow === undefined ? null : { name: "Journey", isWrite: false, path: journeySteps(flow) };
  return [false, true].map((fitsColumn) => {
    const drawn = drawDiagram(design, catalog, report, { theme: "light", journey, fitsColumn });
    expect(drawn.omittedLabels).toEqual([]);
    const cards = [...drawn.cards.values(), ...drawn.decorations];
    return { name: fitsColumn ? "column image" : "image", labels: drawn.labels, cards, textScale: drawn.textScale };
  });
}

describe.each([...realisticDesigns, ...reviewedDesigns, twoShards])("$id", ({ open }) => {
  test.each([1, 10])("has no hidden or shrunk label at %i× load, with and without a journey", (load) => {
    const design = open();
    const analysis = required(valueOrNull(analysisWithEffects(design, catalog, [])), "an analysis");
    const report = reportAt(analysis, load, { pathsOf: [], withFlows: true });
    const featured = required(journeyToFeature(report.journeys), "a journey");
    for (const journeyId of [null, featured]) {
      const drawings = [
        ...canvasDrawings(design, report, load, journeyId),
        ...imageDrawings(design, report, journeyId),
      ];
      expect(drawings.flatMap(problemsOf), `journey ${journeyId}`).toEqual([]);
    }
  });
});
