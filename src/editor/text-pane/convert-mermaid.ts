import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { limits } from "#src/core/design/limits.ts";
import type { TextEngine } from "#src/editor/session/text-engine.ts";
import { parseMermaid } from "#src/io/formats/mermaid/parse-mermaid.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";
import { encodeLineBreaks } from "#src/io/text-syntax/quoted-text.ts";

interface Conversion {
  readonly text: string;
  readonly warning: string | undefined;
}

/** Writes a Mermaid chart in the text syntax. Throws if the chart can't be read. */
export async function convertMermaid(chart: string, engine: Pick<TextEngine, "showText">): Promise<Conversion> {
  const parsed = parseMermaid(chart);
  const design = emptyDesign();
  const plan = planText({ ...parsed, notes: [] }, { design, maxNodes: limits.nodes, isWholeDesign: true });
  const warning = plan.warnings[0]?.text;
  if (plan.isEmpty || plan.error !== null) throw new Error(warning ?? "It has no components.");
  const added = upsertRecords(design, { records: plan.drawn, kinds: kindDirectory });
  if (!added.ok) throw new Error(added.problem.message);
  const { text } = await engine.showText(inferTraffic(added.value));
  const comments = parsed.notes.map((note) => `# ${encodeLineBreaks(note.text)}`);
  return { text: [text.trim(), ...comments].join("\n"), warning };
}
