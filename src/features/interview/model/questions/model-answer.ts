import * as v from "valibot";
import { choice, idSchema, label, listOf, longText, type Parsed, recordOf } from "#src/core/design/schema-builders.ts";

const methods = ["GET", "POST", "PUT", "PATCH", "DELETE", "RPC", "EVENT"] as const;

export type DeepDive = Parsed<typeof deepDiveSchema>;

/** On a remote candidate's machine, every list and hint is empty until it's due. */
export type ModelAnswer = Parsed<typeof modelAnswerSchema>;

const maxItems = 50;
const optional = v.exactOptional;
const texts = listOf(longText, maxItems);

/** Other URL schemes are rejected, because a source is shown as a link and a question file is untrusted. */
const httpsUrl = v.pipe(longText, v.startsWith("https://", 'a URL that starts with "https://"'));

/** `why` is the feedback on the choice. */
const choiceSchema = recordOf({ text: longText, why: longText });

const branchSchema = recordOf({
  asks: longText,
  right: choiceSchema,
  wrong: v.pipe(listOf(choiceSchema, maxItems), v.minLength(1, "at least one choice")),
  /** The design idea that the question tests, as an instruction. It becomes a next step after a wrong answer. */
  idea: longText,
});

const approachSchema = recordOf({
  name: label,
  tradeoff: longText,
  /** The requirement that the approach can't meet. An approach without a flaw can earn full credit. */
  flaw: optional(longText),
  followUp: optional(branchSchema),
});

const deepDiveSchema = recordOf({
  id: idSchema,
  title: label,
  prompt: longText,
  options: listOf(approachSchema, maxItems),
  /** The follow-up for an approach that isn't listed. */
  followUp: optional(branchSchema),
  hints: recordOf({ question: longText, concept: longText, solution: longText }),
  /** Paragraphs. */
  answer: texts,
  checklist: texts,
  /** The ID of the curveball that tests this topic on the diagram. */
  curveball: optional(idSchema),
  sources: listOf(recordOf({ title: longText, url: optional(httpsUrl) }), maxItems),
});

export const modelAnswerSchema = recordOf({
  functional: listOf(recordOf({ text: longText, journey: idSchema }), maxItems),
  nonGoals: texts,
  nonFunctional: texts,
  /** Defaults to the question's entities. */
  entities: optional(listOf(recordOf({ name: label, key: label, fields: texts, store: longText }), maxItems)),
  entityChecklist: texts,
  api: listOf(
    recordOf({ method: choice(methods), path: label, journey: idSchema, entity: optional(label), summary: longText }),
    maxItems,
  ),
  apiChecklist: texts,
  deepDives: listOf(deepDiveSchema, maxItems),
});
