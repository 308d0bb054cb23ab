import { groupKeyOf, routedCalls, takeGroupName } from "#src/analysis/inference/rules/target-groups.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { callsAt, sketchCaller } from "./component-connections.ts";
import type { Alternative, Guess } from "./guess.ts";

interface TargetGroups {
  readonly label: "copies" | "different services" | "some copies";
  readonly effect: string;
  /** "Copies" and "different services". The values are target groups by edge ID. */
  readonly choices: readonly Alternative[];
}

/** Describes which of a router's targets are copies. Returns null if it has no choice of target. */
export function describeTargetGroups(design: Design, node: DesignNode): TargetGroups | null {
  const router = sketchCaller(design, node.id);
  const calls = router === undefined ? [] : routedCalls(router);
  if (new Set(calls.map(({ target }) => target)).size < 2) return null;
  const groups = new Map<string, Set<string>>();
  for (const call of calls) {
    const key = groupKeyOf(call, call.record.settings?.["targetGroup"]?.toString());
    groups.set(key, (groups.get(key) ?? new Set<string>()).add(call.record.target));
  }
  const copies = [...groups.values()].filter(({ size }) => size > 1);
  const lists = copies.map((ids) => nodeNames(design, [...ids]).join(" and "));
  const taken = new Set<string>();
  const assign = (nameOf: (target: string) => string): Alternative["values"] =>
    Object.fromEntries(calls.map(({ record }) => [record.id, nameOf(record.target)]));
  return {
    label: groups.size === 1 ? "copies" : copies.length === 0 ? "different services" : "some copies",
    effect:
      groups.size === 1
        ? "If a target is down, the others get its traffic"
        : copies.length === 0
          ? "If a target is down, no other target gets its traffic"
          : `Traffic fails over only between ${lists.join(", and between ")}`,
    choices: [
      { label: "copies", values: assign(() => "copies") },
      { label: "different services", values: assign((target) => takeGroupName(target, taken)) },
    ],
  };
}

const reasons: Readonly<Record<TargetGroups["label"], string>> = {
  copies: "have matching names and no separate databases",
  "different services": "have different names, types, or databases",
  "some copies": "match only in part by name and database",
};

/** Returns one guess for the target groups of all of a router's connections. */
export function targetGuess(design: Design, node: DesignNode): Guess | null {
  const guessed = callsAt(design, "source", node.id).filter((edge) => isGuessed(edge, "targetGroup"));
  const groups = guessed.length === 0 ? null : describeTargetGroups(design, node);
  if (groups === null) return null;
  const { label, effect, choices } = groups;
  const name = nodeName(design, node.id);
  return {
    type: "targets",
    record: node.id,
    subject: `Targets of ${name}`,
    question: `Can the targets of ${name} serve each other's requests?`,
    label,
    values: Object.fromEntries(guessed.map(({ id, settings }) => [id, settings?.["targetGroup"] ?? ""])),
    rules: ["targets"],
    reason: `Guessed because the targets of ${name} ${reasons[label]}.`,
    effect,
    alternatives: choices.filter((choice) => choice.label !== label),
  };
}
