import type { Design } from "#src/core/design/document.ts";
import { endpointName, nodeNames } from "#src/core/design/names.ts";
import { placeholderPattern } from "#src/core/design/text/placeholder.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { type Blocks, lead, list, paragraphs, strong, table, text, titled } from "#src/io/report/document.ts";
import { apiSection, dataModelSection } from "#src/io/report/sections/data-model-and-api.ts";
import { transcriptOf, verdictLabels } from "../conversation/transcript.ts";
import { formatMissedPoint } from "../deep-dives/self-assessment.ts";
import type { Question } from "../questions/question.ts";
import type { Recording } from "../recording/recording.ts";
import { areaTitles, formatScores, formatTally } from "../rubric/areas.ts";
import { formatGivenLevel } from "../rubric/given-level.ts";
import { sourceLabels } from "../rubric/review-item.ts";
import type { InterviewSummary } from "../rubric/summarize-interview.ts";
import type { ReferenceComparison } from "./compare-with-reference.ts";

const formatResult = (isMet: boolean | null): string => (isMet === null ? "Not assessed" : isMet ? "Met" : "Not met");

export function summaryBlocks(summary: InterviewSummary): Blocks {
  const { areas, basis, givenLevels, feedback, nextSteps, missedPoints } = summary;
  const missedRows = missedPoints.flatMap(({ title, points }) =>
    points.map((point) => [strong(`${title}:`), ` ${formatMissedPoint(point)}`]),
  );
  return [
    lead("verdict", formatScores(areas)),
    ...givenLevels.flatMap((given) => text(formatGivenLevel(given))),
    lead("subtitle", basis),
    ...feedback.flatMap((one) => titled(2, `Feedback from ${one.name}`, paragraphs(...one.text.split("\n")))),
    ...titled(
      2,
      "Next steps",
      list(nextSteps.map(({ change, why, where }) => [strong(change), ` ${why} Where: ${where}.`])),
    ),
    ...titled(2, "Missed points (self-assessed)", list(missedRows)),
  ];
}

export function evidenceBlocks(summary: InterviewSummary): Blocks {
  const sections = summary.areas.flatMap((area) => {
    const rows = area.items.map((item) => [
      item.title,
      area.uncredited.includes(item) ? "No credit" : formatResult(item.isMet),
      item.isMet === null ? "" : sourceLabels[item.source],
      item.when,
      item.evidence.replaceAll("\n", " "),
    ]);
    return titled(
      3,
      `${areaTitles[area.id]}: ${formatTally(area)}`,
      table(["Check", "Result", "Source", "Time", "Details"], rows),
    );
  });
  return titled(2, "Evidence", sections);
}

export function conversationBlocks(recording: Recording): Blocks {
  const turns = transcriptOf(recording).map(({ speaker, verdict, text }) => [
    strong(`${capitalize(speaker)}:`),
    " ",
    joinNonEmpty([verdict && verdictLabels[verdict], text], " "),
  ]);
  return titled(2, "Conversation", list(turns));
}

export const listNames = (design: Design, ids: readonly string[]): string =>
  nodeNames(design, ids).join(", ") || "None";

export function roleTable({ own, reference, roles }: ReferenceComparison): Blocks {
  return table(
    ["Role", "Final design", "Reference design", "Note"],
    roles.map((role) => [
      role.name,
      listNames(own, role.own),
      listNames(reference, role.reference),
      role.status === "missing" ? "Missing" : role.status === "unneeded" ? `Unneeded. ${role.reason}.` : "",
    ]),
  );
}

export function ownScopeBlocks(design: Design): Blocks {
  const notes = [...design.annotations.values()].flatMap((note) => {
    const [first = "", ...lines] = (note.text ?? "")
      .split("\n")
      .map((line) => line.replace(placeholderPattern, "").replace(/^- |\*\*/g, ""));
    return /^\*\*\w+\*\*\n/.test(note.text ?? "")
      ? titled(3, first, list(lines.filter(Boolean)))
      : list([first, ...lines].filter(Boolean));
  });
  return [...titled(2, "Canvas notes", notes), ...apiSection({ design }), ...dataModelSection({ design })];
}

export function referenceScopeBlocks({ answer }: Question): Blocks {
  if (answer === undefined) return [];
  const requirements = [...answer.functional.map((feature) => feature.text), ...answer.nonFunctional];
  const api = answer.api.map((endpoint) => [endpointName(endpoint), endpoint.summary]);
  const entities = (answer.entities ?? []).map(({ name, key, fields, store }) => [name, key, fields.join(", "), store]);
  return [
    ...titled(2, "Reference requirements", list(requirements)),
    ...titled(3, "Out of scope", list(answer.nonGoals)),
    ...titled(2, "Reference API", table(["Endpoint", "Notes"], api)),
    ...titled(2, "Reference data model", table(["Entity", "Key", "Fields", "Store"], entities)),
  ];
}
