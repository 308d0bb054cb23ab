import { catalog } from "#library/catalog.ts";
import { productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import type { Settings } from "#src/core/design/document.ts";
import { parseStep } from "#src/core/design/text/parse-step.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { ImportedSizes } from "../../import/imported-graph.ts";
import { parseCallOptions } from "../../text-syntax/phrases/call-options.ts";
import type { Chart, ChartConnection, ChartNode } from "./chart.ts";
import { parseLabel, parseLabelLines } from "./label.ts";

/** The IDs of the component types, by title. */
export const kindsByTitle: ReadonlyMap<string, string> = new Map(
  [...catalog.values()].map(({ id, title }) => [title, id]),
);

export const splitClauses = (details: string): readonly string[] => details.split(/, |(?<=\D) × /);

interface ExportedLabel {
  readonly name: string;
  readonly subtitle: string;
  readonly clauses: readonly string[];
}

/**
 * Splits a Mermaid label that Plimsoll exported into the name, the lines below it, and the clauses of its details. The
 * details are a last line in brackets, or in earlier releases a `<small>` element.
 */
export function splitExportedLabel(label: string): ExportedLabel {
  const start = label.includes("<small>") ? "<small>" : /(?:^|<br>)\[(?=[^<]*\]$)/;
  const [text = "", details = ""] = label.split(start);
  const [name = "", ...below] = text.split("<br>");
  return {
    name: parseLabel(name),
    subtitle: below.flatMap(parseLabelLines).join("\n"),
    clauses: splitClauses(parseLabel(details.replace(/\]$/, ""))),
  };
}

/** Takes the step numbers out of an exported label, such as "(2b, 5) Read cart". */
export function splitStepNumbers(text: string): Pick<ChartConnection, "label" | "steps"> {
  const [, list = "", label = ""] = /^\(([^()]{1,800})\)(?: (.*))?$/s.exec(text) ?? [];
  const steps = list.split(", ").map(parseStep);
  return steps.every((step) => step !== undefined) ? { label, steps } : { label: text };
}

/** Counts in a caption that aren't part of a component's size. */
const otherNouns = /^(?:primary|virtual nodes?|hops?|locks?|IOPS|[RW]CU|throughput units?)$/;

/** Reads the product, counts, and hit rate in a component's details, such as "Relational database, 8 shards × 2 replicas". */
export function readCaption(details: readonly string[]): Pick<ChartNode, "technology" | "sizes" | "settings"> {
  const untyped = details.filter((detail) => !kindsByTitle.has(detail));
  const technology = untyped.find((detail) => productsIn(detail).some(({ spelling }) => spelling === detail));
  const { machine, clauses } = splitMachine(untyped.filter((detail) => detail !== technology));
  const hitRate = clauses.flatMap((clause) => /^([\d.]{1,9})% hit rate$/.exec(clause)?.[1] ?? [])[0];
  const members = /^(\d{1,3}) members?$/.exec(clauses[0] ?? "")?.[1];
  const sizes = clauses.map((clause, index) =>
    readCount(clause, index === 0 || /shards?$/.test(clauses[index - 1] ?? "")),
  );
  const settings = {
    ...(machine !== undefined && { machine }),
    ...(members !== undefined && { members: Number(members) }),
    ...(hitRate !== undefined && { hitRatio: Number(hitRate) / 100 }),
  };
  return {
    ...(technology && { technology }),
    sizes: Object.assign({}, ...sizes),
    ...(hasKeys(settings) && { settings }),
  };
}

/** Takes out "2 × m7g.large". Its count is of instances, unless the other clauses give the topology. */
function splitMachine(details: readonly string[]): { readonly machine?: string; readonly clauses: readonly string[] } {
  for (const detail of details) {
    const [, count, name = ""] = /^(?:(.{1,24}) × )?(.+)$/.exec(detail) ?? [];
    const machine = findMachine(name)?.id;
    if (machine === undefined || (count === undefined && !details.includes("auto") && machine !== name)) continue;
    const others = details.filter((other) => other !== detail);
    const hasTopology = /^[\d,]+ (?:primary|node|instance|broker|member|shard|replica|coordinator)/.test(
      others[0] ?? "",
    );
    return { machine, clauses: hasTopology || count === undefined ? others : [`${count} instances`, ...others] };
  }
  return { clauses: details };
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

/** Clauses that have no number, with the settings that they describe. */
const fixedClauses = new Map<string, Settings>([
  ["reads only", { condition: "read" }],
  ["writes only", { condition: "write" }],
  ["every request", { condition: "always" }],
  ["fallback", { condition: "fallback" }],
  ["optional", { optional: true }],
  ["transaction", { transaction: true }],
  ["replication", { mode: "replication" }],
  ["breaker", { circuitBreaker: true }],
]);

/** Clauses that give one number, by the connection setting that they describe. */
const numberClauses: Readonly<Record<string, RegExp>> = {
  work: /^([\d,.]{1,12})× work(?: per batch)?$/,
  callsPerTrip: /^(\d{1,9}) per trip$/,
  concurrentCalls: /^(\d{1,9}) in parallel$/,
  connectionPool: /^pool (\d{1,9})$/,
  quorum: /^quorum (\d{1,9})$/,
};

/** Reads a connection's conditions, such as "writes only, timeout 2 s". Skips clauses that are only descriptive. */
export function readConditions(clauses: readonly string[]): Settings {
  return Object.assign({}, ...clauses.map(readCondition));
}

function readCondition(clause: string): Settings {
  const fixed = fixedClauses.get(clause);
  if (fixed !== undefined) return fixed;
  for (const [key, pattern] of Object.entries(numberClauses)) {
    const digits = pattern.exec(clause)?.[1];
    if (digits !== undefined) return { [key]: Number(digits.replaceAll(",", "")) };
  }
  const percentage = /^([\d.]{1,12})% of requests$/.exec(clause)?.[1];
  if (percentage !== undefined) return { calls: roundToDigits(Number(percentage) / 100, 12) };
  const options = clause
    .replace(/^batched ×/, "batch ")
    .replace(/^([\d,.]{1,12}) per request$/, (_, count: string) => `x${count.replaceAll(",", "")}`);
  // An exported rate is a result, and not a setting.
  return omit(parseCallOptions(options)?.settings ?? {}, "ratePerSecond");
}

/**
 * An export with analysis labels every call that depends on a cache. This marks the other data store calls of a cache's callers as
 * unconditional, because the analysis would otherwise infer "on cache miss".
 */
export function markUnconditionalCalls({ nodes, connections, omitsGuesses }: Chart): void {
  if (omitsGuesses) return;
  const categoryOf = (key: string) => catalog.get(nodes.get(key)?.kind ?? "")?.category;
  const cacheCallers = new Set(
    connections.flatMap(({ source, target }) => (categoryOf(target) === "cache" ? source : [])),
  );
  for (const [index, connection] of connections.entries()) {
    const { source, target, settings, isDisplayOnly } = connection;
    if (
      isDisplayOnly !== true &&
      settings?.["mode"] === undefined &&
      cacheCallers.has(source) &&
      categoryOf(target) === "data"
    )
      connections[index] = { ...connection, settings: { condition: "always", ...settings } };
  }
}
