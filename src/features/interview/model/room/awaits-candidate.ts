import { candidate, type Recording } from "../recording/recording.ts";
import type { InterviewEvent } from "../round/events.ts";

/** The start dialog's choices are recorded in the candidate's name. */
const isSetup = ({ type, atMs }: InterviewEvent): boolean =>
  type === "figures" || (atMs === 0 && (type === "phase" || type === "pause"));

/** Returns true if an interviewer started the interview, and the candidate has done nothing in it yet. */
export const awaitsCandidate = ({ people, events }: Recording): boolean =>
  people.some(({ role }) => role === "interviewer") &&
  events.every((event) => event.by !== candidate || isSetup(event));
