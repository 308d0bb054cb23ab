import { journeyName, nodeName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { summarizeNames } from "#src/core/util/group-similar-rows.ts";
import type { TestOfType } from "../questions/question.ts";
import type { AnalyzedDesign } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { formatPatterns, matchNodes } from "./match-nodes.ts";
import { findReachedNodes } from "./reached-nodes.ts";

const pathLabels = { "waited-for": "The sync path", later: "The async path", either: "The path" } as const;

export function checkNodeCount(
  { parts, journey, reached, atLeast, atMost }: TestOfType<"has">,
  analyzed: AnalyzedDesign,
): CheckResult {
  const { design, sketch } = analyzed;
  const scope = journey === undefined || reached === undefined ? null : { journey, reached };
  const reachedIds = scope && findReachedNodes(analyzed, scope.journey, scope.reached);
  const matches = matchNodes(analyzed, parts).filter(
    ({ id }) => reachedIds?.has(sketch === null ? id : ownerId(id)) ?? true,
  );
  const count = matches.reduce((sum, match) => sum + match.count, 0);
  const minCount = atLeast ?? (atMost === undefined ? 1 : 0);
  const subject =
    scope === null ? "The design" : `${pathLabels[scope.reached]} of "${journeyName(design, scope.journey)}"`;
  if (matches.length === 0) {
    // Highlight the nodes on the journey's path to show where the required component is missing.
    const at = journey === undefined ? [] : [...findReachedNodes(analyzed, journey, "waited-for")];
    return { holds: minCount === 0, at, found: `${subject} has no ${formatPatterns(analyzed, parts)}` };
  }
  const names = summarizeNames(matches.map(({ id }) => nodeName(design, id)));
  return {
    holds: count >= minCount && count <= (atMost ?? Number.POSITIVE_INFINITY),
    at: matches.map(({ id }) => id),
    found: `${subject} has ${count < minCount ? "only " : ""}${names}`,
  };
}
