import { kindDirectory } from "#library/catalog.ts";
import type { Problem } from "#src/core/design/document.ts";
import { checkReferences } from "#src/core/design/file/check-references.ts";
import { checkShape } from "#src/core/design/file/check-shape.ts";
import { toFileProblem } from "#src/core/design/file/newer-release.ts";
import { parseJsonText } from "#src/core/design/file/parse-json-text.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { type Path, quote, type ValidationError, ValidationErrorList } from "#src/core/design/file/validation-error.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { idsOf, indexById } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { openSketch, promptQuestion } from "../questions/prompt-question.ts";
import { type Question, sharedRoleIds } from "../questions/question.ts";
import { withEntityFields } from "../questions/question-entities.ts";
import { type StoredQuestion, storedQuestionSchema } from "./stored-schemas.ts";
import { upgradeQuestion } from "./upgrade-question.ts";

type Report = (path: Path, message: string, expected: string) => void;

const journeyRule = "the ID of one of the question's journeys";

/** Parses a question file. Node and journey references in its checks aren't resolved until a design is evaluated. */
export function readQuestion(text: string): Result<Question, readonly Problem[]> {
  const parsed = parseJsonText(text);
  if (!parsed.ok) return parsed;
  const errors = new ValidationErrorList();
  const shaped = checkShape(storedQuestionSchema, withDefaults(parsed.value.value), [], errors);
  const stored = shaped && { ...shaped, ...withEntityFields(shaped) };
  const report: Report = (path, message, expected) => errors.add({ code: "bad-value", path, message, expected });
  if (stored !== null) {
    validateContent(stored, report);
    validateEntities(stored, report);
    validateModelAnswer(stored, (path, ...problem) => report(["answer", ...path], ...problem));
  }
  const validationErrors = [...(stored === null ? [] : validateQuestionSpec(stored)), ...errors.all];
  if (stored === null || validationErrors.length > 0)
    return fail(validationErrors.map((error) => ({ ...toFileProblem(error), ...parsed.value.locate(error) })));
  const question = upgradeQuestion(stored, kindDirectory);
  const { reference } = question;
  const read = reference && "design" in reference ? readDesignValue(reference.design, kindDirectory) : null;
  if (read?.ok !== false) return succeed(question);
  return fail(read.problem.map((problem) => ({ ...problem, path: `$.reference.design${problem.path.slice(1)}` })));
}

function withDefaults(file: unknown): unknown {
  if (!isPlainRecord(file)) return file;
  const {
    format: _,
    title: _title,
    asks: _asks,
    ...defaults
  } = promptQuestion(typeof file["title"] === "string" ? file["title"] : "", "");
  return { ...defaults, ...(!("board" in file) && openSketch), ...file };
}

function validateContent(question: StoredQuestion, report: Report): void {
  const { board, roles = [], data = [] } = question;
  for (const key of ["title", "asks"] as const)
    if (question[key].trim() === "") report([key], `"${key}" is empty.`, "some text");
  for (const [index, { keyIdea }] of question.expects.entries())
    if (keyIdea !== undefined && !idsOf(question.keyIdeas ?? []).includes(keyIdea))
      report(["expects", index, "keyIdea"], `The key idea ${quote(keyIdea)} doesn't exist.`, 'an ID from "keyIdeas"');
  for (const [index, { role, ...flow }] of data.entries()) {
    if (role !== undefined && ![...idsOf(roles), ...sharedRoleIds].includes(role))
      report(["data", index, "role"], `The role ${quote(role)} doesn't exist.`, "the ID of a role or a shared role");
    for (const key of ["producedBy", "neededBy"] as const)
      for (const [position, id] of flow[key].entries())
        if ("journeys" in board && !board.journeys.some((journey) => journey.id === id))
          report(["data", index, key, position], `The journey ${quote(id)} doesn't exist.`, journeyRule);
  }
}

function validateEntities({ board, entities = [] }: Question, report: Report): void {
  for (const [index, entity] of entities.entries()) {
    const { id, from } = entity;
    if (entities.findIndex((other) => other.id === id) < index)
      report(["entities", index, "id"], `Two entities have the ID ${quote(id)}.`, "a unique ID");
    if (from !== undefined && (from === id || !idsOf(entities).includes(from)))
      report(["entities", index, "from"], `No other entity has the ID ${quote(from)}.`, "the ID of another entity");
    for (const key of ["writtenBy", "readBy"] as const)
      for (const [position, journey] of (entity[key] ?? []).entries())
        if ("journeys" in board && !idsOf(board.journeys).includes(journey))
          report(["entities", index, key, position], `The journey ${quote(journey)} doesn't exist.`, journeyRule);
  }
}

/**
 * Returns the errors that would prevent the question's design from opening, such as unknown component types or journeys
 * without a source.
 */
export function validateQuestionSpec({ board }: Question): readonly ValidationError[] {
  const errors = new ValidationErrorList();
  checkReferences({ ...board }, kindDirectory, errors);
  return errors.all.map((error) => ({ ...error, path: ["board", ...error.path] }));
}

/**
 * Checks that a question file's model answer agrees with the question. Don't use this on a recording, because a remote
 * candidate's copy is incomplete.
 */
function validateModelAnswer({ answer, board, curveBalls, copyOf }: Question, report: Report): void {
  if (answer === undefined || copyOf !== undefined) return;
  if ("template" in board) {
    report([], "A question that starts from a template can't have a model answer.", 'no "answer" key');
    return;
  }
  const journeys = indexById(board.journeys);
  for (const key of ["functional", "api"] as const) {
    const covered = answer[key].map(({ journey }) => journey);
    for (const [index, id] of covered.entries())
      if (!journeys.has(id)) report([key, index, "journey"], `The journey ${quote(id)} doesn't exist.`, journeyRule);
    for (const id of journeys.keys())
      if (!covered.includes(id))
        report([key], `Nothing covers the journey ${quote(id)}.`, "an entry for every journey");
  }
  for (const key of ["nonFunctional", "entities"] as const)
    if (!answer[key]?.length) report([key], `"${key}" is empty.`, "at least one entry");
  for (const [index, { method, journey, entity }] of answer.api.entries()) {
    if (method === "GET" && journeys.get(journey)?.operation === "write")
      report(
        ["api", index, "method"],
        `The journey ${quote(journey)} is a write, so it can't use GET.`,
        "another method",
      );
    if (entity !== undefined && !answer.entities?.some(({ name }) => name === entity))
      report(["api", index, "entity"], `The entity ${quote(entity)} doesn't exist.`, "the name of one of the entities");
  }
  for (const [index, { id, curveball, answer: paragraphs }] of answer.deepDives.entries()) {
    if (answer.deepDives.findIndex((other) => other.id === id) < index)
      report(["deepDives", index, "id"], `Two deep dives have the ID ${quote(id)}.`, "a unique ID");
    if (paragraphs.length === 0) report(["deepDives", index, "answer"], '"answer" is empty.', "at least one paragraph");
    if (curveball !== undefined && !curveBalls.some((other) => other.id === curveball))
      report(
        ["deepDives", index, "curveball"],
        `The curveball ${quote(curveball)} doesn't exist.`,
        "the ID of one of the question's curveballs",
      );
  }
}
