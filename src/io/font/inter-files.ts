import { fromBase64 } from "#src/core/util/base64.ts";

/** Lazy loaders for the Unicode subsets of the Inter font, most commonly needed first. The build makes them WOFF. */
const files = {
  400: [
    () => import("@fontsource/inter/files/inter-latin-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-latin-ext-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-greek-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-cyrillic-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-cyrillic-ext-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-greek-ext-400-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-vietnamese-400-normal.woff2?inline"),
  ],
  600: [
    () => import("@fontsource/inter/files/inter-latin-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-latin-ext-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-greek-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-cyrillic-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-cyrillic-ext-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-greek-ext-600-normal.woff2?inline"),
    () => import("@fontsource/inter/files/inter-vietnamese-600-normal.woff2?inline"),
  ],
} as const;

/** Loads the WOFF files for one weight of Inter. */
export function loadInterFiles(weight: 400 | 600): Promise<readonly Uint8Array[]> {
  return Promise.all(files[weight].map(async (load) => decodeFontUrl((await load()).default)));
}

export function decodeFontUrl(dataUrl: string): Uint8Array {
  const bytes = fromBase64(dataUrl.split("base64,")[1] ?? "");
  if (bytes === null || bytes.length === 0) throw new Error("A font file is missing.");
  return bytes;
}
