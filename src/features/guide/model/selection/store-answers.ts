import { storeNeeds } from "#src/analysis/comparison/guarantees/store-needs.ts";
import type { Design } from "#src/core/design/document.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { hasKeys, unique } from "#src/core/util/collections.ts";
import type { Answers, Selection } from "./selection.ts";

/** Returns the answers that each store's entities and queries give, by node ID. Only the database questionnaire has any. */
export function answersByStore(
  selection: Selection,
  design: Design,
  report: Pick<AnalysisReport, "data">,
): ReadonlyMap<string, Answers> {
  if (selection.id !== "store") return new Map();
  const holders = (report.data.entities ?? []).flatMap((entity) => entity.holders);
  const stores = unique(holders.map(({ node, inheritedFrom = node }) => inheritedFrom));
  const entries = stores.map((id) => {
    const given = new Set(storeNeeds(design, report, id).map(({ answer }) => answer));
    const answers = selection.criteria.flatMap((criterion) => {
      const ids = criterion.answers.map((answer) => answer.id).filter((each) => given.has(`${criterion.id}.${each}`));
      return ids.length === 0 ? [] : [[criterion.id, ids] as const];
    });
    return [id, Object.fromEntries(answers)] as const;
  });
  return new Map(entries.filter(([, answers]) => hasKeys(answers)));
}
