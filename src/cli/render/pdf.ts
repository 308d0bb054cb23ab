import { once } from "#src/core/util/once.ts";
import { readFromSvg } from "#src/io/embedded-design.ts";
import type { ReportDocument } from "#src/io/report/document.ts";
import { defaultPaperSize, type PaperSize } from "#src/io/report/page-layout.ts";
import { attachDesign, writeTypst } from "#src/io/report/write-typst.ts";
import { loadFontsFor } from "./fonts.ts";
import { readOptionalWasm } from "./optional-package.ts";
import { fixRtlTextAnchors } from "./rtl-text-anchors.ts";

const typst = once(async () => {
  const module = readOptionalWasm("@myriaddreamin/typst-ts-web-compiler", "wasm", "PDF");
  const { initSync, TypstCompilerBuilder } = await import("@myriaddreamin/typst-ts-web-compiler");
  initSync({ module });
  return TypstCompilerBuilder;
});

/** The Typst option value that requests diagnostics as lines of text. */
const TEXT_DIAGNOSTICS = 2;

interface PdfOptions {
  readonly paper?: PaperSize | undefined;
  /** Files with fallback fonts. */
  readonly fonts?: readonly string[] | undefined;
}

/** Renders a document as a reproducible, tagged PDF. */
export async function writePdf(
  document: ReportDocument,
  { paper = defaultPaperSize, fonts }: PdfOptions = {},
): Promise<Uint8Array> {
  const { source, files } = writeTypst(document, paper);
  return compile(source, files, fonts);
}

/** Renders an SVG as a vector PDF with one page of the same size. A design that the SVG embeds becomes an attachment. */
export function writeImagePdf(svg: string, fonts: PdfOptions["fonts"]): Promise<Uint8Array> {
  const files = new Map([["diagram.svg", svg]]);
  const source = [
    "#set document(date: none)",
    "#set page(width: auto, height: auto, margin: 0pt, fill: none)",
    attachDesign(readFromSvg(svg), files),
    '#image("diagram.svg")',
  ];
  return compile(source.join("\n"), files, fonts);
}

/** The compiler can access only the files passed to it. */
async function compile(
  source: string,
  files: ReadonlyMap<string, string>,
  fonts: PdfOptions["fonts"],
): Promise<Uint8Array> {
  const builder = new (await typst())();
  builder.set_dummy_access_model();
  for (const font of await loadFontsFor([source, ...files.values()].join(""), fonts)) await builder.add_raw_font(font);
  const compiler = await builder.build();
  try {
    compiler.add_source("/report.typ", source);
    for (const [name, content] of files) {
      compiler.map_shadow(`/${name}`, Buffer.from(name.endsWith(".svg") ? fixRtlTextAnchors(content) : content));
    }
    const { result, diagnostics } = compiler.compile("/report.typ", null, "pdf", TEXT_DIAGNOSTICS);
    if (!(result instanceof Uint8Array)) throw new Error(`PDF generation failed: ${JSON.stringify(diagnostics)}`);
    return result;
  } finally {
    compiler.free();
  }
}
