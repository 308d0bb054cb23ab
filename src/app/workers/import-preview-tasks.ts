import { catalog, kindDirectory } from "#library/catalog.ts";
import type { Design, Problem } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { unique } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { Result } from "#src/core/util/result.ts";
import type { ImportRequests, PreviewImage, SourceSummary } from "#src/editor/import/import-engine.ts";
import { type BuiltImport, buildImport } from "#src/io/import/build-import.ts";
import type { ImportSource } from "#src/io/import/graph-reader.ts";
import { findImagesToRedraw, withRedrawnImages } from "#src/io/import/original/embedded-images.ts";
import { isAbove } from "#src/io/import/paths.ts";
import { matchesDesign } from "#src/io/import/update-design.ts";
import { type RenderOptions, renderSvg } from "#src/io/svg/render-svg.ts";

export function summarizeSource(source: ImportSource, openDesign: Design | null): SourceSummary {
  return {
    formats: source.formats,
    folderName: source.folderName,
    paths: unique(source.files.map(({ path }) => path)),
    unreadSource: source.graph.unreadSources?.find(isAbove) ?? source.graph.unreadSources?.[0],
    pages: source.graph.pages,
    matchesOpenDesign: openDesign !== null && matchesDesign(source, openDesign),
    imagesToRedraw: findImagesToRedraw(source.graph),
  };
}

export function buildPreview(
  source: ImportSource,
  { choices, base, redrawn }: Parameters<ImportRequests["build"]>[0],
): Result<BuiltImport, Problem> {
  return buildImport({ ...source, graph: withRedrawnImages(source.graph, redrawn) }, choices, base ?? undefined);
}

/** The pixels that the dialog has for a diagram in a laptop's window. */
const space = { width: 820, height: 560 };
/** The largest card font, 26 px, is about 8 px high at this zoom. */
const minZoom = 0.3;

export function drawPreview(design: Design, options: Pick<RenderOptions, "theme" | "logos">): PreviewImage {
  const { width, height } = sceneOf(design, kindDirectory.isContainer).bounds;
  const zoom = clamp(Math.min(space.width / width, space.height / height), minZoom, 1);
  const svg = renderSvg(design, catalog, null, {
    ...options,
    zoom,
    background: "transparent",
    isSketch: true,
  });
  return { svg, minSize: { minWidth: width * minZoom, minHeight: height * minZoom } };
}
