import type { DesignReadResult } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail } from "#src/core/util/result.ts";
import type { FormatReader } from "./formats/format-reader.ts";
import { buildImport } from "./import/build-import.ts";
import type { GraphReader } from "./import/graph-reader.ts";
import { identifyFile } from "./import/identify-file.ts";
import { type ReadContext, readFiles } from "./import/read-files.ts";

const graphReaders = import.meta.glob<GraphReader>("./formats/*/read-graph.ts", { eager: true, import: "readGraph" });
const embeddedReaders = import.meta.glob<FormatReader>("./formats/*/reader.ts", { eager: true, import: "reader" });

const readersOf: ReadContext["readersOf"] = ({ folder }) => ({
  readGraph: graphReaders[`./formats/${folder}/read-graph.ts`],
  embedded: embeddedReaders[`./formats/${folder}/reader.ts`],
});

/**
 * Opens a file of any readable format synchronously, and accepts every guess. It imports all readers, so the editor
 * uses `readFilesOnDemand` instead.
 */
export function openFile(name: string, bytes: Uint8Array, _kinds: KindDirectory): DesignReadResult {
  const [outcome] = readFiles([identifyFile({ path: name, bytes })], { readersOf });
  if (outcome === undefined || outcome.type === "error") return fail(outcome?.problems ?? []);
  if (outcome.type === "design")
    return { ok: true, value: outcome.design, ...(outcome.notes.length > 0 && { notes: outcome.notes }) };
  const built = buildImport(outcome.source, {});
  if (!built.ok) return fail([built.problem]);
  const notes = built.value.preview.warnings.map(({ message, at }) => ({
    path: "$",
    message,
    ...(at && { line: at.line }),
  }));
  return { ok: true, value: built.value.design, notes };
}
