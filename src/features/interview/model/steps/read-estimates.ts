import type { Design } from "#src/core/design/document.ts";
import { isSubset } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import type { Question } from "../questions/question.ts";
import type { EstimateUnit } from "../round/estimates.ts";
import { clearBest } from "./match-journey.ts";
import { stemsOf } from "./match-topics.ts";
import { parseEstimate } from "./parse-estimate.ts";
import { noteLines } from "./scope-notes.ts";

type Wanted = Pick<Question["numbers"][number], "id" | "asks" | "unit">;

/** Returns the values in the Estimates note by ID. A value is null if its line can't be read. */
export function readEstimates(design: Design, wanted: readonly Wanted[]): ReadonlyMap<string, number | null> {
  const values = new Map<string, number | null>();
  // A calculation can continue on the next line.
  for (const line of noteLines(design, "Estimates")
    .join("\n")
    .split(/(?<!:)\n(?!=)|\n(?=.*:|[a-z])/i)) {
    const prefilled = wanted.find(({ asks }) => line.startsWith(`${asks}:`));
    const label = prefilled?.asks ?? line.replace(/[:=≈~].*/s, "");
    const match = prefilled ?? matchLabel(label, wanted);
    const text = line.slice(label.length + 1);
    const isFilled = prefilled ? /[\p{L}\d]/u.test(text) : /\d/.test(text);
    if (match && isFilled && (prefilled || !values.has(match.id))) values.set(match.id, readValue(text, match.unit));
  }
  return values;
}

/** Every word must fit, so that "Average writes" or "Writes per day" isn't taken for the peak rate. */
function matchLabel(label: string, wanted: readonly Wanted[]): Wanted | undefined {
  const stems = stemsOf(label);
  return clearBest(wanted, ({ asks, unit }) => {
    const known = stemsOf(`${asks} ${unit === "per second" ? "peak qps rps tps rate sec second" : "total"}`);
    return isSubset(stems, known) ? stems.length : 0;
  });
}

/** Matches the start of "4 to 5 TB", "4–5 TB", and "between 4 TB and 5 TB". */
const rangeStart = /\bbetween (\d[^=]*?) and (?=\d)|(\d(?: ?[a-z/]+)?)(?: to | ?[–—] ?)(?=\d)/gi;

/** Reads the last result of a line such as "1M drivers / 4 s = about 250k updates/s, so shard it". */
export function readValue(text: string, unit: EstimateUnit): number | null {
  const isUnit = (word: string): boolean => parseEstimate(`1 * 1 ${word}`, unit).ok;
  const clauses = text.split(/[,;] (?!.*=)/);
  const steps = (clauses.find((clause) => /peak/i.test(clause)) ?? text.replace(/[,;] (?!.*=).*/s, ""))
    .replace(/(?:->|→|=>) ?\d+ [\w ]*(?:node|shard|server|instance).*/is, "")
    .replace(/(?:[,;.] |\s)(?:so|which|because)\b[^=]*|(?<=[^\s*/+x×(=-] )\([^()]*\)$/gis, "")
    .replace(rangeStart, "$1$2-")
    .replace(/\b(?:an?|every) (?=\d|sec|min|hour|day|month|year)/gi, "per ")
    .replace(/(?:\/ ?|\bper )?\b(?!per\b|x\b)([a-z]+)\b/gi, (whole, word) => (isUnit(word) ? whole : ""))
    .split(/=>?|≈|->|→/);
  const result = steps.findLast((step) => /\d/.test(step)) ?? "";
  const amount = result
    .replace(/~|[.?]\s*$|(?<=^[\s\d.~]+)%\s*$/g, "")
    .replace(/\s+/g, " ")
    .trim();
  // Without spaces, a hyphen isn't a subtraction.
  const isCalculation = !/\d[a-z]*-\d/i.test(amount);
  return readRange(amount, unit) ?? (isCalculation ? valueOrNull(parseEstimate(amount, unit)) : null);
}

/** An estimate is judged by its ratio to the answer, so a range counts as the geometric mean of its ends. */
function readRange(text: string, unit: EstimateUnit): number | null {
  const [, low = "", lowUnit = "", high = "", highUnit = ""] =
    /^([\d.,]+)([a-z/ ]*)- ?([\d.,]+)([a-z/ ]*)$/i.exec(text) ?? [];
  const read = (amount: string): number => valueOrNull(parseEstimate(amount, unit)) ?? Number.NaN;
  const highest = read(high + highUnit);
  // "30-40k" starts at 30k, but "900-1.2k" starts at 900.
  const readings = lowUnit.trim() === "" ? [low + highUnit, low] : [low + lowUnit];
  const lowest = readings.map(read).find((value) => value > 0 && value < highest);
  return lowest === undefined ? null : Math.sqrt(lowest * highest);
}
