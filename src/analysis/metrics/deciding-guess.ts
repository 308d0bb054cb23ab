import { catalog } from "#library/catalog.ts";
import { routingDesignOf } from "#src/analysis/paths/routing-design.ts";
import {
  type Operation,
  operations,
  type TrafficCell,
  type TrafficLine,
  trafficTableOf,
} from "#src/analysis/paths/traffic-table.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { nodeName } from "#src/core/design/names.ts";
import { edgesTo, kindOfNode } from "#src/core/design/queries.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { Limits } from "#src/core/results/analysis-report.ts";
import type { HeadlineReport, NodeHeadline } from "#src/core/results/headline-report.ts";
import { rateNounOf } from "#src/core/results/loads-report.ts";
import type { RequestWork } from "#src/core/results/resource-report.ts";
import { findById, maxBy, sumBy } from "#src/core/util/collections.ts";
import { formatNumber, UNIT_SPACE } from "#src/core/util/format.ts";
import { itemById } from "#src/core/util/item-by-id.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { assumedLimitOf, hasAssumedLimit } from "./assumed-limits.ts";
import { reachedBy } from "./edge-uses.ts";

/** A component's setting, or a cell of the journey table. */
type GuessTarget =
  | { readonly type: "setting"; readonly id: string; readonly key: string; readonly work?: RequestWork | undefined }
  | { readonly type: "cell"; readonly source: string; readonly serviceId: string; readonly operation: Operation };

/** The number that an answer depends on most, among those that the user didn't set. */
export interface DecidingGuess {
  readonly target: GuessTarget;
  /** Names the number outside its sentence, such as "capacity of Orders DB". */
  readonly name: string;
  /** In `unit`, and rounded for display. */
  readonly value: number;
  readonly unit: "req/s" | "ms" | "%";
  /** The text that follows the number. */
  readonly suffix: string;
}

type Wording = Pick<DecidingGuess, "name" | "unit" | "suffix">;

/** The wording of each setting that `assumedLimitOf` returns. */
const limitWordings: Readonly<Record<string, Wording>> = {
  capacityPerSecond: { name: "capacity", unit: "req/s", suffix: "req/s per instance" },
  requestsPerCopyPerSecond: { name: "rate limit", unit: "req/s", suffix: "req/s per instance" },
  rateLimitPerSecond: { name: "rate limit", unit: "req/s", suffix: "req/s as its limit" },
  messagesPerConnectionPerSecond: { name: "message rate", unit: "req/s", suffix: "messages/s per connection" },
  latencyMs: { name: "duration", unit: "ms", suffix: "ms per request" },
  meanConnectionMs: { name: "connection time", unit: "ms", suffix: "ms per connection" },
};

/**
 * Returns the guess that decides when a component saturates: its own limit, or else the traffic that reaches it. It
 * solves nothing, because every headline needs it.
 * @param limits the report itself, or its limits with auto-sizing
 */
export function decidingGuess(
  design: Design,
  report: HeadlineReport,
  id: string,
  limits: Limits = report,
): DecidingGuess | null {
  const row = findById(report.nodes, id);
  if (row === undefined) return null;
  const isPoolLimit = limits.breakingLoads.find(({ node }) => node === id)?.edge != null;
  const isLimitGuessed = !isPoolLimit && hasAssumedLimit(design, report, id);
  const limit = isLimitGuessed ? limitGuess(design, report, row, limits !== report) : null;
  return limit ?? trafficGuess(design, report, ownerId(id));
}

/** Formats a guess as it ends a sentence, such as "400 req/s per instance". */
export function formatGuess(guess: DecidingGuess): string {
  return `${formatGuessValue(guess)}${guess.suffix}`;
}

export function formatGuessValue({ value }: DecidingGuess): string {
  return formatNumber(value, { digits: 12 });
}

