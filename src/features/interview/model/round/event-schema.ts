import * as v from "valibot";
import type { Change } from "#src/core/design/change.ts";
import { changeSchema } from "#src/core/design/change-schema.ts";
import { effectSchema } from "#src/core/design/design-schema.ts";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { limits } from "#src/core/design/limits.ts";
import { routeSchema } from "#src/core/design/route.ts";
import {
  choice,
  flag,
  idSchema,
  canvasIds as ids,
  integerIn,
  label,
  listOf,
  longText,
  numberIn,
  type Parsed,
  recordOf,
} from "#src/core/design/schema-builders.ts";
import { curveballSchema } from "../questions/curveball-schema.ts";
import { type Curveball, dimensions, topics } from "../questions/question.ts";
import { estimateUnits } from "./estimates.ts";
import { mainPhases } from "./phases.ts";

export const maxInterviewEvents = 20_000;

const optional = v.exactOptional;
const amount = v.pipe(v.number("a number"), v.finite("a number"));
/** Elapsed interview time can be up to a year, because the clock runs for as long as the window is open. */
export const elapsedMsSchema = numberIn({ least: 0, most: 32e9 });
const change: v.GenericSchema<unknown, Change> = changeSchema;
const curveball: v.GenericSchema<unknown, Curveball> = curveballSchema;
const effects: v.GenericSchema<unknown, readonly ScenarioEffect[]> = listOf(effectSchema, limits.nodes);
const isCorrection = optional(flag);
const optionIndexes = listOf(integerIn({ least: 0 }), limits.journeys);

type FieldsByType = Readonly<Record<string, v.ObjectEntries>>;

/** The union of records with a `type` and that type's fields. */
export type Variant<Fields extends FieldsByType> = {
  [Type in keyof Fields]: { readonly type: Type } & Parsed<v.ObjectSchema<Fields[Type], undefined>>;
}[keyof Fields];

/** Selects a schema by the value's `type`. An unknown type produces an error that lists the valid types. */
function byType<Fields extends FieldsByType, Common extends v.ObjectEntries>(fields: Fields, common: Common) {
  const type = choice(Object.keys(fields));
  const schemas = new Map<unknown, v.GenericSchema>(
    Object.entries(fields).map(([name, entries]) => [name, recordOf({ ...common, type, ...entries })]),
  );
  const schema = v.lazy((value) => schemas.get(isPlainRecord(value) && value["type"]) ?? recordOf({ type }));
  return schema as v.GenericSchema<unknown, Parsed<v.ObjectSchema<Common, undefined>> & Variant<Fields>>;
}

const answerFields = {
  /** If `many` is set, all of the `right` options are required. Otherwise, any one is enough. */
  choice: { options: listOf(longText, limits.journeys), right: optionIndexes, many: optional(flag) },
  number: { value: amount, unit: choice(estimateUnits), factor: amount },
  /** A free-text answer, which the candidate self-assesses. */
  words: {},
};

export const followUpSchema = recordOf({
  /** Built from the generator's ID and the question's subject, so it stays the same when metrics change. */
  id: longText,
  dimension: choice(dimensions),
  text: longText,
  /** IDs of the nodes, edges, and journeys that the question mentions. They don't reveal the answer. */
  about: ids,
  /** The severity of the problem that the question exposes, from 0 to 1. */
  weight: amount,
  answer: byType(answerFields, {}),
  /** The explanation that's shown when the answer is revealed. */
  worked: longText,
  /** The feedback on each option of a choice. */
  feedback: optional(listOf(longText, limits.journeys)),
  /** The design idea that a wrong answer misses, as an instruction. */
  idea: optional(longText),
  /** IDs of the nodes that the answer mentions. */
  shows: ids,
  /** The what-if effects that demonstrate the answer on the canvas. */
  supposed: effects,
});

export const promptEventFields = {
  /** In a live interview, a question comes without its answer, and then again in full with `isAnswerKey`. */
  asked: { asked: followUpSchema, isAnswerKey: optional(flag) },
  answered: {
    asked: longText,
    value: v.nullable(v.union([optionIndexes, amount, longText], "option indexes, a number, a string, or null")),
    /** A number as it was typed, if that names its unit. */
    text: optional(longText),
  },
  /** The candidate's question card was dismissed. An unanswered question can be asked again. */
  "put-away": { asked: longText },
  /** `effects` name the nodes that the curveball hit at that time. In a live interview, only the repeat has its repair. */
  "curve-ball": { ball: curveball, effects, isAnswerKey: optional(flag) },
  /** The design survived the curveball. `sinceMs` is the time of the edit that achieved this. */
  recovered: { ball: idSchema, sinceMs: elapsedMsSchema },
  over: { ball: idSchema },
};

export const eventFields = {
  /** A design edit. `cause` is set if the app made it, such as to add a disclosed requirement. */
  design: { label: longText, change, cause: optional(longText) },
  phase: { phase: choice(mainPhases) },
  pause: {},
  resume: {},
  end: {},
  /**
   * A line of the conversation. In solo practice, the candidate's browser writes the interviewer's automatic lines.
   * `item` is the check or topic that it's about, and `label` is shown before the text.
   */
  message: { text: longText, isAutomatic: optional(flag), item: optional(longText), label: optional(longText) },
  /** The fraction of its caller's requests that a connection gets, as confirmed by a person. */
  rate: { edge: idSchema, fraction: numberIn({ least: 0, most: 1 }) },
  /**
   * The candidate asked a clarifying question. `text` is their wording, and is missing if they picked the topic from
   * the list. `taken` is their own assumption if no answer is defined for the topic.
   */
  topic: { topic: choice(topics), text: optional(longText), taken: optional(longText) },
  /** No fact answers this clarifying question. `taken` is set once the candidate states an assumption. */
  assumption: { text: longText, taken: optional(longText) },
  /** `value` is null if the candidate skipped the estimate. */
  number: { number: idSchema, value: v.nullable(amount) },
  figures: { shown: flag },
  ...promptEventFields,
  /** Replaces the note with the same ID, or deletes it if `text` is empty. */
  note: {
    id: idSchema,
    /** Shown before the text. */
    label: optional(label),
    text: longText,
    at: ids,
    isPrivate: flag,
    /** The time that the note refers to. */
    of: optional(elapsedMsSchema),
    /** The name that the author signed with. */
    name: optional(label),
    /** An interviewer who shares a score also shares their ratings. */
    isScore: optional(flag),
  },
  /** An interviewer's rating, or a candidate's tick on a point of a model answer. */
  checked: { item: label, isMet: flag },
  /** The event includes the text, because a design hint is computed and a remote candidate has no model answer. */
  hint: { item: label, level: v.picklist([1, 2, 3], "1, 2, or 3"), text: longText, at: optional(ids) },
  /** The journey is confirmed to pass through these nodes and edges. `route` becomes its route in the design. */
  path: { journey: idSchema, nodes: ids, edges: ids, route: optional(routeSchema), isCorrection },
  /**
   * `nodes` fill the role or hold the entity, and is empty if none does. `among` lists the nodes that could at the time.
   * `isSuggested` marks a suggested store that the candidate confirmed with the routes.
   */
  role: { role: idSchema, nodes: ids, among: ids, isCorrection, isSuggested: optional(flag) },
  /** While a human interviewer leads, questions and curveballs aren't triggered automatically. */
  lead: { isLed: flag },
};

/** Adds the fields that every event has. */
export const eventSchemaOf = <Fields extends FieldsByType>(fields: Fields) =>
  byType(fields, { atMs: elapsedMsSchema, by: idSchema, seq: integerIn({ least: 1 }) });
