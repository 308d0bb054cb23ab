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
    const title = joinTitles(unique(finals.map((each) => each.title))) + (followsLoad ? horizon : "");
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

/** Joins titles around the words that they share: "Request 10 read units and 5 write units for Orders". */
function joinTitles(titles: readonly string[]): string {
  const [first = "", ...others] = titles;
  const start = /^\D*/.exec(first)?.[0] ?? "";
  const end = first.includes(" for ") ? first.slice(first.indexOf(" for ")) : "";
  if (
    !others.every((title) => title.startsWith(start) && title.endsWith(end)) ||
    end.length + start.length > first.length
  )
    return joinWithAnd([first, ...others.map(inSentence)]);
  return start + joinWithAnd(titles.map((title) => title.slice(start.length, title.length - end.length))) + end;
}