function limitGuess(
  design: Design,
  report: HeadlineReport,
  row: NodeHeadline,
  isScaled: boolean,
): DecidingGuess | null {
  const id = ownerId(row.id);
  const node = design.nodes.get(id);
  const kind = kindOfNode(design, catalog, id);
  const key = node && assumedLimitOf(node, row);
  const wording = limitWordings[key ?? ""];
  if (!node || !kind || !key || !wording || kind.check(node.settings).length > 0) return null;
  const work = findById(report.nodes, id)?.work;
  // A guessed machine isn't in the settings. Auto-sizing replaces it before it saturates.
  const isOnGuessedMachine = key === "capacityPerSecond" && row.assumedMachine !== undefined && !isScaled;
  const settings = displayedSettings(kind, node.settings, work);
  const perInstance = Number(row.capacityPerSecond) / (row.instances ?? 1);
  const value = isOnGuessedMachine ? perInstance : Number(settings[key]);
  if (!(value > 0 && Number.isFinite(value))) return null;
  // Workers that mostly wait for their calls would handle little more with any capacity.
  if (key === "capacityPerSecond" && settings["holdsWorkerWhileWaiting"] && perInstance < value / 2) return null;
  const ownSuffix = key === "capacityPerSecond" ? `${rateNounOf(row)}/s per instance` : wording.suffix;
  // A third party has no instances that the user knows of.
  const suffix = kind.role === "external" && wording.unit === "req/s" ? "req/s as its limit" : ownSuffix;
  return {
    target: { type: "setting", id, key, work },
    name: `${wording.name} of ${nodeName(design, id)}`,
    value: roundToDigits(value, 3),
    unit: wording.unit,
    suffix: `${UNIT_SPACE}${suffix}`,
  };
}

interface ReachingCell extends TrafficCell {
  readonly line: TrafficLine;
  readonly operation: Operation;
}

function trafficGuess(design: Design, report: HeadlineReport, id: string): DecidingGuess | null {
  // Only a sketch or an import has guesses, and the others needn't pay for the search.
  if (design.nodes.get(id)?.guessed === undefined) return null;
  const cells = cellsReaching(design, id);
  const main = maxBy(cells, ({ ratePerSecond }) => ratePerSecond);
  if (main === undefined) return null;
  const { line, operation } = main;
  const hitRatio = operation === "read" ? hitRatioGuess(design, report, id) : null;
  if (hitRatio !== null || !main.isGuess || line.service === null) return hitRatio;
  const total = trafficTableOf(design).find(({ source }) => source === line.source)?.totalPerSecond ?? 0;
  const reaching = sumBy(cells, (cell) => (cell.line.source === line.source ? cell.ratePerSecond : 0));
  // If all of a client's requests get there, their split decides nothing.
  if (reaching > 0.99 * total) return null;
  const client = trafficTableOf(design).length > 1 ? ` from ${nodeName(design, line.source)}` : "";
  const rate = `${operation}s/s${client} to ${line.label}`;
  return {
    target: { type: "cell", source: line.source, serviceId: line.service.id, operation },
    name: rate,
    value: roundToDigits(main.ratePerSecond, 3),
    unit: "req/s",
    suffix: `${UNIT_SPACE}${rate}${report.load === 1 ? "" : " at peak"}`,
  };
}

function cellsReaching(design: Design, id: string): readonly ReachingCell[] {
  const routing = routingDesignOf(design);
  const lines = trafficTableOf(design).flatMap((client) => client.lines);
  return lines.flatMap((line) =>
    operations.flatMap((operation) => {
      const cell = line.cells[operation];
      if (cell?.id == null || cell.ratePerSecond === 0) return [];
      const journeyId = journeyIdOf(cell.id);
      const starts = line.service?.copyIds ?? [line.source];
      const isReached = starts.some((start) => reachedBy(routing, journeyId, start).has(id));
      return isReached ? { ...cell, line, operation } : [];
    }),
  );
}

/** Follows the busiest connection upstream, to the first cache with a guessed hit ratio. */
function hitRatioGuess(design: Design, report: HeadlineReport, id: string): DecidingGuess | null {
  const path = new Set([id]);
  for (const target of path) {
    const calls = edgesTo(design, target).flatMap((edge) => itemById(report.edges, edge.id) ?? []);
    const call = maxBy(calls, ({ demandPerSecond }) => demandPerSecond);
    const caller = call && design.edges.get(call.id)?.source;
    if (call === undefined || caller === undefined) break;
    const cacheId = call.condition.startsWith("miss of ") ? call.condition.slice("miss of ".length) : caller;
    const guess = cacheGuess(design, report, cacheId);
    if (guess !== null) return guess;
    path.add(caller);
  }
  return null;
}

function cacheGuess(design: Design, report: HeadlineReport, id: string): DecidingGuess | null {
  const node = design.nodes.get(id);
  const cache = findById(report.nodes, id)?.cache;
  if (node?.guessed === undefined || "hitRatio" in userSettings(node)) return null;
  if (cache?.hitRatioFrom !== "settings" || cache.hitRatio === 0) return null;
  const name = nodeName(design, id);
  return {
    target: { type: "setting", id, key: "hitRatio" },
    name: `hit ratio of ${name}`,
    value: roundToDigits(100 * cache.hitRatio, 4),
    unit: "%",
    suffix: `% hits in ${name}`,
  };
}
