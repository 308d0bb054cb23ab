import { drawDesign } from "#src/api/draw-design.ts";
import type { DrawOptions } from "#src/api/types.ts";
import type { Design } from "#src/core/design/document.ts";
import { readFromSvg } from "#src/io/embedded-design.ts";
import { tagPng } from "#src/io/png-design.ts";
import { embedFont } from "#src/io/svg/embed-font.ts";
import type { ImportFlags } from "./import-options.ts";
import { withDesign } from "./read-design.ts";
import { writeImagePdf } from "./render/pdf.ts";
import { writePng } from "./render/png.ts";
import { requireExtension, writeOutput } from "./write-output.ts";

interface RenderOptions extends DrawOptions {
  readonly scale?: string;
  readonly font?: readonly string[];
  readonly withoutFont?: boolean;
}

export async function render(
  file: string,
  options: RenderOptions & ImportFlags & { readonly out: string; readonly force?: boolean },
): Promise<void> {
  const extension = requireExtension(options.out, [".svg", ".png", ".pdf"]);
  writeOutput(
    options.out,
    await withDesign(file, options, (design) => renderImage(design, extension, options)),
    options.force === true,
  );
}

/** Renders the diagram as an SVG, a PNG, or a one-page PDF. */
export async function renderImage(
  design: Design,
  extension: ".svg" | ".png" | ".pdf",
  options: RenderOptions = {},
): Promise<string | Uint8Array> {
  const { scale = "2", font, withoutFont = false } = options;
  const svg = drawDesign(design, options);
  if (extension === ".pdf") return writeImagePdf(svg, font);
  if (extension === ".svg") return withoutFont ? svg : embedFont(svg);
  return tagPng(await writePng(svg, Number(scale), font), readFromSvg(svg));
}
