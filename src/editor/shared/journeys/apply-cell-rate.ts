import { type CellRate, setCellRate } from "#src/analysis/editing/rates/set-cell-rate.ts";
import { type ClientTraffic, trafficTableOf } from "#src/analysis/paths/traffic-table.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import type { Session } from "#src/editor/session/session.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";

/** How much each cell grew a client's total. The key includes the total, so an entry follows undo and later edits. */
const growthSlice = defineSlice<ReadonlyMap<string, Readonly<Record<string, number>>>>(() => new Map());

function trafficOf(design: Design, source: string): ClientTraffic | undefined {
  return trafficTableOf(design).find((client) => client.source === source);
}

const totalOf = (design: Design, source: string): number => trafficOf(design, source)?.totalPerSecond ?? 0;
const growthKey = (design: Design, source: string): string => `${source} ${roundToDigits(totalOf(design, source), 8)}`;

/** Sets a cell of the journey table as one undo step. Returns an error message, or null. */
export function applyCellRate(session: Session, label: string, cell: CellRate): string | null {
  const { source, serviceId, operation } = cell;
  const ui = uiStore(session);
  const before = session.getDesign();
  const growth = ui.get(growthSlice).get(growthKey(before, source));
  const cellKey = `${operation} ${serviceId}`;
  const addedPerSecond = growth?.[cellKey] ?? 0;
  const problem = session.run(label, setCellRate, { ...cell, addedPerSecond });
  if (problem !== null) return problem;
  const added = Math.max(0, addedPerSecond + reportTotalChange(session, before, source));
  const key = growthKey(session.getDesign(), source);
  ui.set(growthSlice, new Map(ui.get(growthSlice)).set(key, { ...growth, [cellKey]: added }));
  return null;
}

/** Notifies the user if a client with guessed rates has a new total since `earlier`, and returns the difference. */
export function reportTotalChange(session: Session, earlier: Design, source: string): number {
  const design = session.getDesign();
  const before = totalOf(earlier, source);
  const after = totalOf(design, source);
  const cells = trafficOf(earlier, source)?.lines.flatMap((line) => Object.values(line.cells)) ?? [];
  if (!cells.some(({ isGuess }) => isGuess) || before === 0 || Math.abs(after - before) <= 1e-6 * before) return 0;
  const change = `${after > before ? "grew" : "fell"} from ${formatRateOf(before)} to ${formatRateOf(after)}`;
  session.notify("info", `The total of ${nodeName(design, source)} ${change}.`, { label: "Undo", run: session.undo });
  return after - before;
}
