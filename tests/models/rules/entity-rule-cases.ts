import { client, type DesignText, type EdgeText } from "../design-reports.ts";
import type { RuleCase } from "./test-rules.ts";

interface Shop {
  /** The stores that hold Order besides the database. The other stores hold Invoice. */
  readonly copies?: readonly string[];
  /** The connections besides the API's writes to the database. */
  readonly edges: readonly EdgeText[];
  readonly consistency?: string;
}

const onWrite = { condition: "write" };
const onRead = { condition: "read" };

/** An API writes orders to `db` at 10 req/s, and reads them at 40 req/s. */
function shop({ copies = [], edges, consistency = "eventual" }: Shop): DesignText {
  const uses = [{ entity: "order" }];
  const hasStream = edges.some(([source]) => source === "log");
  const stream: DesignText["nodes"] = [
    ["log", "stream"],
    ["copier", "worker"],
  ];
  return {
    nodes: [
      client,
      ["api", "service"],
      ["db", "relational-database"],
      ["docs", "document-store"],
      ...(hasStream ? stream : []),
    ],
    edges: [["client", "api"], ["api", "db", onWrite, "save"], ...edges],
    entities: [
      { id: "order", store: "db", otherStores: copies },
      ...(copies.length === 0 ? [{ id: "invoice", store: "docs" }] : []),
    ],
    journeys: [
      { id: "buy", source: "client", operation: "write", ratePerSecond: 10, uses },
      { id: "view", source: "client", ratePerSecond: 40, uses, consistency },
    ],
  };
}

const changeStream: readonly EdgeText[] = [
  ["db", "log", onWrite],
  ["log", "copier"],
  ["copier", "docs"],
];
const readsDocs: EdgeText = ["api", "docs", onRead];
const readsDatabase: EdgeText = ["api", "db", onRead];
const fallsBack: readonly EdgeText[] = [readsDatabase, ["api", "docs", { condition: "fallback" }]];
const streamedCopy = { copies: ["docs"], edges: [readsDocs, ...changeStream] };

/** Orders are also canceled at 5 req/s. `calls` says which journeys publish to the stream that fills the copy. */
function withCancellations(calls: Readonly<Record<string, number>>): DesignText {
  const published: EdgeText = ["api", "log", { calls }];
  const design = shop({ copies: ["docs"], edges: [readsDocs, published, ["log", "copier"], ["copier", "docs"]] });
  const cancel = { id: "cancel", source: "client", operation: "write", ratePerSecond: 5, uses: [{ entity: "order" }] };
  return { ...design, journeys: [...(design.journeys ?? []), cancel] };
}

export const entityRuleCases: Readonly<Record<string, RuleCase>> = {
  "structure.never-filled": {
    fires: shop({ copies: ["docs"], edges: [readsDocs] }),
    evidence: { entity: "order", readsPerSecond: 40 },
    silent: shop(streamedCopy),
  },
  "structure.missed-writes": {
    fires: withCancellations({ buy: 1 }),
    evidence: { entity: "order", writesPerSecond: 5 },
    silent: withCancellations({ buy: 1, cancel: 1 }),
  },
  "structure.no-holder": {
    fires: shop({ edges: [readsDocs] }),
    evidence: { entity: "order", requestsPerSecond: 40 },
    silent: shop({ edges: [readsDatabase] }),
  },
  "structure.empty-fallback": {
    fires: shop({ edges: fallsBack }),
    evidence: { entity: "order", readsPerSecond: 40 },
    silent: shop({ copies: ["docs"], edges: [...fallsBack, ...changeStream] }),
  },
  "structure.stale-read": {
    fires: shop({ ...streamedCopy, consistency: "read-your-writes" }),
    evidence: { entity: "order", readsPerSecond: 40 },
    silent: shop(streamedCopy),
  },
};
