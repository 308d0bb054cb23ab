import { expect, test } from "vitest";
import { readPdf } from "#tests/slow/read-pdf.ts";
import { whiteboardDesign } from "#tests/support/design/styled-designs.ts";
import { renderImage } from "./render-command.ts";

test("renders a diagram as a one-page PDF with selectable text", async () => {
  const { pages } = await readPdf(Buffer.from(await renderImage(whiteboardDesign(), ".pdf")));
  expect(pages).toHaveLength(1);
  for (const text of ["Buying a ticket", "Takes payments", "Balcony"]) expect(pages[0]).toContain(text);
}, 60_000);
