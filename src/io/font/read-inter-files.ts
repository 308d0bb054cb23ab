import cyrillic400 from "@fontsource/inter/files/inter-cyrillic-400-normal.woff2?inline";
import cyrillic600 from "@fontsource/inter/files/inter-cyrillic-600-normal.woff2?inline";
import cyrillicExt400 from "@fontsource/inter/files/inter-cyrillic-ext-400-normal.woff2?inline";
import cyrillicExt600 from "@fontsource/inter/files/inter-cyrillic-ext-600-normal.woff2?inline";
import greek400 from "@fontsource/inter/files/inter-greek-400-normal.woff2?inline";
import greek600 from "@fontsource/inter/files/inter-greek-600-normal.woff2?inline";
import greekExt400 from "@fontsource/inter/files/inter-greek-ext-400-normal.woff2?inline";
import greekExt600 from "@fontsource/inter/files/inter-greek-ext-600-normal.woff2?inline";
import latin400 from "@fontsource/inter/files/inter-latin-400-normal.woff2?inline";
import latin600 from "@fontsource/inter/files/inter-latin-600-normal.woff2?inline";
import latinExt400 from "@fontsource/inter/files/inter-latin-ext-400-normal.woff2?inline";
import latinExt600 from "@fontsource/inter/files/inter-latin-ext-600-normal.woff2?inline";
import vietnamese400 from "@fontsource/inter/files/inter-vietnamese-400-normal.woff2?inline";
import vietnamese600 from "@fontsource/inter/files/inter-vietnamese-600-normal.woff2?inline";
import { decodeFontUrl } from "./inter-files.ts";

const urls = {
  400: [latin400, latinExt400, greek400, cyrillic400, cyrillicExt400, greekExt400, vietnamese400],
  600: [latin600, latinExt600, greek600, cyrillic600, cyrillicExt600, greekExt600, vietnamese600],
} as const;

/** The synchronous form of `loadInterFiles`, for the library. Importing it puts every font file in the bundle. */
export function readInterFiles(weight: 400 | 600): readonly Uint8Array[] {
  return urls[weight].map(decodeFontUrl);
}
