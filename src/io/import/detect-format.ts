import { type ReadableFormat, readableFormats } from "../formats/formats.ts";

const detectors = import.meta.glob<(text: string) => boolean>("../formats/*/detect.ts", {
  eager: true,
  import: "detect",
});

const pending: Readonly<Record<string, RegExp>> = {
  drawio: /^\s*(?:<[?!][^>]*>\s*){0,3}<(?:mxfile|mxGraphModel)\b/,
  excalidraw: /"type"\s*:\s*"excalidraw/,
  mermaid: /^[ \t]*(?:flowchart|graph|architecture|C4[CD]|!include.*C4_)/m,
};

/** Returns the format of another tool's text, or null if it's a design or has no known format. It loads no reader. */
export function detectFormat(text: string): ReadableFormat | null {
  if (isDesignText(text)) return null;
  return (
    readableFormats.find(
      ({ folder }) => detectors[`../formats/${folder}/detect.ts`]?.(text) ?? pending[folder]?.test(text),
    ) ?? null
  );
}

/** A design's notes can quote any other format. An Excalidraw export isn't a design file, although it embeds one. */
function isDesignText(text: string): boolean {
  return /^\s*\{/.test(text) && /"format"\s*:\s*"plimsoll"/.test(text) && !/"type"\s*:\s*"excalidraw/.test(text);
}
