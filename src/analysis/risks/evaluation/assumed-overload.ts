import type { Finding } from "#src/core/component-api/rules/failure-rule.ts";
import type { CallFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { scenarioRule } from "#src/core/design/guesses.ts";
import { capitalize, formatCount, formatNumber, formatPercent } from "#src/core/util/format.ts";
import type { Assumption } from "./assumptions.ts";

type RiskText = Pick<Finding, "impact" | "prevention">;

/** Completes "This depends on …". */
export function nameAssumption(assumption: Assumption): string {
  switch (assumption.type) {
    case "capacity":
      return `the default capacity of ${assumption.component.withEquals.name}`;
    case "quota":
      return `the default limit of ${assumption.component.withEquals.name}`;
    case "partitions":
      return `the partition count of ${assumption.stream.name}`;
    case "traffic":
      return `the guess that ${formatGuess(assumption.call)}`;
  }
}

/** Adds a note about the assumption that an overload depends on. */
export function noteAssumption(
  { impact, prevention }: RiskText,
  assumption: Assumption,
  owner: "its" | "their" = "its",
): RiskText {
  const { component } = assumption;
  const confirmCapacity = `Set or confirm ${owner} capacity`;
  const withNote = (note: string, advice: string): RiskText => ({
    impact: `${impact} ${note}`,
    prevention: `${advice}. If it's correct: ${prevention}`,
  });
  switch (assumption.type) {
    case "capacity":
      if (component.definition.guessed?.["capacityPerSecond"] === scenarioRule)
        return withNote(`This scenario lowers ${owner} assumed capacity.`, confirmCapacity);
      return withNote(`${capitalize(owner)} capacity is an assumption.`, confirmCapacity);
    case "quota":
      return withNote("That limit is a default.", `Set or confirm ${owner} limit`);
    case "partitions": {
      const partitions = formatCount(component.metrics.instances ?? 1);
      const note = `${owner === "its" ? "It" : "Each"} needs more than the ${partitions} partitions of ${assumption.stream.name}, which each have one consumer.`;
      return withNote(note, confirmCapacity);
    }
    case "traffic":
      return withNote(`This assumes that ${formatGuess(assumption.call)}.`, "Confirm or change that assumption");
  }
}

function formatGuess({ from, to, condition, definition }: CallFacts): string {
  const { calls, batch } = definition.settings ?? {};
  if (typeof batch === "number") return `${from.name} sends batches of ${formatCount(batch)} to ${to.name}`;
  const request =
    condition === "miss" ? "cache miss" : condition === "read" || condition === "write" ? condition : "request";
  if (typeof calls === "number" && calls > 1) return `every ${request} calls ${to.name} ${formatNumber(calls)} times`;
  if (typeof calls === "number" && calls < 1)
    return `${from.name} calls ${to.name} for ${formatPercent(calls)} of its traffic`;
  if (typeof calls === "object") return `only some journeys call ${to.name}`;
  return `every ${request} at ${from.name} calls ${to.name}`;
}
