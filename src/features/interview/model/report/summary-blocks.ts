import type { Design } from "#src/core/design/document.ts";
import { endpointName, journeyName, nodeNames } from "#src/core/design/names.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Blocks, lead, list, strong, table, text, titled } from "#src/io/report/document.ts";
import { apiSection, dataModelSection } from "#src/io/report/sections/data-model-and-api.ts";
import type { ModelAnswer } from "../questions/model-answer.ts";
import { formatAreaBasis } from "../rubric/area-levels.ts";
import { formatSources } from "../rubric/review-item.ts";
import { disclaimer, type InterviewSummary, scoringRules } from "../rubric/summarize-interview.ts";
import type { ReferenceComparison } from "./compare-with-reference.ts";

export const formatResult = (isMet: boolean | null): string =>
  isMet === null ? "Not assessed" : isMet ? "Met" : "Not met";

export function summaryBlocks({ label, explanation, basis, criteria, areas, nextSteps }: InterviewSummary): Blocks {
  return [
    lead("verdict", `Level reached: ${label}`),
    ...text(explanation),
    lead("subtitle", `${basis} ${scoringRules} ${disclaimer}`),
    ...table(
      ["Area", "Level", "Basis"],
      areas.map((area) => [area.title, area.label, formatAreaBasis(area)]),
    ),
    ...titled(
      2,
      "Next steps",
      list(nextSteps.map(({ change, why, where }) => [strong(change), ` ${why} Where: ${where}.`])),
    ),
    ...titled(
      2,
      "Level criteria",
      table(
        ["Level", "Criterion", "Result", "Checks"],
        criteria.map(({ level, title, isMet, items }) => [
          capitalize(level),
          title,
          formatResult(isMet),
          capitalize(formatSources(items)),
        ]),
      ),
    ),
  ];
}

export function roleTable({ own, reference, roles }: ReferenceComparison): Blocks {
  const names = (design: Design, ids: readonly string[]) => nodeNames(design, ids).join(", ") || "None";
  return table(
    ["Role", "Final design", "Reference design", "Note"],
    roles.map((role) => [
      role.name,
      names(own, role.own),
      names(reference, role.reference),
      role.status === "missing" ? "Missing" : role.status === "unneeded" ? `Unneeded. ${role.reason}.` : "",
    ]),
  );
}

/** Shows the candidate's API and data model, each followed by the model answer's. */
export function apiAndDataModelBlocks(design: Design, answer: ModelAnswer | undefined): Blocks {
  const api = table(
    ["Endpoint", "Journey", "Entity", "Notes"],
    (answer?.api ?? []).map((one) => [
      endpointName(one),
      journeyName(design, one.journey),
      one.entity ?? "",
      one.summary,
    ]),
  );
  const entities = table(
    ["Entity", "Key", "Fields", "Store"],
    (answer?.entities ?? []).map(({ name, key, fields, store }) => [name, key, fields.join(", "), store]),
  );
  return [
    ...apiSection({ design }),
    ...titled(2, "Reference API", api),
    ...dataModelSection({ design }),
    ...titled(2, "Reference data model", entities),
  ];
}
