import { type ReadableFormat, readableFormats } from "../formats/formats.ts";

const detectors = import.meta.glob<(text: string) => boolean>("../formats/*/detect.ts", {
  eager: true,
  import: "detect",
});

/**
 * Returns the format of another tool's text, or null if it's a design or has no known format. It loads no reader.
 * @param fileName identifies a D2 file that has only plain arrows, which the text syntax has too
 */
export function detectFormat(text: string, fileName = ""): ReadableFormat | null {
  if (isDesignText(text)) return null;
  const matches = ({ folder }: ReadableFormat) =>
    detectors[`../formats/${folder}/detect.ts`]?.(text) || (folder === "d2" && /\.d2$/i.test(fileName));
  return readableFormats.find(matches) ?? null;
}

/** A design's notes can quote any other format. An Excalidraw export isn't a design file, although it embeds one. */
function isDesignText(text: string): boolean {
  return /^\s*\{/.test(text) && /"format"\s*:\s*"plimsoll"/.test(text) && !/"type"\s*:\s*"excalidraw/.test(text);
}
