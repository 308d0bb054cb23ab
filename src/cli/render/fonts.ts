import { excluding, unique } from "#src/core/util/collections.ts";
import { InvalidInputError } from "../cli-errors.ts";
import { readBytes } from "../read-design.ts";
import { printToStderr } from "../standard-streams.ts";
import { findSupportedChars } from "./font-coverage.ts";
import { findSupportedCharsInFile, listSystemFonts } from "./system-fonts.ts";

/**
 * Bundled static fonts, not subsetted. The build inlines them as TrueType data URLs. DejaVu Sans covers Arabic,
 * Hebrew, and "…", which matters because each line of diagram text uses a single font. DejaVu Sans Mono is for code.
 */
const loadBundledFonts = () =>
  Promise.all([
    import("inter-ui/web/Inter-Regular.woff2?inline"),
    import("inter-ui/web/Inter-SemiBold.woff2?inline"),
    import("dejavu-fonts-ttf/ttf/DejaVuSans.ttf?inline"),
    import("dejavu-fonts-ttf/ttf/DejaVuSansMono.ttf?inline"),
  ]);

const maxListedChars = 10;
/** Emoji and CJK font collections are much larger than other input. */
const maxFontBytes = 500_000_000;

/**
 * Returns the bundled fonts, the `--font` files, and any system fonts needed for the remaining characters. Warns about
 * characters that no font supports.
 */
export async function loadFontsFor(text: string, fontFiles: readonly string[] = []): Promise<Uint8Array[]> {
  const fonts: Uint8Array[] = [];
  let missing = unique(text).filter((char) => !/[\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/u.test(char));
  const add = (name: string, font: Buffer) => {
    const supported = findSupportedChars((at, length) => font.subarray(at, at + length), missing);
    if (supported === null)
      throw new InvalidInputError([`${name}: $: unsupported font file; expected .ttf, .otf, or .ttc`]);
    missing = excluding(missing, supported);
    fonts.push(font);
  };
  for (const { default: url } of await loadBundledFonts())
    add("bundled font", Buffer.from(url.slice(url.indexOf(",") + 1), "base64"));
  for (const file of fontFiles) add(file, Buffer.from(readBytes(file, maxFontBytes)));
  for (const file of missing.length === 0 ? [] : listSystemFonts()) {
    if (missing.length > 0 && findSupportedCharsInFile(file, missing).length > 0)
      add(file, Buffer.from(readBytes(file, maxFontBytes)));
  }
  if (missing.length > 0) {
    printToStderr(
      `No font supports ${missing.slice(0, maxListedChars).join(" ")}${missing.length > maxListedChars ? " and other characters" : ""}. Add a font with --font.`,
    );
  }
  return fonts;
}
