import { extractText, getDocumentProxy } from "unpdf";

/** Parses a PDF with PDF.js and returns it with the text of each page. */
export async function readPdf(bytes: Uint8Array) {
  const pdf = await getDocumentProxy(new Uint8Array(bytes), { verbosity: 0 });
  return { pdf, pages: (await extractText(pdf)).text };
}

/** Removes whitespace and control characters, so that comparisons ignore line breaks. */
export const stripWhitespace = (text: string): string => text.normalize("NFKC").replace(/[\s\p{C}]/gu, "");
