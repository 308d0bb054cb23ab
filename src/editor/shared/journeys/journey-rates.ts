import { journeyTrafficOf } from "#src/analysis/appearance/line-traffic.ts";
import { countVisits } from "#src/analysis/appearance/step-numbers.ts";
import { journeyRatePerSecond } from "#src/analysis/compile/journey-rates.ts";
import { journeyAmountOf } from "#src/analysis/editing/journeys/call-amounts.ts";
import { hasSetRate } from "#src/analysis/editing/journeys/set-connection-rate.ts";
import { edgesBehind, forwardsRequests, routableEdges } from "#src/analysis/paths/pass-through-path.ts";
import { serviceSharesOf } from "#src/analysis/paths/service-shares.ts";
import { designWithRow } from "#src/analysis/paths/split-by-service.ts";
import { type TrafficCell, trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import type { Design, DesignEdge, Journey } from "#src/core/design/document.ts";
import { labelPhrases } from "#src/core/design/geometry/label-phrases.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { listedCalls } from "#src/core/design/route.ts";
import { findRow } from "#src/core/results/journey-rows.ts";
import { keyBy } from "#src/core/util/collections.ts";
import { formatRate } from "#src/core/util/format.ts";
import type { Session } from "#src/editor/session/session.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { journeyHighlightSlice } from "./journey-highlight.ts";
import { traceSlice } from "./trace-state.ts";

interface ServiceCell extends TrafficCell {
  /** Null if the cell is a journey with a line of its own. */
  readonly serviceId: string | null;
}

/** The calls that the selected journey or row makes over one connection. */
export interface JourneyRate {
  readonly journeyId: string;
  /** At peak load, like the journey table and the rates that the user types. */
  readonly perSecond: number;
  /** At the load slider's position, like the rates on cards. */
  readonly shownPerSecond: number;
  /** True if the rate changes here. Other rates appear on hover, focus, and selection. */
  readonly isLabeled: boolean;
  readonly isSet: boolean;
  /** The calls per request of the caller, if the user set them. */
  readonly count: number | null;
  /** The table's cell, if the connection brings that cell's requests to their service. */
  readonly cell: ServiceCell | null;
}

/** Returns the highlighted journey's rates by edge ID. The client's card already shows the rate into its only router. */
export function journeyRatesOf(session: Session): ReadonlyMap<string, JourneyRate> {
  const ui = uiStore(session);
  const { design, report, load } = session.getState();
  const { journeyId = "", path } = ui.get(journeyHighlightSlice) ?? {};
  const result = findRow(report?.journeys, journeyId);
  const journey = design.journeys.get(journeyIdOf(journeyId));
  const rates = new Map<string, JourneyRate>();
  if (!path || !result?.flow || !journey || ui.get(presentationSlice) || ui.get(traceSlice)) return rates;
  const withRow = designWithRow(design, journeyId);
  const row = withRow.journeys.get(journeyId);
  const peak = row && row.users === undefined ? journeyRatePerSecond(withRow, row) : result.offeredPerSecond / load;
  const traffic = journeyTrafficOf(result);
  const entries = keyBy(edgesBehind(design, routableEdges(design, journey.source)), ({ edge }) => edge.id);
  for (const [id, visits] of countVisits(result.flow.sequence).byEdge) {
    const [edge, entry] = [design.edges.get(id), entries.get(id)];
    if (edge === undefined || !path.edgeIds.has(id)) continue;
    const isSet = hasSetRate(design, edge);
    const passesAll = entry?.source.kind.role !== "cache" && routableEdges(design, edge.source).length === 1;
    if (entry !== undefined && forwardsRequests(design, entry.target) && passesAll && !isSet) continue;
    const cell = entry === undefined ? null : cellAt(design, journey, journeyId, edge);
    const count = setCountOf(edge, journey);
    rates.set(id, {
      journeyId,
      perSecond: visits * peak,
      shownPerSecond: traffic?.rates.get(id) ?? 0,
      isLabeled: traffic?.changedEdgeIds.has(id) === true,
      isSet: cell ? !cell.isGuess : isSet,
      count,
      cell,
    });
  }
  return rates;
}

/** Returns what a typed amount applies to. Undefined if it's the connection's, as it always is for a fallback. */
export function selectedRateOf(session: Session, journeyId: string | null, edge: DesignEdge): JourneyRate | undefined {
  const design = session.getDesign();
  const journey = design.journeys.get(journeyIdOf(journeyId ?? ""));
  const isEdge = (call: { readonly edge: DesignEdge }): boolean => call.edge.id === edge.id;
  if (!journeyId || !journey || !routableEdges(design, edge.source).some(isEdge)) return undefined;
  const shown = journeyRatesOf(session).get(edge.id);
  if (shown?.journeyId === journeyId) return shown;
  const isEntry = edgesBehind(design, routableEdges(design, journey.source)).some(isEdge);
  const cell = isEntry ? cellAt(design, journey, journeyId, edge) : null;
  const perSecond = cell?.ratePerSecond ?? 0;
  return { journeyId, perSecond, shownPerSecond: perSecond, isLabeled: false, isSet: false, count: null, cell };
}

/** Returns the row's cell if the connection leads to its service, and has no amount that would change the rate. */
function cellAt(design: Design, journey: Journey, id: string, edge: DesignEdge): ServiceCell | null {
  const { source, operation = "read" } = journey;
  if ("ratePerSecond" in userSettings(edge) || journeyAmountOf(design, { journeyId: journey.id, edge })) return null;
  const lines = trafficTableOf(design).find((client) => client.source === source)?.lines ?? [];
  for (const { service, cells } of lines) {
    const cell = cells[operation];
    if (!cell?.id || (cell.id !== id && journeyIdOf(cell.id) !== id) || cell.journey?.users !== undefined) continue;
    const services = service || !cell.journey ? [service] : [...serviceSharesOf(design, cell.journey).keys()];
    if (services.length === 1 && services[0]?.copyIds.includes(edge.target))
      return { ...cell, serviceId: service?.id ?? null };
  }
  return null;
}

/** Returns the calls per request that the user set in a journey's route, or else on the connection. */
function setCountOf(edge: DesignEdge, journey?: Journey): number | null {
  const { calls, ratePerSecond } = userSettings(edge);
  const listed = listedCalls(journey ?? {}, edge.source);
  const count = listed === null ? calls : listed.find((call) => call.edge === edge.id)?.calls;
  return typeof count === "number" && count !== 1 && ratePerSecond === undefined ? count : null;
}

/** Whether a label already says what the user set, such as "10% of requests". */
export function showsRate(label: string, { count, shownPerSecond, cell }: JourneyRate): boolean {
  const hasAmount = label.includes("%") || label.includes(labelPhrases.perRequest);
  const hasCount = count !== null && cell === null && hasAmount;
  return hasCount || label.split(", ").includes(formatRate(shownPerSecond));
}
