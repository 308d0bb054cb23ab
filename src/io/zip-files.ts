import { zipSync } from "fflate";

/** Packs files into a ZIP archive. Their names must be unique. */
export function zipFiles(files: readonly (readonly [name: string, bytes: Uint8Array])[]): Uint8Array {
  return zipSync(Object.fromEntries(files));
}
