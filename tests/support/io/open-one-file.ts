import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import { openFiles } from "#src/io/open-file.ts";

/** Opens one file and accepts every guess. */
export function openFile(name: string, bytes: Uint8Array, kinds: KindDirectory): DesignReadResult {
  const opened = openFiles([{ path: name, bytes }], { kinds });
  if (!opened.ok) return fail(opened.problem.problems);
  const { design, notes } = opened.value;
  return { ...succeed(design), ...(notes.length > 0 && { notes: notes.map(({ file: _, ...note }) => note) }) };
}
