import { closeSync, fstatSync, openSync, readdirSync, readSync } from "node:fs";
import { homedir } from "node:os";
import { basename, join } from "node:path";
import { ascending } from "#src/core/util/collections.ts";
import { findSupportedChars } from "./font-coverage.ts";

/** Font directories on Linux, macOS, and Windows. */
const folders = [
  "/usr/share/fonts",
  "/usr/local/share/fonts",
  "/System/Library/Fonts",
  "/Library/Fonts",
  join(process.env["WINDIR"] ?? "/Windows", "Fonts"),
  ...[".local/share/fonts", ".fonts", "Library/Fonts"].map((relativePath) => join(homedir(), relativePath)),
];

/** Lists system font files in a stable order. Regular faces are first because they match Inter best. */
export function listSystemFonts(): readonly string[] {
  const rank = (file: string) => Number(/bold|black|light|thin|medium|italic|oblique|serif|mono/i.test(basename(file)));
  return folders.flatMap(findFontFiles).sort().sort(ascending(rank));
}

function findFontFiles(folder: string): readonly string[] {
  try {
    const names = readdirSync(folder, { recursive: true, encoding: "utf8" });
    return names.filter((name) => /\.[ot]t[fc]$/i.test(name)).map((name) => join(folder, name));
  } catch {
    return [];
  }
}

/** Returns the characters that a font file supports, or an empty array if the file is unreadable. */
export function findSupportedCharsInFile(file: string, chars: readonly string[]): readonly string[] {
  let fd: number;
  try {
    fd = openSync(file, "r");
  } catch {
    return [];
  }
  const supported = findSupportedChars((at, length) => {
    const bytes = Buffer.alloc(Math.min(length, fstatSync(fd).size));
    return bytes.subarray(0, readSync(fd, bytes, 0, bytes.length, at));
  }, chars);
  closeSync(fd);
  return supported ?? [];
}
