import type { Design } from "#src/core/design/document.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { type EvaluatedCondition, evaluateConditions } from "#src/features/interview/model/evaluation/conditions.ts";
import { appliesAtLevel, levels, type Question } from "#src/features/interview/model/questions/question.ts";
import { loadQuestion } from "#src/features/interview/model/questions/question-catalog.ts";
import { loadReferenceDesign, loadSpec } from "#src/features/interview/model/questions/question-designs.ts";
import { readQuestion } from "#src/features/interview/model/reading/read-question.ts";

export async function questionOf(id: string): Promise<Question> {
  const read = readQuestion((await loadQuestion(id)) ?? "");
  if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
  return read.value;
}

/**
 * Returns the grading conditions that the reference design unexpectedly passes or fails. `reference.misses` lists the
 * expected failures. A design question also has the common conditions up to senior level.
 */
export async function findReferenceMismatches(question: Question): Promise<readonly EvaluatedCondition[]> {
  const [design, spec] = [await loadReferenceDesign(question), await loadSpec(question)];
  const evaluated = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec);
  return evaluated
    .filter(
      ({ from }, index) =>
        index < question.expects.length || (question.kind === "design" && appliesAtLevel(from, "senior")),
    )
    .filter(({ id, result }) => result.holds !== !question.reference?.misses.includes(id));
}

/**
 * For a design question, returns the fraction of grading conditions up to senior level that a minimal design fails. For
 * a repair question, returns the number that the initial design fails.
 */
export async function countBaselineMisses(question: Question): Promise<number> {
  const spec = await loadSpec(question);
  const design = question.kind === "design" ? buildMinimalDesign(spec) : spec;
  // An interview question for staff engineers only has no grading conditions at lower levels.
  const level = question.levels[0] === "staff" ? "staff" : "senior";
  const applicable = question.expects.filter(({ from }) => levels.indexOf(from) <= levels.indexOf(level));
  const evaluated = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec, level).slice(
    0,
    applicable.length,
  );
  const missed = evaluated.filter(({ result }) => result.holds === false).length;
  return question.kind === "design" ? missed / applicable.length : missed;
}

export function buildMinimalDesign(spec: Design): Design {
  const nodes = ["service", "relational-database"].map((kind) => [kind, { id: kind, kind }] as const);
  const clients = [...spec.nodes.keys()].map((client) => [client, "service"] as const);
  const edges = [...clients, ["service", "relational-database"] as const];
  return {
    ...spec,
    nodes: new Map([...spec.nodes, ...nodes]),
    edges: new Map(edges.map(([source, target], at) => [`e${at}`, { id: `e${at}`, source, target }])),
  };
}
