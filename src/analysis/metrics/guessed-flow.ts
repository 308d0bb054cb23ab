import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { journeySources } from "#src/core/design/queries.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { idsOf, lookUpAll, unique } from "#src/core/util/collections.ts";

interface GuessedFlow {
  /** The components whose share of the request rate is a guess. */
  readonly senders: readonly DesignNode[];
  /** The components that get no traffic, because the import found no caller. */
  readonly uncalled: readonly DesignNode[];
  readonly edges: readonly DesignEdge[];
  /** The sentence to show beside every verdict, or null if nothing is left to confirm. */
  readonly caveat: string | null;
}

const topics = {
  rate: "who sends the traffic",
  entry: "where traffic enters",
  caller: "who calls the idle components",
  call: "the inferred connections",
  shares: "how often each call is made",
};

/** Returns an import's guesses that the results depend on, and that the user hasn't confirmed. */
export function guessedFlowOf(design: Design, report: Pick<HeadlineReport, "edges" | "verdict">): GuessedFlow {
  const marked = (ids: readonly string[], mark: DesignNode["unconfirmed"]) =>
    lookUpAll(design.nodes, ids).filter(({ unconfirmed }) => unconfirmed === mark);
  const senders = marked(unique(journeySources(design)), "rate");
  const { reached, unreached } = report.verdict.coverage;
  const uncalled = marked(reached > 0 ? unreached : [], "caller");
  const used = report.edges.filter(({ demandPerSecond }) => demandPerSecond > 0);
  const edges = lookUpAll(design.edges, idsOf(used)).filter(({ unconfirmed }) => unconfirmed);
  const open = [...senders, ...uncalled, ...edges];
  const [, topic] = Object.entries(topics).find(([mark]) => open.some(({ unconfirmed }) => unconfirmed === mark)) ?? [];
  return { senders, uncalled, edges, caveat: topic ? `The flow is guessed: confirm ${topic}.` : null };
}
