import { catalog } from "#library/catalog.ts";
import { formatGuessedTraffic, guessedTraffic } from "#src/core/assumptions/guessed-traffic.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import {
  type EdgeState,
  edgeAppearance,
  liveStateOfEdgesInto,
  withHitRatio,
} from "#src/core/metrics/appearance/edge-appearance.ts";
import type { LiveState } from "#src/core/metrics/simulation/live-state.ts";
import type { EdgeReport } from "#src/core/results/analysis-report.ts";
import type { BlastRadius } from "#src/core/what-if/blast-radius.ts";
import type { CanvasComparison, Presentation } from "#src/editor/ui-store/canvas-slices.ts";

export interface EdgeText {
  /** The guessed values, which appear in a clickable chip. */
  readonly chip: string;
  readonly label: string;
}

export interface EdgeTextOptions {
  readonly hasMetrics: boolean;
  /** If false, guessed values are part of the label. */
  readonly hasChips: boolean;
  /** See `disturbedHitRatio`. */
  readonly hitRatio: number | null;
  readonly isCut: boolean;
}

/**
 * Caches a copy of each edge without its inferred settings. Settings are parsed once per object, so a new copy for
 * every report would repeat the parsing.
 */
const userEdges = new WeakMap<DesignEdge, DesignEdge>();

function withoutGuesses(edge: DesignEdge): DesignEdge {
  const userEdge = userEdges.get(edge) ?? { ...edge, settings: userSettings(edge) };
  userEdges.set(edge, userEdge);
  return userEdge;
}

export function edgeTextOf(
  design: Design,
  edge: DesignEdge,
  report: EdgeReport | undefined,
  { hasMetrics, hasChips, hitRatio, isCut }: EdgeTextOptions,
): EdgeText {
  if (isCut) return { chip: "", label: "partitioned" };
  if (!hasMetrics) return { chip: "", label: edge.name ?? "" };
  const guesses = hasChips ? guessedTraffic(edge, report) : [];
  const { label } = edgeAppearance(
    design,
    guesses.length === 0 ? edge : withoutGuesses(edge),
    (id) => catalog.get(design.nodes.get(id)?.kind ?? ""),
    guesses.some(({ key }) => key === "condition") ? undefined : report,
    undefined,
  );
  const chip = formatGuessedTraffic(design, guesses).replaceAll("\n", " ");
  return { chip: withHitRatio(chip, hitRatio), label: withHitRatio(label, hitRatio) };
}

/** Returns a connection's state at the playhead, or null without a simulation. */
export function liveEdgeState(live: LiveState | null, { id, target }: DesignEdge): EdgeState | null {
  const node = live?.nodes.get(target);
  if (live?.cutEdges.has(id) === true) return "down";
  return node === undefined ? null : liveStateOfEdgesInto(node);
}

/** Returns a connection's state in a previewed outage, or null if the outage doesn't change it. */
export function blastEdgeState(blast: BlastRadius | null, { id, target }: DesignEdge): EdgeState | null {
  const state = blast?.nodes.get(target)?.state;
  if (state === "lost" || blast?.cutEdges.has(id) === true) return "down";
  return state === "full" ? "over" : null;
}

/** Combines the target's state with the journey highlight. A problem takes priority. */
export function displayedEdgeState(edge: DesignEdge, targetState: EdgeState, isOnJourney: boolean): EdgeState {
  if (edge.drawnOnly === true) return "normal";
  return targetState === "normal" && isOnJourney ? "journey" : targetState;
}

/** Returns true if an edge and its target are both the same in the two versions being compared. */
export function isUnchangedEdge(comparison: CanvasComparison | null, id: string, target: string): boolean {
  return comparison !== null && !comparison.markers.has(id) && !comparison.markers.has(target);
}

export function isEdgeOffSlide(slide: Presentation | null, source: string, target: string): boolean {
  return slide?.visibleIds?.has(source) === false || slide?.visibleIds?.has(target) === false;
}
