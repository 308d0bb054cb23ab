import { computeImageSize, readSvgSize } from "#src/io/image-size.ts";
import { withoutLinks } from "#src/io/svg/draw-links.ts";
import { printToStderr } from "../standard-streams.ts";
import { loadFontsFor } from "./fonts.ts";
import { fixRtlTextAnchors } from "./rtl-text-anchors.ts";
import { svgRenderer } from "./svg-renderer.ts";

/** Renders a diagram's SVG as a reproducible PNG. */
export async function writePng(svg: string, scale: number, fonts?: readonly string[]): Promise<Uint8Array> {
  const Resvg = await svgRenderer();
  const { width, height } = readSvgSize(svg);
  const size = computeImageSize(width, height, scale);
  if (size.scale !== scale)
    printToStderr(
      `The image was scaled down to ${size.width} × ${size.height} pixels, the largest size that browsers display. SVG has no size limit.`,
    );
  const rasterizer = new Resvg(fixRtlTextAnchors(withoutLinks(svg)), {
    font: { fontBuffers: await loadFontsFor(svg, fonts), defaultFontFamily: "Inter" },
    fitTo: { mode: "zoom", value: size.scale },
  });
  const image = rasterizer.render();
  try {
    return image.asPng();
  } finally {
    image.free();
    rasterizer.free();
  }
}
