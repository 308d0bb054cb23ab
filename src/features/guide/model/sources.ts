import * as v from "valibot";
import citations from "./sources.json" with { type: "json" };

export type SourceId = keyof typeof citations;

/** Claims that are based only on judgment cite `thumb`. */
export const sources: Readonly<Record<SourceId, string>> = citations;

export const sourceIdSchema = v.picklist(Object.keys(sources) as SourceId[]);
