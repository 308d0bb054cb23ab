import { formatCallDetails, formatGuessedTraffic } from "#src/analysis/assumptions/guessed-traffic.ts";
import { modeledEdgeOf } from "#src/analysis/assumptions/modeled-edge.ts";
import { edgeUsesOf } from "#src/analysis/metrics/edge-uses.ts";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { isPlainRecord, ownField } from "#src/core/design/json-value.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { excluding, filterKeys, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { relativeSharesOf } from "./set-connection-rate.ts";
import { isListedDespiteConnection, type JourneyCall, markedCallsOf } from "./set-journey-call.ts";

function formatShare(share: number): string {
  return share === 0 ? "0" : `${roundToDigits(100 * share, 6)}%`;
}

function formatCount(count: number): string {
  return count < 1 ? formatShare(count) : `x${roundToDigits(count, 6)}`;
}

/** Returns a connection's explicit amount as the user would type it, or else a guessed count. Empty if it has neither. */
export function connectionAmountOf(design: Design, edge: DesignEdge): { text: string; isGuess: boolean } {
  const { ratePerSecond, calls, weight } = userSettings(edge);
  const explicit = (text: string) => ({ text, isGuess: false });
  if (typeof ratePerSecond === "number") return explicit(formatRate(ratePerSecond, { digits: 6 }));
  if (typeof weight === "number") return explicit(formatShare(relativeSharesOf(design, edge)?.get(edge.id) ?? weight));
  if (typeof calls === "number") return explicit(formatCount(calls));
  // Confirming a share that the model derives from a drawn set would change how the diagram is read.
  const guess = design.edges.get(edge.id)?.settings?.["calls"];
  const isGuess = typeof guess === "number" && guess === modeledEdgeOf(design, edge).settings?.["calls"];
  return { text: isGuess ? formatCount(guess) : "", isGuess };
}

/** Describes the amount that applies while a connection, or a journey's call over it, has none of its own. */
export function describeDefaultAmount(design: Design, edge: DesignEdge, journeyId?: string): string {
  const { text } = connectionAmountOf(design, edge);
  if (journeyId !== undefined) {
    const call = markedCallsOf(design, { journeyId, edge }).calls.find((each) => each.edge === edge.id);
    if (call === undefined) return "0";
    return "ratePerSecond" in userSettings(edge) ? `${text} in total` : formatCount(call.calls ?? 1);
  }
  const { settings = {}, guessed = {} } = edge;
  const guesses = ["calls", "weight"].flatMap((key) => {
    const rule = guessed[key];
    return rule === undefined ? [] : { key, rule, value: settings[key] ?? 1 };
  });
  const share = relativeSharesOf(design, edge)?.get(edge.id);
  return formatGuessedTraffic(design, guesses.slice(0, 1)) || (share === undefined ? "x1" : formatShare(share));
}

/** Returns a journey's own amount over a connection, or null if it follows the connection. */
export function journeyAmountOf(design: Design, at: JourneyCall): string | null {
  const { calls, skips } = markedCallsOf(design, at);
  if (skips.includes(at.edge.id)) return "0";
  const call = calls.find(({ edge }) => edge === at.edge.id);
  const isListed = listedCalls(design.journeys.get(at.journeyId) ?? {}, at.edge.source) !== null;
  const isOwn = call?.overrides?.includes("calls") === true || isListedDespiteConnection(design, at);
  if (isListed && isOwn) return formatCount(call?.calls ?? 1);
  const counts = userSettings(at.edge)["calls"];
  if (!isPlainRecord(counts)) return null;
  // Calls by journey leave out the journeys that they don't name, unless a route lists the call.
  const count = Number(ownField(counts, at.journeyId) ?? 0) || Number(isListed && call !== undefined && !call.joined);
  return count === 1 ? null : formatCount(count);
}

/** Returns the values of the journeys that differ from a connection, by journey ID. */
export function journeyDifferencesOf(design: Design, edge: DesignEdge): ReadonlyMap<string, string> {
  const differences = new Map<string, string>();
  if (routableEdges(design, edge.source).every((each) => each.edge.id !== edge.id)) return differences;
  for (const { journey, isListed } of edgeUsesOf(design, edge)) {
    const at = { journeyId: journey.id, edge };
    const call = markedCallsOf(design, at).calls.find((each) => isListed && each.edge === edge.id);
    const keys: readonly string[] = excluding(call?.overrides ?? [], ["calls"]);
    const details = formatCallDetails(design, {
      ...filterKeys(call ?? {}, (key) => keys.includes(key)),
      edge: edge.id,
    });
    const text = joinNonEmpty([journeyAmountOf(design, at) ?? "", details], ", ");
    if (text !== "") differences.set(journey.id, text);
  }
  return differences;
}
