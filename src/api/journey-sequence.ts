import type { Design } from "#src/core/design/document.ts";
import type { RoutingReport } from "#src/core/results/journey-flow-report.ts";
import type { JourneySequence } from "#src/core/results/journey-sequence.ts";
import { findById } from "#src/core/util/collections.ts";
import { throwInvalidValue } from "./design-error.ts";
import { namedJourneys } from "./find-by-name.ts";

const maxListed = 20;

/** Finds a journey by ID, or else by name or label, and returns its sequence from a report with flows. */
export function journeySequence(design: Design, text: unknown, { journeys }: RoutingReport): JourneySequence {
  if (typeof text !== "string") throwInvalidValue("journey", `is ${String(text)}`, "the name or ID of a journey");
  const all = namedJourneys(design);
  const isTyped = (name = ""): boolean => name.toLowerCase() === text.trim().toLowerCase();
  const matches =
    [
      all.filter(({ id }) => id === text),
      all.filter(({ name }) => isTyped(name)),
      all.filter(({ label }) => isTyped(label)),
    ].find(({ length }) => length > 0) ?? [];
  if (matches.length !== 1) {
    const choices = (matches.length > 1 ? matches : all).map(({ id, label }) =>
      label === id ? id : `${id} (${JSON.stringify(label)})`,
    );
    const more = choices.length > maxListed ? `, or ${choices.length - maxListed} more` : "";
    throwInvalidValue(
      "journey",
      `${JSON.stringify(text)} ${matches.length > 1 ? "is ambiguous" : "isn't in the design"}`,
      all.length === 0 ? "a design with a journey" : `one of ${choices.slice(0, maxListed).join(", ")}${more}`,
    );
  }

  return (
    findById(journeys, matches[0]?.id)?.flow?.sequence ??
    throwInvalidValue("journey", `${JSON.stringify(text)} wasn't analyzed`, "a journey that the analysis includes")
  );
}
