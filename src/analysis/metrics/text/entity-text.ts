import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { FilledBy, HolderGrowth, Staleness, StalenessDelay } from "#src/core/results/entity-report.ts";
import { formatBytes, formatCompactDuration, formatDays } from "#src/core/util/format.ts";

const formatAge = (ms: number): string => formatCompactDuration(ms, { digits: 2 });

/** Formats a staleness for a table cell: "Up to 30 s", "About 2 s", "Unbounded". */
export function formatStaleness(staleness: Staleness): string {
  switch (staleness.type) {
    case "current":
      return "Current";
    case "rare":
      return staleness.ms === null ? "Rarely stale" : `Rarely, up to ${formatAge(staleness.ms)}`;
    case "about":
      return `About ${formatAge(staleness.ms)}`;
    case "up-to":
      return `Up to ${formatAge(staleness.ms)}`;
    case "unbounded":
      return staleness.cause === "no-expiry" ? "Until evicted" : "Unbounded";
    case "not-checked":
      return "Not checked";
  }
}

/** Formats a staleness to follow an entity's name: "up to 30 s old". Empty if it's current or not checked. */
export function formatCopyAge(staleness: Staleness): string {
  switch (staleness.type) {
    case "about":
      return `about ${formatAge(staleness.ms)} behind`;
    case "up-to":
    case "rare":
      return staleness.ms === null ? "" : `up to ${formatAge(staleness.ms)} old`;
    case "unbounded":
      return { backlog: "falling behind", "no-expiry": "never expires", "never-filled": "never written" }[
        staleness.cause
      ];
    default:
      return "";
  }
}

/** Gives the cause of a staleness, without a period: "40 ms through Indexer + 1 s refresh of Search". */
export function explainStaleness(design: Design, staleness: Staleness): string {
  switch (staleness.type) {
    case "about":
    case "up-to":
      return staleness.delays.map((delay) => describeDelay(design, delay)).join(" + ");
    case "rare":
      return `Writes invalidate ${nodeName(design, staleness.node)}, but a slow read can put an old value back`;
    case "unbounded": {
      const name = nodeName(design, staleness.node);
      return {
        backlog: `${name} can't keep up with the writes`,
        "no-expiry": `${name} has no TTL, and no write invalidates it`,
        "never-filled": `No write reaches ${name}`,
      }[staleness.cause];
    }
    case "not-checked":
      return staleness.cause === undefined ? "" : notCheckedCauses[staleness.cause];
    case "current":
      return "";
  }
}

const notCheckedCauses = {
  "no-writer": "No journey writes this data",
  "mixed-writers": "It gets both direct and queued writes. List the entities that it holds to check each one",
  "some-writers": "Only some of the journeys that write this data reach it",
};

const delayTerms = {
  replication: "replication to",
  consumer: "through",
  batch: "to fill a batch in",
  refresh: "refresh of",
  ttl: "TTL of",
};

function describeDelay(design: Design, { node, cause, ms, isHeldBack }: StalenessDelay): string {
  const scope = isHeldBack ? " while an overload upstream holds back messages" : "";
  return `${formatAge(ms)} ${delayTerms[cause]} ${nodeName(design, node)}${scope}`;
}

/** Names what puts data in a store: "Indexer", "Cache misses", "Replication from Orders DB". */
export function formatFilledBy(design: Design, filledBy: FilledBy): string {
  switch (filledBy.type) {
    case "writes":
    case "consumer":
      return nodeName(design, filledBy.node);
    case "replication":
      return `Replication from ${nodeName(design, filledBy.node)}`;
    case "misses":
      return "Cache misses";
    case "nothing":
      return "Nothing";
    case "not-checked":
      return "Not checked";
  }
}

/** Formats a growth as "3.2 TB/year", or as "260 GB retained" if the records expire. */
export function formatGrowth({ bytesPerYear, retainedBytes }: HolderGrowth): string {
  return retainedBytes === null
    ? `${formatBytes(bytesPerYear, { digits: 2 })}/year`
    : `${formatBytes(retainedBytes, { digits: 2 })} retained`;
}

/** Says when a store's disk fills: "Disk full in 41 days". Empty if it never does. */
export function describeDiskLimit({ fullAfterDays }: Pick<HolderGrowth, "fullAfterDays">): string {
  if (fullAfterDays === null) return "";
  return fullAfterDays === 0 ? "Disk full now" : `Disk full in ${formatDays(fullAfterDays)}`;
}
