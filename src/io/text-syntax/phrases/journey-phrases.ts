import { priorities, type Settings } from "#src/core/design/document.ts";
import { amountOf } from "#src/core/util/amounts/read-number.ts";
import { fixedPhrase, type TextPhrase } from "../facts/text-phrase.ts";
import { duration, toMs } from "../facts/value-patterns.ts";
import { labeledSuffixes, rateNumber } from "../read-amounts.ts";
import { suffix } from "../read-suffixes.ts";

/** Defines "priority: high", which can also be written "high priority". */
function choicePhrase(key: string, value: string, meaning: string, ...otherSpellings: readonly string[]): TextPhrase {
  const pattern = [`${value}[ -]${key}`, `${key}(?: ?[:=] ?| )${value}`, ...otherSpellings].join("|");
  return fixedPhrase(`${key}: ${value}`, key, value, meaning, pattern);
}

/** The phrases of a journey's header, besides the rate and SLOs that a client also takes. Each key is a journey's field. */
export const journeyPhrases: readonly TextPhrase[] = [
  fixedPhrase("reads", "operation", "read", "The requests are reads", "reads?(?:[ -]only)?"),
  fixedPhrase("writes", "operation", "write", "The requests are writes", "writes?(?:[ -]only)?"),
  {
    text: "# users",
    sample: "200",
    key: "users",
    meaning: "Concurrent users, instead of a rate",
    suffixes: [
      suffix(String.raw`${rateNumber}\s(?:concurrent\s)?users?`, ([digits, multiple = ""]) => {
        const users = Math.round(amountOf(`${digits}${multiple}/s`, "/s") ?? 0);
        return users < 1 ? null : { users };
      }),
    ],
  },
  {
    text: "think time #",
    sample: "5s",
    key: "thinkTimeMs",
    meaning: "Pause between a user's requests",
    suffixes: labeledSuffixes<Settings>(String.raw`think(?:\stime)?`, duration, ([digits, unit]) => {
      const thinkTimeMs = toMs(digits, unit);
      return thinkTimeMs === null ? null : { thinkTimeMs };
    }),
  },
  choicePhrase("consistency", "strong", "Reads must see the latest write", "strongly consistent"),
  choicePhrase("consistency", "read-your-writes", "Users must see their own writes", "read-your-writes"),
  choicePhrase("consistency", "eventual", "Reads can be stale", "eventually consistent"),
  ...priorities.map((priority) => choicePhrase("priority", priority, "Rank under priority scheduling")),
];
