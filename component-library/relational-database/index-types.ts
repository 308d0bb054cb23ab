import * as v from "valibot";
import {
  byDefinition,
  choice,
  estimate,
  published,
  quantity,
  ratioRange,
  toggle,
} from "#src/core/design/setting-builders.ts";
import { sumBy } from "#src/core/util/collections.ts";

const commonOptions = { group: "Index types", advanced: true } as const;

function readRatioSetting(title: string, help: string) {
  return quantity({
    ...commonOptions,
    title,
    help,
    ...ratioRange,
    default: 0,
    source: byDefinition,
  });
}

/** Write cost of each specialized index, as a multiple of one B-tree. */
const indexWriteCosts = { laterColumnIndex: 1, fullTextIndex: 5, spatialIndex: 2 } as const;

/** The query mix and available indexes. All remaining reads are equality lookups, which any index supports. */
export const indexSettings = v.object({
  indexKind: choice({
    ...commonOptions,
    title: "Index type",
    default: "b-tree",
    choices: [
      { value: "b-tree", title: "B-tree: equality, ranges, and sorting" },
      { value: "hash", title: "Hash: equality only" },
    ],
    help: "Hash indexes are unordered, so range queries scan the whole table.",
    source: published(
      "PostgreSQL documentation, Index Types: B-tree is the default, and hash indexes support only equality.",
      "vendor",
      "2026-12",
    ),
  }),
  rangeReadRatio: readRatioSetting(
    "Range queries",
    "Percentage of reads that filter by range or sort. They require a B-tree index.",
  ),
  laterColumnReadRatio: readRatioSetting(
    "Non-leading column queries",
    "Percentage of reads that filter on a composite index column without the columns to its left. They require a separate index.",
  ),
  laterColumnIndex: toggle({
    ...commonOptions,
    title: "Index on the non-leading column",
    default: false,
    help: "Supports non-leading column queries. Adds the cost of one index to every write.",
  }),
  textReadRatio: readRatioSetting(
    "Full-text queries",
    "Percentage of reads that search text. They require a full-text index.",
  ),
  fullTextIndex: toggle({
    ...commonOptions,
    title: "Full-text index",
    default: false,
    help: `Supports full-text queries. Adds the cost of ${indexWriteCosts.fullTextIndex} indexes to every write.`,
    source: estimate("A short text needs one index entry per word, written in a batch."),
  }),
  spatialReadRatio: readRatioSetting(
    "Spatial queries",
    "Percentage of reads that search by proximity or area. They require a spatial index.",
  ),
  spatialIndex: toggle({
    ...commonOptions,
    title: "Spatial index",
    default: false,
    help: `Supports spatial queries. Adds the cost of ${indexWriteCosts.spatialIndex} indexes to every write.`,
    source: estimate("An insert compares and expands bounding boxes at each level of the tree."),
  }),
});

type IndexSettings = v.InferOutput<typeof indexSettings>;

const indexRequirements = [
  {
    ratioSetting: "rangeReadRatio",
    queryType: "range",
    index: "a B-tree index",
    setting: "indexKind",
    value: "b-tree",
  },
  {
    ratioSetting: "laterColumnReadRatio",
    queryType: "non-leading column",
    index: "an index on the non-leading column",
    setting: "laterColumnIndex",
    value: true,
  },
  {
    ratioSetting: "textReadRatio",
    queryType: "full-text",
    index: "a full-text index",
    setting: "fullTextIndex",
    value: true,
  },
  {
    ratioSetting: "spatialReadRatio",
    queryType: "spatial",
    index: "a spatial index",
    setting: "spatialIndex",
    value: true,
  },
] as const;

/** Returns the query types that have traffic but no usable index, each with the setting that adds one. */
export function findMissingIndexes(settings: IndexSettings): readonly (typeof indexRequirements)[number][] {
  return indexRequirements.filter(
    ({ ratioSetting, setting, value }) => settings[ratioSetting] > 0 && settings[setting] !== value,
  );
}

/** Returns the fraction of reads that lack the index type they require. */
export function unindexedReadFraction(settings: IndexSettings): number {
  return Math.min(
    1,
    sumBy(findMissingIndexes(settings), ({ ratioSetting }) => settings[ratioSetting]),
  );
}

/** Returns the total write cost of the enabled specialized indexes, as a multiple of one B-tree. */
export function specializedIndexCost(settings: IndexSettings): number {
  return sumBy(indexRequirements, ({ setting }) =>
    setting !== "indexKind" && settings[setting] ? indexWriteCosts[setting] : 0,
  );
}
