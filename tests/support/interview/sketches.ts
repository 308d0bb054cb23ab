import { readFileSync } from "node:fs";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { analyzeRequest } from "#src/features/interview/model/evaluation/analyze-request.ts";
import { readingOf } from "#src/features/interview/model/evaluation/analyzed-design.ts";
import { type EvaluatedCondition, evaluateConditions } from "#src/features/interview/model/evaluation/conditions.ts";
import { adoptJourneys } from "#src/features/interview/model/evaluation/sketch/adopt-journeys.ts";
import { describeReading } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import type { Question } from "#src/features/interview/model/questions/question.ts";
import { openText } from "#src/io/text-syntax/open-text.ts";

const sections = readFileSync(new URL("../../interview/sketches.txt", import.meta.url), "utf8").split(/^## /m);

/** Returns a stored sketch in the text syntax. */
export function sketchText(questionId: string, variant: "textbook" | "poor" | "sink", spec: Design): string {
  const heading = `${variant === "sink" ? "any" : questionId} ${variant}\n`;
  const text = sections.find((section) => section.startsWith(heading))?.slice(heading.length);
  if (text === undefined) throw new Error(`sketches.txt has no section "${heading.trim()}"`);
  return text.replace('"CLIENT"', [...spec.nodes.keys()].map((id) => `"${nodeName(spec, id)}"`).join(", "));
}

/** Returns every sketch that answers one question. */
export function listSketches(): readonly Readonly<Record<"title" | "questionId" | "text", string>>[] {
  return sections.slice(1).flatMap((section) => {
    const [title = "", ...lines] = section.split("\n");
    const [questionId = ""] = title.split(" ");
    return questionId === "any" ? [] : { title, questionId, text: lines.join("\n") };
  });
}

/** Draws a sketch on the question's initial design, which already has the clients and journeys. */
export function drawSketch(text: string, spec: Design): Design {
  const clients = [...spec.nodes.keys()].map((id) => `"${nodeName(spec, id)}" (client)\n`);
  const read = openText("sketch.line.txt", clients.join("") + text);
  if (read?.ok !== true) throw new Error(JSON.stringify(read));
  return adoptJourneys(read.value, spec);
}

export interface SketchScore {
  /** The fraction of conditions that the design meets, halved if a failure caps the level. */
  readonly score: number;
  readonly conditions: readonly EvaluatedCondition[];
  /** The paths, roles, and unmet conditions, one per line. */
  readonly details: string;
}

/** Scores a design at the senior level, or the question's nearest. The budget isn't scored. */
export function scoreDesign(design: Design, question: Question, spec: Design): SketchScore {
  const analyzed = analyzeRequest({ design, question, spec });
  const level = question.levels.includes("senior") ? "senior" : question.levels.at(-1);
  const conditions = evaluateConditions(analyzed, question, spec, level).filter(
    ({ dimension }) => dimension !== "reasons",
  );
  const met = conditions.filter(({ result }) => result.holds === true);
  const lines = [
    ...describeReading(design, readingOf(analyzed)),
    `Met: ${met.map(({ id }) => id).join(", ")}`,
    ...conditions
      .filter((condition) => !met.includes(condition))
      .map(({ id, result }) => `${result.holds === null ? "UNDECIDED" : "MISSED"} ${id}: ${result.found}`),
  ];
  const cap = conditions.some(({ result }) => result.capsLevel) ? 0.5 : 1;
  return {
    score: (cap * met.length) / conditions.length,
    conditions,
    details: lines.map((line) => `  ${line}`).join("\n"),
  };
}
