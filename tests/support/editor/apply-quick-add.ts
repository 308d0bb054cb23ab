import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { planText, type TextPlan } from "#src/io/text-syntax/plan-text.ts";

export function applyQuickAdd(
  text: string,
  design: Design = emptyDesign("Typed"),
): { readonly plan: TextPlan; readonly design: Design } {
  const plan = planText(parseTextSyntax(text), { design });
  const updated = upsertRecords(design, { records: plan.drawn, kinds: kindDirectory });
  if (!updated.ok) throw new Error(updated.problem.message);
  return { plan, design: updated.value };
}
