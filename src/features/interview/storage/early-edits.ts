import { jsonItem } from "#src/editor/storage/json-item.ts";

/** Holds what an interviewer draws before the candidate's editor first answers, which can be days later. */
export const earlyEditsOf = (interviewId: string): ReturnType<typeof jsonItem> =>
  jsonItem(() => localStorage, `plimsoll.early-edits.${interviewId}`);
