import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText } from "#src/io/text-syntax/plan-text.ts";

export function designFromText(text: string): Design {
  const empty = emptyDesign();
  const { drawn } = planText(parseTextSyntax(text), { design: empty, selected: new Set() });
  const outcome = upsertRecords(empty, { records: drawn, kinds: kindDirectory });
  return outcome.ok ? inferTraffic(outcome.value) : empty;
}
