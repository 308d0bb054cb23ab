import { sumBy } from "#src/core/util/collections.ts";

/** A block such as `loop`, `par`, or `alt`. */
export interface Block {
  readonly keyword: string;
  readonly branches: Branch[];
  /** In a parallel block, the order of each caller's first call. */
  readonly orders: Map<string, number>;
}

export interface Branch {
  readonly block: Block;
  readonly label: string;
  /** The participants that make calls in the branch. */
  readonly callers: Set<string>;
}

export interface BranchMeaning {
  /** Mean runs each time that the block runs and the condition is met. */
  readonly runs: number;
  readonly retries?: number;
  readonly condition?: "hit" | "miss" | "fallback";
  /** Set if `runs` is an assumption. */
  readonly warning?: string;
}

const loopCount =
  /^(\d{1,9}(?:\.\d{1,9})?) times$|(?:^|\b(?:for|to|x)\s?|[×.])(\d{1,4})$|\b(\d{1,4}) ?(?:[x×]|(?!(?:ms|sec|min|hour|day)s?\b|second|minute)[a-z]{3,})/i;
/** A percentage in a comparison, as in "discount > 20%", isn't a share of the requests. */
const percentage = /(?:^|[(,:] ?)(\d{1,3}(?:\.\d{1,12})?(?:e-\d+)?) ?%/;
const failure = /\b(?:error|fail|invalid|unauthori[sz]ed|denied|declin|reject|time[sd]? ?out|exception)/i;
const failureShare = 0.01;

/** Reads how often each branch of a finished block runs. */
export function readBlock({ keyword, branches }: Block): readonly BranchMeaning[] {
  if (keyword === "loop") return branches.map(({ label }) => readLoop(label));
  if (!["alt", "opt", "break", "critical"].includes(keyword)) return branches.map(() => ({ runs: 1 }));
  const conditions = branches.map(({ label }) => conditionOf(label));
  const opposite = conditions.includes("hit") ? "miss" : conditions.includes("miss") ? "hit" : undefined;
  const known = branches.map(({ label, callers }, index): BranchMeaning | null => {
    const condition = conditions[index] ?? opposite;
    if (condition !== undefined) return { runs: 1, condition };
    const percent = percentage.exec(label)?.[1];
    if (percent !== undefined) return { runs: Math.min(1, Number(percent) / 100) };
    if (callers.size === 0) return { runs: 0 };
    const isFailure =
      keyword === "critical" ? index > 0 : failure.test(label) && !/\b(?:no|not|without)\b/i.test(label);
    const warning = "An error branch has no percentage, so it gets 1% of the requests. Change that in the text pane.";
    return isFailure || keyword === "break" ? { runs: failureShare, warning } : null;
  });
  const count = known.filter((meaning) => meaning === null).length;
  const taken = sumBy(known, (meaning) => (meaning?.condition ? 0 : (meaning?.runs ?? 0)));
  const effect =
    count > 1
      ? "Alternatives without percentages share the requests equally"
      : "An optional block without a percentage always runs";
  const warning = `${effect}. Change that in the text pane.`;
  const rest = { runs: Math.max(0, 1 - taken) / count, ...((count > 1 || keyword === "opt") && { warning }) };
  return known.map((meaning) => meaning ?? rest);
}

function conditionOf(label: string): BranchMeaning["condition"] {
  if (/\bmiss\b|\b(?:not |un)cached|\bnot (?:found )?in (?:the )?cache/i.test(label)) return "miss";
  if (/(?:^|\b(?:cache|on|if) )hit\b|\bcached\b|\bin (?:the )?cache/i.test(label)) return "hit";
  return /^(?:as a )?fallback$/i.test(label) ? "fallback" : undefined;
}

function readLoop(label: string): BranchMeaning {
  const found = loopCount.exec(label);
  if (found === null)
    return { runs: 1, warning: "This loop has no count, so its calls are counted once. Set calls per request later." };
  const count = Math.max(1, Number(found[1] ?? found[2] ?? found[3]));
  if (!/retr[yi]|attempt/i.test(label)) return { runs: count };
  return { runs: 1, retries: Math.min(100, /attempt/i.test(label) ? count - 1 : count) };
}
