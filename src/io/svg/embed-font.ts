import { decodeXML } from "entities/decode";
import { unique } from "#src/core/util/collections.ts";
import { loadInterFiles } from "../font/inter-files.ts";
import { subsetFont } from "../font/subset-font.ts";

/** A unique family name, so that an inlined SVG doesn't override the host page's Inter font. */
const family = "Plimsoll Inter";
const weights = [400, 600] as const;

/**
 * Embeds the glyphs that an SVG uses (about 15 kB), so that it looks the same on machines without Inter. Viewers that
 * ignore embedded fonts use the fallback families.
 */
export function embedFont(svg: string): Promise<string> {
  return embedFaces(svg, loadFontFace);
}

/** The synchronous form of `embedFont`. */
export function embedFontFrom(svg: string, filesOf: (weight: 400 | 600) => readonly Uint8Array[]): string {
  const faces = weights.map((weight) => fontFace(weight, findUsedChars(svg, weight), filesOf(weight)));
  return withFaces(svg, faces);
}

/** Like `embedFont`, for an SVG that changes often. It embeds all of ASCII, so that it can reuse a subset. */
export function createFontEmbedder(): typeof embedFont {
  const ascii = String.fromCharCode(...Array.from({ length: 95 }, (_, index) => 32 + index));
  const faces = new Map<string, Promise<string>>();
  return (svg) =>
    embedFaces(svg, (weight, chars) => {
      const others = [...chars]
        .filter((char) => char > "~")
        .sort()
        .join("");
      return faces.getOrInsertComputed(weight + others, () => loadFontFace(weight, ascii + others));
    });
}

async function loadFontFace(weight: 400 | 600, chars: string): Promise<string> {
  return chars === "" ? "" : fontFace(weight, chars, await loadInterFiles(weight));
}

function fontFace(weight: 400 | 600, chars: string, files: readonly Uint8Array[]): string {
  const font = subsetFont(files, chars);
  if (font === null) return "";
  return `@font-face{font-family:"${family}";font-weight:${weight};src:url(data:font/woff;base64,${font.toBase64()}) format("woff")}`;
}

async function embedFaces(svg: string, faceOf: typeof loadFontFace): Promise<string> {
  return withFaces(svg, await Promise.all(weights.map((weight) => faceOf(weight, findUsedChars(svg, weight)))));
}

function withFaces(svg: string, faces: readonly string[]): string {
  return svg
    .replace("<defs>", `<defs><style>${faces.join("")}</style>`)
    .replace('font-family="', `font-family="'${family}', `);
}

/** Returns the distinct characters that an SVG uses at one font weight. */
function findUsedChars(svg: string, weight: 400 | 600): string {
  const texts = [...svg.matchAll(/<text ([^>]*)>([^<]*)<\/text>/g)].flatMap(([, attributes = "", content = ""]) =>
    attributes.includes('font-weight="600"') === (weight === 600) ? decodeXML(content) : [],
  );
  return unique(texts.join("")).join("");
}
