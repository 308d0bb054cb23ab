import * as v from "valibot";
import type { ExperimentOptions } from "#src/analysis/what-if/optimization-experiment.ts";
import { unique } from "#src/core/util/collections.ts";
import { questionnaireIds, readQuestionnaire } from "./selection/questionnaires.ts";
import { type SourceId, sourceIdSchema } from "./sources.ts";
import type { WorkedExampleId } from "./worked-examples.ts";

const text = v.string();
const texts = v.array(text);
/** A test checks that these IDs exist, so that reading a page doesn't load the code behind them. */
const idOf = <Id extends string>() => v.custom<Id>((id) => typeof id === "string");
const claimListSchema = v.strictObject({ title: text, claims: v.array(v.strictTuple([text, sourceIdSchema])) });

const blockSchema = v.variant("type", [
  // Two lists side by side, such as pros and cons.
  v.strictObject({ type: v.literal("sides"), sides: v.strictTuple([claimListSchema, claimListSchema]) }),
  v.strictObject({ type: v.literal("steps"), ...claimListSchema.entries }),
  // The first cell of each row is the row header.
  v.strictObject({ type: v.literal("table"), head: texts, rows: v.array(v.strictTuple([texts, sourceIdSchema])) }),
  v.strictObject({ type: v.literal("note"), title: text, text, source: sourceIdSchema }),
  // Each need is paired with the ID of the page that covers it.
  v.strictObject({ type: v.literal("links"), title: text, needs: v.array(v.strictTuple([text, text])) }),
  v.strictObject({ type: v.literal("sum"), id: idOf<WorkedExampleId>() }),
  v.strictObject({
    type: v.literal("choice"),
    selection: v.pipe(v.picklist(questionnaireIds), v.transform(readQuestionnaire)),
  }),
]);

const pageSchema = v.strictObject({
  id: text,
  title: text,
  /** The text of links to this page, in one to three words. */
  label: text,
  /** The introduction shown below the title. */
  lead: text,
  /** Comma-separated search keywords. */
  keywords: text,
  /**
   * The component types that this page covers. It lists the open design's matching components with metrics, and offers
   * to add one of the first type.
   */
  kinds: v.exactOptional(texts),
  /** The optimization to test on the open design. */
  experiment: v.exactOptional(idOf<ExperimentOptions["remedy"]>()),
  blocks: v.array(blockSchema),
  /** Explains how to model the topic and what isn't modeled. Text in “curly quotes” must match a setting title. */
  modelingTips: v.exactOptional(text),
  /** The IDs of example templates. */
  templates: v.exactOptional(texts),
});

/** The format of the files in `chapters/`. */
export const chapterSchema = v.strictObject({ title: text, pages: v.array(pageSchema) });

export type Chapter = v.InferOutput<typeof chapterSchema>;
/** A guide page. It covers one design topic and must fit on one screen. */
export type GuidePage = v.InferOutput<typeof pageSchema>;
export type Block = v.InferOutput<typeof blockSchema>;
export type ClaimList = v.InferOutput<typeof claimListSchema>;
type Claim = readonly [text: string, source: SourceId];

/**
 * Returns the claims in a guide page's block, with their sources. A questionnaire returns none, because it cites its
 * sources inline.
 */
export function claimsOf(block: Block): readonly Claim[] {
  switch (block.type) {
    case "sides":
      return block.sides.flatMap(({ claims }) => claims);
    case "steps":
      return block.claims;
    case "table":
      return block.rows.map(([cells, source]) => [cells.join(" "), source]);
    case "note":
      return [[`${block.title} ${block.text}`, block.source]];
    case "links":
    case "sum":
    case "choice":
      return [];
  }
}

/** Returns a page's sources in order of first citation. */
export function sourcesOf({ blocks }: GuidePage): readonly SourceId[] {
  return unique(blocks.flatMap(claimsOf).map(([, source]) => source));
}
