import { peakFactorOf } from "#src/analysis/compile/peak-rates.ts";
import { requiredRates } from "#src/analysis/compile/requirement-estimates.ts";
import { setPrices, setRequirements } from "#src/core/design/commands/design-commands.ts";
import type { Settings } from "#src/core/design/document.ts";
import { priceListNames } from "#src/core/design/prices.ts";
import { defaultRequirements, requirementFields } from "#src/core/design/requirements.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Cursor } from "../cursor.ts";
import type { Draft } from "../design-draft.ts";
import { type Amounts, errorWarning, type Fact, type ParsedNode, type ParsedText, type Warn } from "../parsed-text.ts";
import { commentMark } from "../tokens.ts";
import { type PairField, readPair } from "./setting-pairs.ts";
import { duration, toMs } from "./value-patterns.ts";

const priceFields: readonly PairField[] = [
  { name: "discount", title: "Discount", unit: "ratio" },
  {
    name: "list",
    title: "Prices",
    unit: "",
    choices: priceListNames.map((value) => ({ value, title: value === "google-cloud" ? "GCP" : value })),
  },
];
export const designFields: readonly PairField[] = [...requirementFields, ...priceFields];

const objectiveKeys = { rpo: "recoveryPointObjectiveMs", rto: "recoveryTimeObjectiveMs" } as const;

/** These facts describe the design, even after a component's name. */
const designKeys = ["discount", "dailyActiveUsers", "requestsPerUserPerDay", ...Object.values(objectiveKeys)];

/** An estimate for an app that people open a few times a day. */
const assumedRequestsPerUser = 20;

const objective = new RegExp(
  String.raw`([ \t]{0,16})((rpo|rto)(?: ?[:=<≤] ?| )${duration})(?=[ \t]{0,16}(?:[;\r\n]|${commentMark}|$|, ?r[pt]o\b))`,
  "iy",
);

/** Consumes a statement such as "rpo: 5 min". Returns null without advancing if there's none. */
export function takeObjective(cursor: Cursor): Fact | null {
  const [whole = "", indent = "", text = "", label = "", amount, unit] = cursor.matchSticky(objective) ?? [];
  const value = text === "" ? null : toMs(amount, unit);
  if (value === null) return null;
  const at = { from: cursor.offset + indent.length, to: cursor.offset + whole.length };
  cursor.offset = at.to;
  return { text, at, key: /rpo/i.test(label) ? objectiveKeys.rpo : objectiveKeys.rto, value };
}

/** Returns true for "design (3 zones)", and for zones or a discount with no name. */
export function isAboutDesign(
  { name, isQuoted, typeText }: Pick<ParsedNode, "name" | "isQuoted" | "typeText">,
  { facts, ...others }: Amounts,
): boolean {
  if (facts === undefined || isQuoted || typeText !== undefined || hasKeys(others)) return false;
  return (
    /^design$/i.test(name) ||
    (name === "" && facts.every(({ key }) => ["zones", "multiZone", "discount"].includes(key)))
  );
}

/** Applies the facts about the whole design. Returns the components without them, and with a rate for "10M DAU". */
export function planDesignFacts(
  { nodes, facts = [] }: Pick<ParsedText, "nodes" | "facts">,
  draft: Draft,
  warn: Warn,
): readonly ParsedNode[] {
  for (const fact of facts) applyFact(fact, draft, warn);
  let totalUsers = 0;
  return nodes.map((node) => {
    const own = node.facts?.filter(({ key, isPair }) => !isPair && designKeys.includes(key)) ?? [];
    if (own.length === 0) return node;
    const users = own.findLast(({ key }) => key === "dailyActiveUsers");
    totalUsers += Number(users?.value ?? 0);
    for (const fact of own) applyFact(fact === users ? { ...fact, value: totalUsers } : fact, draft, warn);
    const rest = { ...node, facts: node.facts?.filter((fact) => !own.includes(fact)) ?? [] };
    if (users === undefined || node.rates !== undefined) return rest;
    return { ...rest, rates: [{ operation: "read", perSecond: peakRateOf(users, draft, warn), isTotal: true }] };
  });
}

/** A design stores peak rates. If the text sets requirements that give a peak factor, "1M/day" must still bill 1M a day. */
export function withPeakRates(parsed: ParsedText, draft: Draft): ParsedText {
  const factor = peakFactorOf({ ...draft.design, journeys: new Map(), requirements: draft.fields.requirements ?? {} });
  if (factor === 1) return parsed;
  const nodes = parsed.nodes.map((node) => {
    const rates = node.rates?.map((rate) => (rate.isMean ? { ...rate, perSecond: factor * rate.perSecond } : rate));
    return rates === undefined ? node : { ...node, rates };
  });
  const journeys = parsed.journeys?.map((journey) =>
    journey.isMean ? { ...journey, ratePerSecond: factor * (journey.ratePerSecond ?? 0) } : journey,
  );
  return { ...parsed, nodes, ...(journeys && { journeys }) };
}

function peakRateOf(users: Fact, draft: Draft, warn: Warn): number {
  const { requestsPerUserPerDay, peakFactor = defaultRequirements.peakFactor } = draft.design.requirements;
  if (requestsPerUserPerDay === undefined) {
    applyFact({ ...users, key: "requestsPerUserPerDay", value: assumedRequestsPerUser }, draft, warn);
    const text = `“${users.text}” assumes ${assumedRequestsPerUser} requests per user per day, and a peak of ${peakFactor}× the average. To set your own, add “50 requests per user”.`;
    warn({ at: users.at ?? { from: 0, to: 0 }, text, isNote: true });
  }
  const rates = requiredRates({ ...draft.design.requirements, dailyActiveUsers: Number(users.value) });
  return roundToDigits(rates?.peakPerSecond ?? 0, 12);
}

function applyFact(fact: Fact, draft: Draft, warn: Warn): void {
  const { key, value, text, at = { from: 0, to: 0 } } = fact;
  const read = fact.isPair
    ? readPair(fact, designFields, "A design", at)
    : succeed<Settings>(key === "multiZone" ? { zones: value ? 2 : 1 } : { [key]: value });
  if (!read.ok) return void warn(read.problem);
  const field = designFields.find(({ name }) => name in read.value);
  if (field === undefined) return void warn({ at, text: `“${text}” is ignored. Write it after a component's name.` });
  const { design } = draft;
  const table = priceFields.includes(field) ? "prices" : "requirements";
  const values = { ...design[table], ...read.value };
  const result =
    table === "prices" ? setPrices(design, { prices: values }) : setRequirements(design, { requirements: values });
  if (result.ok) draft.fields = { ...draft.fields, [table]: values };
  else warn(errorWarning(at, { message: `“${text}” is ignored.`, expected: result.problem.expected }));
}
