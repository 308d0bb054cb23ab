import { keyBy } from "#src/core/util/collections.ts";
import type { ChosenFile } from "#src/editor/import/import-engine.ts";
import type { Repository } from "#src/io/files/read-files.ts";
import { baseName, folderOf, joinPath } from "#src/io/import/paths.ts";
import { folderLimits, maxReferencedBytes } from "#src/io/import/size-limits.ts";

/** Only workers have it, so the DOM types don't. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };

/** Reads the files of a parent folder as they're needed. Returns null if the user chose none. */
export function nearbyRepository(files: readonly ChosenFile[]): Repository | null {
  const nearby = files.filter(({ origin }) => origin !== undefined);
  const origin = nearby[0]?.origin;
  if (origin === undefined) return null;
  const byPath = keyBy(nearby, ({ path }) => joinPath(origin, path));
  const byFolder = Map.groupBy(byPath.keys(), folderOf);
  const budget = { ...folderLimits };
  return {
    list: (folder) => (byFolder.get(joinPath(origin, folder)) ?? []).map(baseName),
    read(path) {
      const file = byPath.get(joinPath(origin, path))?.file;
      if (file === undefined || budget.files === 0 || file.size > Math.min(maxReferencedBytes, budget.bytes))
        return undefined;
      budget.files -= 1;
      budget.bytes -= file.size;
      return new Uint8Array(new FileReaderSync().readAsArrayBuffer(file));
    },
  };
}
