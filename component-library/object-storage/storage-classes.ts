import * as v from "valibot";
import { type MonthlyUsage, type ResourceUse, storageOf, trafficOf } from "#src/core/component-api/cost.ts";
import {
  byDefinition,
  choice,
  estimate,
  optionalQuantity,
  published,
  quantity,
  ratioRange,
} from "#src/core/design/setting-builders.ts";

const group = "Storage tiering";

export const storageClassSettings = v.object({
  oldClass: choice({
    title: "Cold storage class",
    default: "standard",
    choices: [
      { value: "standard", title: "Standard" },
      { value: "infrequent", title: "Infrequent access" },
      { value: "archive", title: "Archive (Glacier)" },
      { value: "deep-archive", title: "Deep archive" },
    ],
    help: "The class that a lifecycle rule moves rarely read objects to. Colder classes cost less to store but charge for retrieval. Standard turns tiering off.",
    group,
    advanced: true,
  }),
  oldBytesRatio: quantity({
    title: "Data in cold storage",
    ...ratioRange,
    default: 0.8,
    help: "Percentage of stored bytes in the cold storage class.",
    source: estimate("Assumes that 20% of the data gets most reads (Pareto principle) and the rest is cold."),
    group,
    advanced: true,
  }),
  oldReadRatio: quantity({
    title: "Reads from cold storage",
    ...ratioRange,
    default: 0,
    help: "Percentage of reads that access cold objects. They're billed per GB and incur the retrieval time.",
    source: byDefinition,
    group,
    advanced: true,
  }),
  retrievalMinutes: optionalQuantity({
    title: "Retrieval time",
    unit: "minutes",
    minimum: 0,
    maximum: 1e5,
    help: "If not set, retrieval is immediate for infrequent access, 4 hours for archive, and 12 hours for deep archive.",
    source: published(
      "Amazon S3 archive retrieval options: 3 to 5 hours for Glacier Flexible Retrieval (1 to 5 minutes at a higher price), and up to 12 hours for Deep Archive.",
      "vendor",
      "2026-12",
    ),
    group,
    advanced: true,
  }),
});

type StorageClassSettings = v.InferOutput<typeof storageClassSettings>;

const defaultRetrievalMinutes = { infrequent: 0, archive: 240, "deep-archive": 720 } as const;

/** Returns the delay for reading an object from the cold storage class. */
export function retrievalMs({ oldClass, retrievalMinutes }: StorageClassSettings): number {
  return oldClass === "standard" ? 0 : (retrievalMinutes ?? defaultRetrievalMinutes[oldClass]) * 60_000;
}

/** Returns the billable storage per class, and the bytes retrieved from the cold class. */
export function storageByClass(
  { oldClass, oldBytesRatio, oldReadRatio }: StorageClassSettings,
  { storedBytes, bytes, reads, writes }: MonthlyUsage,
): readonly ResourceUse[] {
  if (oldClass === "standard") return [storageOf("object-storage", storedBytes)];
  const fractionOf = (total: number | null, fraction: number) =>
    fraction === 0 ? 0 : total === null ? null : total * fraction;
  return [
    storageOf("object-storage", fractionOf(storedBytes, 1 - oldBytesRatio)),
    storageOf(`${oldClass}-objects`, fractionOf(storedBytes, oldBytesRatio)),
    trafficOf(`${oldClass}-retrieval`, fractionOf(bytes, reads === 0 ? 0 : (oldReadRatio * reads) / (reads + writes))),
  ];
}
