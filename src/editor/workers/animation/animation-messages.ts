import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Routes } from "#src/analysis/metrics/simulation/request-dot-position.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box, BoxesById } from "#src/core/design/geometry/box.ts";
import type { CollapsedView } from "#src/core/design/geometry/collapsed-view.ts";
import type { SimulationRun } from "#src/editor/session/simulation-controller.ts";

/**
 * Workers can't render SVG, so the main thread rasterizes the static diagram once and the worker draws the animation on
 * top.
 */
export interface AnimationRequest {
  readonly background: ImageBitmap;
  /** The area of the canvas that the background image covers. */
  readonly view: Box;
  readonly nodeBoxes: BoxesById;
  readonly rateNouns: ReadonlyMap<string, "req" | "msg">;
  readonly routes: Routes;
  readonly shownAs: CollapsedView["shownAs"];
  readonly edges: Design["edges"];
  readonly palette: DiagramPalette;
  readonly run: Pick<SimulationRun, "points" | "eventLog" | "traces">;
  readonly durationMs: number;
}

/** The worker sends progress values from 0 to 1, and then the finished GIF. */
export type AnimationMessage = number | Blob;
