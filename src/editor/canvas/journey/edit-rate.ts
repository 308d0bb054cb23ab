import { updateJourney } from "#src/core/design/commands/journey-commands.ts";
import type { DesignEdge } from "#src/core/design/document.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { connectionName, journeyName } from "#src/core/design/names.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { parseConnectionRate, setConnectionRate } from "#src/core/editing/journeys/set-connection-rate.ts";
import { setCellRate } from "#src/core/editing/rates/set-cell-rate.ts";
import { definedFields, joinNonEmpty } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Session, SessionState } from "#src/editor/session/session.ts";
import { edgeReport } from "../report-by-id.ts";
import { type JourneyRate, setCountOf } from "./journey-rates.ts";

const examples = "40/s, 10%, x3, or 0";

interface RateForm {
  readonly label: string;
  readonly hint: string;
  readonly text: string;
}

/** Says what a typed rate sets: the selected row, or else the connection's total. */
export function rateFormOf({ design, headline, load }: SessionState, edge: DesignEdge, own?: JourneyRate): RateForm {
  const journey = design.journeys.get(journeyIdOf(own?.journeyId ?? ""));
  const name = own && journeyName(design, own.cell?.id ?? own.journeyId);
  const hint = `Type ${examples}.`;
  if (own?.cell) return { label: `Peak rate of ${name}`, hint, text: formatRate(own.perSecond) };
  const demand = edgeReport(headline, edge.id)?.demandPerSecond;
  const total = demand === undefined ? undefined : demand / load;
  const isShared = own !== undefined && total !== undefined && total > 1.005 * own.perSecond;
  const isListed = listedCalls(journey ?? {}, edge.source) !== null;
  const count = setCountOf(edge, journey);
  const notes = [
    hint,
    isShared && `${name} makes ${formatRate(own.perSecond)} of the ${formatRate(total)}.`,
    isShared && isListed && "A percentage or count applies only to this journey.",
  ];
  return {
    label: `Peak rate of ${connectionName(design, edge)}${isShared ? ", all journeys" : ""}`,
    hint: joinNonEmpty(notes, " "),
    text: count !== null ? formatCallCount(count) : total === undefined ? "" : formatRate(total),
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
  if (!own?.cell || journey === undefined || !("perSecond" in rate || isZero)) {
    const args = { edgeId: edge.id, rate, ...definedFields({ journeyId: own?.journeyId }) };
    return session.run(`Set the rate of ${connectionName(design, edge)}`, setConnectionRate, args);
  }
  const { cell, perSecond } = own;
  // A CDN or a second copy of the service leaves this connection only part of the row's requests.
  const factor = perSecond > 0 ? cell.ratePerSecond / perSecond : 1;
  const ratePerSecond = "perSecond" in rate ? roundToDigits(rate.perSecond * factor, 9) : 0;
  const label = `Set the rate of ${journeyName(design, cell.id ?? journey.id)}`;
  if (cell.serviceId === null) return session.run(label, updateJourney, { journey: { ...journey, ratePerSecond } });
  const { source, operation = "read" } = journey;
  return session.run(label, setCellRate, { source, serviceId: cell.serviceId, operation, ratePerSecond });
}
