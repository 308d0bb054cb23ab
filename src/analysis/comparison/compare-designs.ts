import type { Design } from "#src/core/design/document.ts";
import { canvasTables } from "#src/core/design/queries.ts";
import { compareMetrics } from "./compare-metrics.ts";
import type { VersionPair } from "./compared-version.ts";
import { buildComparisonHeadline, type ComparisonHeadline, type NodeChangeCounts } from "./comparison-headline.ts";
import { findConnectionChanges } from "./connection-changes.ts";
import { type ChangeLine, type ChangeType, type DesignChange, toChangeLines } from "./design-change.ts";
import { findDetailChanges } from "./detail-changes.ts";
import { findJourneyChanges } from "./journey-changes.ts";
import { findMetadataChanges } from "./metadata-changes.ts";
import type { MetricComparison } from "./metric-comparison.ts";
import { findMoves, findNodeChanges } from "./node-changes.ts";

/** The canvas marker for a component, connection, or note that differs between two designs. */
export interface ChangeMarker {
  readonly changeType: ChangeType;
  /** The marker's label, such as "1 → 2 instances", "New", or "Removed". */
  readonly text: string;
}

export interface DesignComparison {
  readonly headline: ComparisonHeadline;
  readonly metrics: readonly MetricComparison[];
  readonly changes: readonly ChangeLine[];
  readonly nodeCounts: NodeChangeCounts;
  /** Markers by ID. Removed IDs refer to the earlier design, and all others to the later design. */
  readonly markers: ReadonlyMap<string, ChangeMarker>;
}

export function compareDesigns(compared: VersionPair): DesignComparison {
  const designChanges = findChanges(compared);
  const changes = toChangeLines(designChanges);
  const metrics = compareMetrics(compared);
  const markers = buildMarkers(compared, designChanges);
  const nodeCounts = countNodeChanges(compared, markers);
  return {
    headline: buildComparisonHeadline(compared, { changes, metrics, nodeCounts }),
    metrics,
    changes,
    nodeCounts,
    markers,
  };
}

function countNodeChanges(
  { before, after }: VersionPair,
  markers: ReadonlyMap<string, ChangeMarker>,
): NodeChangeCounts {
  const ids = new Set([...before.design.nodes.keys(), ...after.design.nodes.keys()]);
  const count = (changeType: ChangeType) => [...ids].filter((id) => markers.get(id)?.changeType === changeType).length;
  return { new: count("new"), gone: count("gone"), changed: count("changed") };
}

/** Describes the edits between two designs without comparing their metrics. */
export function describeChanges(compared: VersionPair): readonly ChangeLine[] {
  return toChangeLines(findChanges(compared));
}

/** Like `describeChanges`, without the changes in position. */
export function describeEdits(compared: VersionPair): readonly ChangeLine[] {
  return toChangeLines(findEdits(compared));
}

function findChanges(compared: VersionPair): readonly DesignChange[] {
  const changes = [...findEdits(compared), ...findMoves(compared)];
  return compared.listsDetails === true ? [...changes, ...findDetailChanges(compared, changes)] : changes;
}

function findEdits(compared: VersionPair): readonly DesignChange[] {
  return [
    ...findNodeChanges(compared),
    ...findConnectionChanges(compared),
    ...findJourneyChanges(compared),
    ...findMetadataChanges(compared),
  ];
}

/** Also marks the connections of added and removed components, which the change list omits. */
function buildMarkers(
  { before, after }: VersionPair,
  designChanges: readonly DesignChange[],
): ReadonlyMap<string, ChangeMarker> {
  const markers = new Map<string, ChangeMarker>([
    ...idsOnlyIn(after.design, before.design).map((id) => [id, { changeType: "new", text: "New" }] as const),
    ...idsOnlyIn(before.design, after.design).map((id) => [id, { changeType: "gone", text: "Removed" }] as const),
  ]);
  for (const { changeType, description, markerText = description, elementIds, isUnmarked = false } of designChanges) {
    if (changeType === "changed" && !isUnmarked)
      for (const id of elementIds) markers.set(id, { changeType, text: markerText });
  }
  return markers;
}

function idsOnlyIn(design: Design, other: Design): readonly string[] {
  return canvasTables.flatMap((table) => [...design[table].keys()].filter((id) => !other[table].has(id)));
}
