import { catalog } from "#library/catalog.ts";
import type { Settings } from "#src/core/design/document.ts";
import type { ImportedComponent, ImportedSizes } from "../../import/imported-graph.ts";
import { parseCallOptions } from "../../text-syntax/read-label.ts";
import { parseLabel } from "./label.ts";

/** The IDs of the component types, by title. */
export const kindsByTitle: ReadonlyMap<string, string> = new Map(
  [...catalog.values()].map(({ id, title }) => [title, id]),
);

export const splitClauses = (details: string): readonly string[] => details.split(/, | × /);

/** Splits a Mermaid label that Plimsoll exported into the name and the clauses of its small text. */
export function splitExportedLabel(label: string): { readonly name: string; readonly clauses: readonly string[] } {
  const [name = "", small = ""] = label.split("<small>");
  return {
    name: parseLabel(name),
    clauses: splitClauses(parseLabel(small)),
  };
}

/** Counts in a caption that aren't part of a component's size. */
const otherNouns = /^(?:primary|virtual nodes?|hops?|locks?|IOPS)$/;

/** Reads the counts and the hit rate in a component's details, such as "Relational database, 8 shards × 2 replicas". */
export function readCaption(details: readonly string[]): Pick<ImportedComponent, "sizes" | "settings"> {
  const clauses = details.slice(kindsByTitle.has(details[0] ?? "") ? 1 : 0);
  const hitRate = clauses.flatMap((clause) => /^([\d.]{1,9})% hit rate$/.exec(clause)?.[1] ?? [])[0];
  const sizes = clauses.map((clause, index) =>
    readCount(clause, index === 0 || /shards?$/.test(clauses[index - 1] ?? "")),
  );
  return {
    sizes: Object.assign({}, ...sizes),
    ...(hitRate !== undefined && { settings: { hitRatio: Number(hitRate) / 100 } }),
  };
}

function readCount(clause: string, canBeInstances: boolean): ImportedSizes {
  const [, digits, maxDigits, noun = ""] = /^(\d[\d,]{0,8})(?: to ([\d,]{1,9}))? ([a-zA-Z ]{1,30})$/.exec(clause) ?? [];
  if (digits === undefined || otherNouns.test(noun)) return {};
  const count = Number(digits.replaceAll(",", ""));
  if (/^(?:shard|partition)/.test(noun)) return { shards: count };
  if (noun.startsWith("standby")) return { standbys: count };
  if (noun.startsWith("replica")) return { readReplicas: count };
  if (!canBeInstances) return {};
  if (maxDigits === undefined) return { instances: count };
  return { instances: count, autoscaling: { min: count, max: Number(maxDigits.replaceAll(",", "")) } };
}

const conditions: Readonly<Record<string, string>> = {
  "reads only": "read",
  "writes only": "write",
  "every request": "always",
  fallback: "fallback",
};

/** Reads a connection's conditions, such as "writes only, timeout 2 s". Skips clauses that are only descriptive. */
export function readConditions(clauses: readonly string[]): Settings {
  return Object.assign({}, ...clauses.map(readCondition));
}

function readCondition(clause: string): Settings {
  if (Object.hasOwn(conditions, clause)) return { condition: conditions[clause] ?? "always" };
  if (clause === "optional") return { optional: true };
  if (clause === "transaction") return { transaction: true };
  if (clause === "replication") return { mode: "replication" };
  const percentage = /^([\d.]{1,12})% of requests$/.exec(clause)?.[1];
  if (percentage !== undefined) return { calls: Number((Number(percentage) / 100).toPrecision(12)) };
  const options = clause
    .replace(/^batched ×/, "batch ")
    .replace(/^([\d,.]{1,12}) per request$/, (_, count: string) => `x${count.replaceAll(",", "")}`);
  return parseCallOptions(options)?.settings ?? {};
}
