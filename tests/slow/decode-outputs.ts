import { inflateSync } from "fflate";
import { readDesign } from "#src/api/api.ts";
import { type ExportOptions, exportDesign, exportExtensions, sequenceExtensions } from "#src/api/export-design.ts";
import { writePdf } from "#src/cli/render/pdf.ts";
import { renderImage } from "#src/cli/render-command.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { tableNames } from "#src/io/formats/formats.ts";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { isPng, readFromPng } from "#src/io/png-design.ts";
import { packDesign } from "#src/io/share-link/link.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { readPdf } from "./read-pdf.ts";

/** Returns the searchable, lowercase text of every output, by format. */
export async function decodeOutputs(design: Design): Promise<ReadonlyMap<string, string>> {
  const outputs = new Map<string, string>();
  const add = (name: string, text: string) => outputs.set(name, text.toLowerCase());
  for (const [name, extension, options] of listExports(design)) {
    add(name, await decode(await exportDesign(design, extension, options, { renderImage, writePdf })));
  }
  const link = packDesign(design, "", currentWording(design)).replace("d1.", "");
  add("link", new TextDecoder().decode(inflateSync(Buffer.from(link, "base64url"))));
  add("library", JSON.stringify(readDesign(printDesignFile(design))));
  const { session } = openSession(design);
  session.select([...design.nodes.keys(), ...design.annotations.keys()], []);
  add("clipboard", session.copySelection() ?? "");
  await session.close();
  return outputs;
}

type Export = readonly [name: string, extension: string, options: ExportOptions];

function listExports({ views, journeys }: Design): readonly Export[] {
  const [journey = ""] = journeys.keys();
  return [
    ...exportExtensions.map((extension): Export => [extension, extension, { full: true }]),
    ...tableNames.map((table): Export => [`${table}.csv`, ".csv", { table }]),
    ...sequenceExtensions.map((extension): Export => [`sequence${extension}`, extension, { journey }]),
    ...[...views.keys()].slice(0, 1).flatMap((view): Export[] => [
      ["view.svg", ".svg", { view }],
      ["view.drawio", ".drawio", { view }],
    ]),
  ];
}

async function decode(content: string | Uint8Array): Promise<string> {
  if (typeof content === "string") {
    const encoded = content.match(/[A-Za-z\d+/]{100,}/g) ?? [];
    return [content, ...encoded.map((run) => Buffer.from(run, "base64").toString("latin1"))].join("\n");
  }
  if (isPng(content)) return readFromPng(content) ?? "";
  const { pdf, pages } = await readPdf(content);
  const names = [...((await pdf.getAttachments())?.keys() ?? [])];
  const attachments = await Promise.all(names.map((name) => pdf.getAttachmentContent(name)));
  return [...pages, ...attachments.map((bytes) => new TextDecoder().decode(bytes ?? undefined))].join("\n");
}
