import { catalog, kindDirectory } from "#library/catalog.ts";
import { blankCard } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { layoutIcon } from "#src/analysis/appearance/icon-layout.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { routeScene } from "#src/analysis/appearance/styled-edges.ts";
import { type Box, bottomOf, boxAround, centerOf, moveBox } from "#src/core/design/geometry/box.ts";
import { collapsedViewOf } from "#src/core/design/geometry/collapsed-view.ts";
import { iconBoxOf, iconNameSize } from "#src/core/design/geometry/icon-box.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { designName, recordName } from "#src/core/design/names.ts";
import { outlineOf } from "#src/core/design/style/shapes.ts";
import { formatBytes, formatPercent } from "#src/core/util/format.ts";
import { rasterize } from "#src/editor/export/rasterize.ts";
import type { Session } from "#src/editor/session/session.ts";
import { loadLogos } from "#src/editor/shared/components/use-logo.ts";
import { displayedDesign } from "#src/editor/shared/displayed-groups.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { availableUntilMs } from "#src/editor/ui-store/playback.ts";
import { preferences } from "#src/editor/ui-store/preferences.ts";
import { renderAnimation } from "#src/editor/workers/animation/render-animation.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";

const maxPixels = 1_000_000;

/** An outline has no space for metrics, so they go below it. */
function boxBelowOutline(box: Box): Box {
  const size = { width: Math.max(box.width, 140), height: 28 };
  return boxAround({ x: centerOf(box).x, y: bottomOf(box) + size.height / 2 }, size);
}

/** Downloads the latest simulation run as a GIF of up to 10 seconds. */
export async function downloadAnimation(session: Session): Promise<void> {
  const { report, simulation: run } = session.getState();
  if (run === null) return;
  const design = displayedDesign(session);
  const { theme } = preferences.getState().image;
  const svg = renderSvg(design, catalog, report, {
    theme,
    hasBlankMetrics: true,
    journey: null,
    isSketch: false,
    logos: await loadLogos(design),
  });
  const [x = 0, y = 0, width = 1, height = 1] = /viewBox="([^"]*)"/.exec(svg)?.[1]?.split(" ").map(Number) ?? [];
  const { png } = await rasterize(svg, Math.min(1, Math.sqrt(maxPixels / (width * height))));
  const scene = sceneOf(design, kindDirectory.isContainer);
  // A frame draws the metrics at the bottom of a box, and an icon has them at the bottom of its label.
  const nodeBoxes = new Map(
    [...scene.nodeBoxes].map(([id, box]) => {
      const node = design.nodes.get(id);
      if (outlineOf(node)) return [id, boxBelowOutline(box)];
      if (node === undefined || iconBoxOf(node) === undefined) return [id, box];
      const options = { level: "whole", isSketch: false, nameSize: iconNameSize } as const;
      return [id, moveBox(layoutIcon(node, { ...blankCard, name: recordName(node) }, options).box, box)];
    }),
  );
  const { edges } = design;
  const { points, eventLog, traces } = run;
  let reportedStep = -1;
  const animation = await renderAnimation(
    {
      background: await createImageBitmap(png),
      view: { x, y, width, height },
      nodeBoxes,
      rateNouns: new Map([...nodeBoxes.keys()].map((id) => [id, designFactsOf(design, catalog, id).rateNoun])),
      shownAs: collapsedViewOf(design).shownAs,
      edges,
      routes: routeScene(scene, catalog),
      palette: palettes[theme],
      run: { points, eventLog, traces },
      durationMs: availableUntilMs(run),
    },
    (done) => {
      // Progress is reported in 20% steps because screen readers announce each update.
      const step = Math.floor(done * 5) / 5;
      if (step !== reportedStep) session.notify("info", `Rendering animation: ${formatPercent(step)}`);
      reportedStep = step;
    },
  );
  download(fileName(designName(session.getStored()), "gif"), animation);
  session.notify("info", `Animation exported (${formatBytes(animation.size)}).`);
}
