import type { Design } from "#src/core/design/document.ts";
import type { SimulationLogEntry } from "#src/core/results/simulation-report.ts";
import { appendTo } from "#src/core/util/collections.ts";
import type { LineChartSpec } from "#src/editor/widgets/charts/line-chart-spec.ts";
import { formatEventGroupLabel, groupEvents, isInjectedEvent } from "../event-text.ts";

type Markers = NonNullable<LineChartSpec["markers"]>;

/** With more markers than this, labels would overlap, so markers are numbered instead. */
const maxLabeled = 3;
const maxLabelLength = 24;
const maxMarkers = 40;

/**
 * Builds chart markers for injected failures and recoveries. The first chart uses the labeled set, and the others use
 * the unlabeled set.
 */
export function buildEventMarkers(
  design: Design,
  events: readonly SimulationLogEntry[],
): { readonly labeled: Markers; readonly unlabeled: Markers } {
  const labelsByTime = new Map<number, string[]>();
  for (const group of groupEvents(events.filter(isInjectedEvent))) {
    appendTo(labelsByTime, group.atSeconds, formatEventGroupLabel(design, group));
  }
  const markers = [...labelsByTime].slice(0, maxMarkers);
  const tone = "over" as const;
  return {
    labeled: markers.map(([x, labels], index) => ({
      x,
      tone,
      label: markers.length > maxLabeled ? String(index + 1) : formatMarkerLabel(labels),
    })),
    unlabeled: markers.map(([x]) => ({ x, tone, label: "" })),
  };
}

function formatMarkerLabel(labels: readonly string[]): string {
  const [first = ""] = labels;
  const truncated = first.length > maxLabelLength ? `${first.slice(0, maxLabelLength - 1)}…` : first;
  return labels.length === 1 ? truncated : `${truncated} +${labels.length - 1}`;
}
