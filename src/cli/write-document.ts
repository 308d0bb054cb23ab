import { basename } from "node:path";
import type { ReportDocument } from "#src/io/report/document.ts";
import type { PaperSize } from "#src/io/report/page-layout.ts";
import { toStandaloneSvg } from "#src/io/report/report-diagram.ts";
import { writeHtml } from "#src/io/report/write-html.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { writePdf } from "./render/pdf.ts";
import { STDIO_PATH } from "./standard-streams.ts";
import { assertNoneExist, requireExtension, writeOutput } from "./write-output.ts";

export interface DocumentOptions {
  readonly font?: readonly string[];
  readonly paper?: PaperSize;
  readonly force?: boolean;
}

export const documentExtensions = [".md", ".html", ".pdf"] as const;

/** Writes a document in the format that the file extension selects. Standard output gets Markdown. */
export async function writeDocument(
  out: string,
  document: ReportDocument,
  { font, paper, force = false }: DocumentOptions,
): Promise<void> {
  const extension = requireExtension(out, documentExtensions);
  if (extension === ".html") return writeOutput(out, await writeHtml(document, paper), force);
  if (extension === ".pdf") return writeOutput(out, await writePdf(document, { paper, fonts: font }), force);
  if (out === STDIO_PATH) return writeOutput(out, writeMarkdown(document), force);
  // Markdown viewers don't display inline images, so write the images as separate files.
  const images = document.blocks.flatMap((block) => (block.type === "pictures" ? block.items : []));
  const imagePath = (index: number) => `${out.slice(0, -extension.length)}${index === 0 ? "" : `-${index + 1}`}.svg`;
  assertNoneExist([out, ...images.map((_, index) => imagePath(index))], force);
  for (const [index, image] of images.entries()) writeOutput(imagePath(index), await toStandaloneSvg(image), force);
  writeOutput(
    out,
    writeMarkdown(document, (image) => encodeURI(basename(imagePath(images.indexOf(image))))),
    force,
  );
}
