export const hedgePattern: string = [
  "roughly|approx(?:imately|\\.)?|around|circa|nearly|almost|exactly|or so|up to|at (?:most|least)|on average",
  "mostly|mainly|usually|typically|normally|generally|currently|initially|ideally|preferably|hopefully|for now",
  "maybe|perhaps|probably|possibly|likely|estimated|assumed|expected|sustained|steady|bursty|spiky",
  "about(?= \\S+ (?:reads|writes|hit)\\b)",
].join("|");

/** These words qualify a value, and name no component. "about" can name a page, as in "home 90%, about 10%". */
const hedge = new RegExp(String.raw`(?<!\S)(?:${hedgePattern})(?!\S)`, "gi");

export interface SplitHedges {
  /** The text with spaces in place of the hedges, so that offsets stay valid. */
  readonly plain: string;
  readonly hedges: readonly { readonly text: string; readonly offset: number }[];
}

/** Separates words such as "roughly" and "mostly" from the rest of a text. */
export function splitHedges(text: string): SplitHedges {
  const hedges = Array.from(text.matchAll(hedge), (match) => ({ text: match[0], offset: match.index }));
  return { plain: text.replace(hedge, (words) => " ".repeat(words.length)), hedges };
}
