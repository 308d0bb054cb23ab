import { addUnits } from "#src/analysis/remedies/raise-limits.ts";
import {
  changeKey,
  finalChange,
  isGradual,
  isRoutine,
  membersOf,
  type RemedyText,
} from "#src/analysis/remedies/remedy.ts";
import { RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { ascending, groupBy, minBy, unique } from "#src/core/util/collections.ts";
import { formatMultiple, inSentence } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { required } from "#src/core/util/required.ts";
import type { AppliedRemedy, Fit } from "./fit-load.ts";

/**
 * Lists a step's changes in the order that they're due. A gradual change, such as a vendor's quota, appears only in
 * the step that starts it, with its size at the end of the plan.
 */
export function changesOf(fits: readonly Fit[], step: number): readonly AppliedRemedy[] {
  const all = fits.flatMap(({ applied }, index) => applied.map((each) => ({ ...each, index })));
  const listed = all.filter(({ remedy, index }) => !isRoutine(remedy) && (isGradual(remedy) || index === step));
  const { trial } = required(fits.at(-1), "step");
  const end = new RemedyContext(trial);
  const changes = [...groupBy(listed, lineKey).values()].flatMap((group) => {
    if (group[0]?.index !== step) return [];
    const first = required(
      minBy(group, ({ dueAt }) => dueAt),
      "remedy",
    );
    const finals = [...groupBy(group, changeKey).values()].map((same) => finalText(same, end));
    const { type, tradeOff } = finals.find((each) => each.type === "quota") ?? required(finals[0], "remedy");
    const horizon = `${type === "quota" ? ", enough for" : " by"} ${formatMultiple(trial.load)}`;
    const followsLoad = isGradual(first.remedy) && trial.load > 1;
    const title = joinTitles(finals) + (followsLoad ? horizon : "");
    return { ...first, remedy: { ...first.remedy, type, title, tradeOff } };
  });
  // Components that share a quota each ask for it.
  return changes
    .sort(ascending(({ remedy, dueAt }) => (remedy.type === "redundancy" ? 0 : dueAt)))
    .filter(({ remedy }, index) => changes.findIndex((other) => other.remedy.title === remedy.title) === index);
}

/** Whether a vendor's units need approval depends on the final size of everything that shares the quota. */
function finalText(changes: readonly AppliedRemedy[], end: RemedyContext): RemedyText {
  const final = finalChange(changes.map(({ remedy }) => remedy));
  const need = changes[0]?.need;
  if (!need || final.type !== "units") return final;
  return addUnits(end, end.node(need.node), { ...need, utilization: need.target }) ?? final;
}

/** All of a vendor's limits are one line. */
function lineKey(change: AppliedRemedy): string {
  const { type } = change.remedy;
  return type === "quota" || type === "units" ? `vendor ${membersOf(change.remedy)[0]}` : changeKey(change);
}

/** Joins titles that differ only in their amounts: "Scale Orders to 10 read units and 5 write units". */
function joinTitles(texts: readonly RemedyText[]): string {
  const { title, amount } = required(texts[0], "remedy");
  const isAlike = (other: RemedyText): boolean => other.title.replace(other.amount ?? "", amount ?? "") === title;
  if (amount !== undefined && texts.every(isAlike))
    return title.replace(amount, joinWithAnd(unique(texts.flatMap((text) => text.amount ?? []))));
  const others = unique(texts.map((text) => text.title)).slice(1);
  return joinWithAnd([title, ...others.map(inSentence)]);
}
