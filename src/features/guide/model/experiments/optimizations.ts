import type { OptimizationId } from "#src/analysis/what-if/optimization-experiment.ts";
import { formatPercent } from "#src/core/util/format.ts";

/** The text and traits of a design change that can reduce the load on a node. */
interface Optimization {
  /** A phrase that precedes the node's name, such as "adding a cache in front of". */
  readonly title: string;
  /** The text that tells the user what a design needs for this experiment, as a noun phrase. */
  readonly prerequisite: string;
  readonly formatAmount: (amount: number) => string;
  /** Set if the amount is a hit ratio, which users can't choose. */
  readonly isHitRatio?: true;
  /** Set if the optimization is worth recommending for lower latency alone, even on a node with spare capacity. */
  readonly reducesLatency?: true;
}

const formatHitRatio = (hitRatio: number) =>
  hitRatio === 0 ? "no cache hits" : `${formatPercent(hitRatio)} cache hits`;
const countFormatter = (noun: string) => (count: number) => `${count || "no"} ${noun}${count === 1 ? "" : "s"}`;

export const optimizations: Readonly<Record<OptimizationId, Optimization>> = {
  index: {
    title: "adding an index to",
    prerequisite: "a relational database with “Full table scans” above 0",
    formatAmount: (count) => (count === 0 ? "table scans" : "one index for all scans"),
    reducesLatency: true,
  },
  instances: {
    title: "scaling out",
    prerequisite: "a service with a fixed number of instances",
    formatAmount: countFormatter("instance"),
  },
  larger: {
    title: "scaling up",
    prerequisite: "a service or a database that can use a larger machine",
    formatAmount: countFormatter("vCPU"),
  },
  cache: {
    title: "adding a cache in front of",
    prerequisite: "a database that a service reads without a cache",
    formatAmount: formatHitRatio,
    isHitRatio: true,
    reducesLatency: true,
  },
  cdn: {
    title: "adding a CDN in front of",
    prerequisite: "a web server or object storage that serves clients without a CDN",
    formatAmount: formatHitRatio,
    isHitRatio: true,
    reducesLatency: true,
  },
  replicas: {
    title: "replicating",
    prerequisite: "a database whose primary serves all reads",
    formatAmount: countFormatter("replica"),
  },
  shards: {
    title: "sharding",
    prerequisite: "a database with one shard",
    formatAmount: countFormatter("shard"),
  },
};
