import { movedJourneys } from "#src/analysis/paths/handled-by.ts";
import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";

/** Returns a sentence about the other journeys whose guessed service changed with an edit, or an empty string. */
export function describeMovedJourneys(before: Design, after: Design, editedId: string): string {
  const names = movedJourneys(before, after, editedId).map((id) => journeyPhrase(after, id));
  return names.length === 0 ? "" : `This also changed the guessed route of ${names.join(", ")}.`;
}
