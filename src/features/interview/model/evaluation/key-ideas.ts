import { hasPhrase } from "#src/analysis/inference/names/role-hints.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { listedHolders } from "#src/core/design/entities/holders.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { entityName } from "#src/core/design/names.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { findById } from "#src/core/util/collections.ts";
import type { KeyIdea } from "../questions/question.ts";
import type { AnalyzedDesign, SketchFacts } from "./analyzed-design.ts";
import type { CheckResult } from "./evaluate-test.ts";
import { matchNodes } from "./match-nodes.ts";
import { isIn } from "./node-queries.ts";

/** Returns everything that the author wrote about a component. The question names the clients. */
function textsAbout(design: Design, node: DesignNode): readonly string[] {
  const { id, name = "", product = "", reason = "" } = node;
  const labels = [...edgesFrom(design, id), ...edgesTo(design, id)].flatMap((edge) => edge.name ?? []);
  if (isIn(design, id, "source")) return labels;
  const entities = [...design.entities.values()].filter((entity) => listedHolders(entity).includes(id));
  const settings = Object.entries(userSettings(node)).flatMap(([key, value]) => (value ? key : []));
  return [`${name} ${product}`, reason, ...labels, ...entities.map(entityName), ...settings];
}

/** Returns true if the diagram's words state the idea, or if it has a component that exists only for it. */
function isShown({ hints, shownBy = [] }: KeyIdea, sketch: SketchFacts): boolean {
  const { drawn } = sketch;
  if (matchNodes({ design: drawn, sketch }, shownBy).length > 0) return true;
  return [...drawn.nodes.values()].some((node) =>
    textsAbout(drawn, node).some((text) => hints.some((hint) => hasPhrase(text, node.kind, hint))),
  );
}

/**
 * A cache, a queue, or a worker can do many jobs, so its type doesn't show that the candidate had the key idea. Returns
 * the failure that replaces a passed result, or null if the diagram or the candidate's answer earns the credit.
 */
export function withholdCredit(id: string, { at }: CheckResult, { sketch }: AnalyzedDesign): CheckResult | null {
  const idea = findById(sketch?.keyIdeas, id);
  if (sketch === null || idea === undefined) return null;
  const answer = sketch.confirmations?.keyIdeas?.find((each) => each.id === id);
  if (answer?.isRight ?? isShown(idea, sketch)) return null;
  const failure = { holds: false, at, keyIdea: id, cause: `idea ${id}` } as const;
  if (answer !== undefined) return { ...failure, found: `Your answer to “${idea.asks}” doesn't work` };
  const [hint] = idea.hints;
  return {
    ...failure,
    found: `“${idea.asks}” has no answer in the diagram`,
    advice: `Show the answer in a name or a label${hint === undefined ? "" : `, such as “${hint}”`}.`,
    unclear: { keyIdea: id },
  };
}
