import { jsonItem } from "#src/editor/storage/json-item.ts";

export const unsentEditsKey = (interviewId: string): string => `plimsoll.early-edits.${interviewId}`;

/** Holds what an interviewer draws until the candidate's editor accepts it, which can be days later. */
export const unsentEditsOf = (interviewId: string): ReturnType<typeof jsonItem> =>
  jsonItem(() => localStorage, unsentEditsKey(interviewId));
