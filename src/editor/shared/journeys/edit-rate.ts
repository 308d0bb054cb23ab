import { explainUnmetRate } from "#src/analysis/assumptions/rate-warnings.ts";
import { connectionAmountOf, journeyAmountOf } from "#src/analysis/editing/journeys/call-amounts.ts";
import { parseConnectionRate, setConnectionRate } from "#src/analysis/editing/journeys/set-connection-rate.ts";
import { setJourneyCall } from "#src/analysis/editing/journeys/set-journey-call.ts";
import { journeyIdAfter, onRow } from "#src/analysis/editing/rates/row-to-journey.ts";
import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { connectionName, journeyLabel, journeyPhrase, journeyWithVerb } from "#src/core/design/names.ts";
import { formatRate } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { applyCellRate } from "./apply-cell-rate.ts";
import { selectJourney } from "./journey-actions.ts";
import type { JourneyRate } from "./journey-rates.ts";

export const amountHint = "Type 40/s, 20%, x3, or 0.";

interface RateForm {
  readonly label: string;
  /** Empty if the user set no amount, and none is guessed. */
  readonly text: string;
  readonly isGuess: boolean;
}

/** Returns what the Amount field shows: the selected row's rate, its own calls, or else the connection's amount. */
export function rateFormOf(
  { design, redaction }: Pick<SessionState, "design" | "redaction">,
  edge: DesignEdge,
  own?: JourneyRate,
): RateForm {
  if (own === undefined) return { label: "Amount", ...connectionAmountOf(design, edge) };
  const { journeyId, cell, perSecond } = own;
  const label = `Amount in ${journeyLabel(design, cell?.id ?? journeyId)}`;
  const amount = journeyAmountOf(design, { journeyId: journeyIdOf(journeyId), edge });
  if (cell === null || (cell.isGuess && redaction !== null)) return { label, text: amount ?? "", isGuess: false };
  return { label, text: formatRate(perSecond, { digits: cell.isGuess ? 3 : 6 }), isGuess: cell.isGuess };
}

/** Applies a typed amount as one undo step. Empty text resets it. Returns an error message, or null. */
export function applyRate(session: Session, edge: DesignEdge, text: string, own?: JourneyRate): string | null {
  const typed = text.trim();
  const rate = typed === "" ? undefined : parseConnectionRate(typed);
  const isBare = /^\d[\d.,]*$/.test(typed);
  if (rate === null)
    return isBare ? `Add a unit: ${typed}/s, ${typed}%, or x${typed}.` : `That isn't an amount. ${amountHint}`;
  const perSecond = rate && "perSecond" in rate ? rate.perSecond : null;
  const isZero = rate !== undefined && Object.values(rate).includes(0);
  if (own?.cell && (rate === undefined || perSecond !== null || isZero))
    return applyRowRate(session, own, isZero ? 0 : perSecond);
  const { design, redaction } = session.getState();
  // The count would reveal the caller's rate.
  if (own && perSecond !== null && redaction !== null) return "Rates are hidden during practice. Type 20% or x3.";
  const label = `Set amount of ${connectionName(design, edge)}`;
  if (own && rate === undefined && rateFormOf({ design, redaction }, edge, own).text === "") return null;
  const problem =
    own === undefined
      ? session.run(label, setConnectionRate, { edgeId: edge.id, rate })
      : session.run(label, onRow(setJourneyCall), { journeyId: own.journeyId, edge, rate });
  if (problem !== null || rate === undefined) return problem;
  if (own !== undefined) selectJourney(session, journeyIdAfter(design, own.journeyId));
  const unmet = isZero || redaction !== null ? null : explainUnmetRate(session.getDesign(), edge);
  const notice = unmet ?? describeCopiedSlos(design, own?.journeyId ?? "");
  if (notice !== null) session.notify("info", notice, { label: "Undo", run: session.undo });
  return null;
}

function describeCopiedSlos(before: Design, rowId: string): string | null {
  const { latencyTargets, availabilityTarget } = before.journeys.get(journeyIdOf(rowId)) ?? {};
  if (before.journeys.has(rowId) || (latencyTargets ?? availabilityTarget) === undefined) return null;
  return `${journeyWithVerb(before, rowId, "is", "are")} now a separate journey with its own copy of the SLOs.`;
}

function applyRowRate(session: Session, own: JourneyRate, typed: number | null): string | null {
  const { journeyId, cell, perSecond } = own;
  const design = session.getDesign();
  const journey = design.journeys.get(journeyIdOf(journeyId));
  if (cell === null || journey === undefined) return null;
  // A CDN or another copy of the service leaves this connection only part of the row's requests.
  const factor = perSecond > 0 ? cell.ratePerSecond / perSecond : 1;
  const ratePerSecond = typed === null ? null : roundToDigits(typed * factor, 9);
  const label = `Set the rate of ${journeyPhrase(design, cell.id ?? journey.id)}`;
  const { source, operation = "read" } = journey;
  if (cell.serviceId !== null)
    return applyCellRate(session, label, { source, serviceId: cell.serviceId, operation, ratePerSecond });
  if (ratePerSecond === null) return "This journey needs a rate, such as 40/s.";
  return session.run(label, updateJourney, { journey: { ...journey, ratePerSecond } });
}
