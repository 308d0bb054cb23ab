import { extractText, getDocumentProxy } from "unpdf";

/** A PDF as PDF.js reads it, with the text of each page. */
export async function readPdf(bytes: Uint8Array) {
  const pdf = await getDocumentProxy(new Uint8Array(bytes), { verbosity: 0 });
  return { pdf, pages: (await extractText(pdf)).text };
}

/** What stays of a text however it is broken into lines. */
export const squeezed = (text: string): string => text.normalize("NFKC").replace(/[\s\p{C}]/gu, "");
