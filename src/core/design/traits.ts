import * as v from "valibot";
import { flag, recordOf } from "./schema-builders.ts";

/** The traits that each table's records can have. Designs store these IDs, and docs/reference/design-file.md describes them. */
export const traitIds = {
  nodes: [
    "inMemory",
    "boundedKeys",
    "expiringLog",
    "changeCapture",
    "polling",
    "outbox",
    "deduplicates",
    "watchdog",
    "scrapes",
    "servesPages",
    "confirmedWrites",
    "fleet",
    "durable",
    "distributed",
    "partitioned",
    "appendOnly",
    "vectorSearch",
    "caches",
    "staticContent",
    "persistentConnections",
    "gateway",
    "rateLimiting",
    "clientSide",
    "notifies",
  ],
  edges: [
    "expiringLog",
    "changeCapture",
    "polling",
    "outbox",
    "deduplicates",
    "watchdog",
    "scrapes",
    "staticContent",
    "persistentConnections",
    "guarded",
    "failsOpen",
    "changesState",
  ],
  journeys: ["staticContent", "confirmedWrites"],
} as const;

export type TraitTable = keyof typeof traitIds;

export type TraitId<Table extends TraitTable = TraitTable> = (typeof traitIds)[Table][number];

/** The traits that the user set or confirmed. Inference guesses the others from the name, so read them with `hasTrait`. */
export type Traits = { readonly [Id in TraitId]?: boolean };

export function traitsSchema(table: TraitTable): v.GenericSchema<unknown, Traits> {
  return recordOf(Object.fromEntries(traitIds[table].map((id) => [id, v.exactOptional(flag)])));
}
