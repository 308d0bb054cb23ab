import { explainUnmetRate } from "#src/analysis/assumptions/rate-warnings.ts";
import { isPicked } from "#src/analysis/compile/resolve/call-scales.ts";
import {
  parseConnectionRate,
  scaleJourneyCalls,
  setConnectionRate,
} from "#src/analysis/editing/journeys/set-connection-rate.ts";
import { journeyIdAfter, onRow } from "#src/analysis/editing/rates/row-to-journey.ts";
import { routedEdgeOf } from "#src/analysis/metrics/edge-uses.ts";
import { isOriginOfCache } from "#src/analysis/paths/connection-rates.ts";
import { routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { isPlainRecord } from "#src/core/design/json-value.ts";
import { connectionName, journeyName } from "#src/core/design/names.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { definedFields, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { applyCellRate } from "#src/editor/shared/journeys/apply-cell-rate.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { edgeReport } from "../report-by-id.ts";
import { type JourneyRate, setCountOf } from "./journey-rates.ts";

const examples = "40/s, 10%, x3, or 0";

interface RateForm {
  readonly label: string;
  readonly hint: string;
  readonly text: string;
}

function totalRateOf({ headline, load }: SessionState, edge: DesignEdge): number | undefined {
  const demand = edgeReport(headline, edge.id)?.demandPerSecond;
  return demand === undefined ? undefined : demand / load;
}

/** Returns what a typed rate sets, if other journeys use the connection too. Null if they don't. */
function sharedScopeOf(state: SessionState, edge: DesignEdge, own?: JourneyRate): "journey" | "total" | null {
  if (own === undefined || (totalRateOf(state, edge) ?? 0) <= 1.005 * own.perSecond) return null;
  const isWeighted = routableEdges(state.design, edge.source).some(isPicked);
  const isCommon = isWeighted || isOriginOfCache(state.design, edge) || "ratePerSecond" in userSettings(edge);
  return own.perSecond === 0 || isCommon ? "total" : "journey";
}

/** Says what a typed rate sets: the selected row, its calls over the connection, or else the connection's total. */
export function rateFormOf(state: SessionState, edge: DesignEdge, own?: JourneyRate): RateForm {
  const { design } = state;
  const journey = design.journeys.get(journeyIdOf(own?.journeyId ?? ""));
  const name = own && journeyName(design, own.cell?.id ?? own.journeyId);
  const hint = `Type ${examples}.`;
  if (own?.cell) return { label: `Peak rate of ${name}`, hint, text: formatRate(own.perSecond) };
  const scope = sharedScopeOf(state, edge, own);
  const rate = scope === "journey" ? own?.perSecond : totalRateOf(state, edge);
  const isListed = listedCalls(journey ?? {}, edge.source) !== null;
  // A route stores a typed rate as a count. The field opens with the rate, which is what the connection shows.
  const isOwnCount = scope === "journey" && isPlainRecord(routedEdgeOf(design, edge).edge.settings?.["calls"]);
  const count = isOwnCount ? null : setCountOf(edge, journey);
  const note = `A percentage or count applies to ${isListed ? "this journey only" : "all journeys"}.`;
  const suffix = { journey: ` in ${name}`, total: ", all journeys" };
  return {
    label: `Peak rate of ${connectionName(design, edge)}${scope === null ? "" : suffix[scope]}`,
    hint: joinNonEmpty([hint, scope !== null && note], " "),
    text: count !== null ? formatCallCount(count) : rate === undefined ? "" : formatRate(rate),
  };
}

function formatCallCount(count: number): string {
  return count < 1 ? `${roundToDigits(100 * count, 6)}%` : `x${count}`;
}

/** Applies a typed rate as one undo step. Returns an error message, or null. */
export function applyRate(session: Session, edge: DesignEdge, text: string, own?: JourneyRate): string | null {
  const rate = parseConnectionRate(text);
  if (rate === null) return `That isn't a rate, a percentage, or a count. Type ${examples}.`;
  const design = session.getDesign();
  const isZero = "fraction" in rate && rate.fraction === 0;
  const journey = design.journeys.get(journeyIdOf(own?.journeyId ?? ""));
  if (own && !own.cell && "perSecond" in rate && sharedScopeOf(session.getState(), edge, own) === "journey") {
    const args = { journeyId: own.journeyId, edge, factor: rate.perSecond / own.perSecond };
    const problem = session.run(`Set the rate of ${connectionName(design, edge)}`, onRow(scaleJourneyCalls), args);
    if (problem !== null) return problem;
    selectJourney(session, journeyIdAfter(design, own.journeyId));
    const hasSlos = (journey?.latencyTargets ?? journey?.availabilityTarget) !== undefined;
    if (hasSlos && !design.journeys.has(own.journeyId)) {
      const message = `${journeyName(design, own.journeyId)} is now a separate journey with its own copy of the SLOs.`;
      session.notify("info", message, { label: "Undo", run: session.undo });
    }
    return null;
  }
  if (!own?.cell || journey === undefined || !("perSecond" in rate || isZero)) {
    const args = { edgeId: edge.id, rate, ...definedFields({ journeyId: own?.journeyId }) };
    const problem = session.run(`Set the rate of ${connectionName(design, edge)}`, setConnectionRate, args);
    const reason = problem === null && !isZero ? explainUnmetRate(session.getDesign(), edge) : null;
    if (reason !== null) session.notify("info", reason, { label: "Undo", run: session.undo });
    return problem;
  }
  const { cell, perSecond } = own;
  // A CDN or another copy of the service leaves this connection only part of the row's requests.
  const factor = perSecond > 0 ? cell.ratePerSecond / perSecond : 1;
  const ratePerSecond = "perSecond" in rate ? roundToDigits(rate.perSecond * factor, 9) : 0;
  const label = `Set the rate of ${journeyName(design, cell.id ?? journey.id)}`;
  if (cell.serviceId === null) return session.run(label, updateJourney, { journey: { ...journey, ratePerSecond } });
  const { source, operation = "read" } = journey;
  return applyCellRate(session, label, { source, serviceId: cell.serviceId, operation, ratePerSecond });
}
