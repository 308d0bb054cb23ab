import { type Curveball, type Effect, genericPrefix } from "../questions/question.ts";

/** Builds a failure that works with any question. `says` is generated if it hits one component. */
export function genericFailure(id: string, effect: Effect, idea: string, says = ""): Curveball {
  return {
    id: genericPrefix + id,
    phase: "deepen",
    says,
    expects: [],
    effects: [effect],
    accepts: "delay",
    repair: { idea },
  };
}

export const genericIdeas = {
  down: "Give each component that a request needs a standby, or queue the work until it returns.",
  slow: "Move a slow dependency behind a queue, or time out and use a fallback.",
} as const;

const addHeadroom = "Leave enough headroom for a lost instance, an empty cache, or a surge.";

/** The last three apply to any design that has a service. */
export const genericFailures: readonly Curveball[] = [
  genericFailure("store", { type: "down", parts: ["*store"] }, genericIdeas.down),
  genericFailure("cache", { type: "down", parts: ["cache"] }, genericIdeas.down),
  genericFailure(
    "zone",
    { type: "down", parts: ["availability-zone"], take: "fullest" },
    genericIdeas.down,
    "Your busiest zone loses power.",
  ),
  genericFailure("slow", { type: "slow", parts: ["*external", "*store", "any"], amount: 10 }, genericIdeas.slow),
  genericFailure("instance", { type: "down", parts: ["*server", "any"], amount: 1 }, addHeadroom),
  genericFailure("load", { type: "traffic", amount: 3 }, addHeadroom, "Your product takes off, and traffic triples."),
];
