import type { SavedAnswers } from "#src/analysis/advice/what-if/answer-saved.ts";
import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import { isGroup } from "#src/analysis/appearance/views/view-diagram.ts";
import { bottleneckOf } from "#src/analysis/metrics/headline-metrics.ts";
import { loadStateOf } from "#src/analysis/metrics/text/utilization-text.ts";
import { questionTitle } from "#src/analysis/what-if/saved-questions.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { recordName } from "#src/core/design/names.ts";
import { mainViewName, visibleSubset } from "#src/core/design/views/view.ts";
import type { WhatIfAnswer } from "#src/core/results/what-if-answer.ts";
import { findById } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { DiagramMetrics } from "./diagram-appearance.ts";
import { svgPill } from "./svg-text.ts";

export const diagramName = ({ shown }: Design): string => (shown ? recordName(shown.view) : mainViewName);

const componentCount = ({ nodes }: Design): number => [...nodes.values()].filter((node) => !isGroup(node)).length;

/** Such as "7 of 29 components", so that readers don't take a view for the whole design. It names nothing hidden. */
export function viewExtent(diagram: Design, report: DiagramMetrics | null): string {
  const shown = formatCount(componentCount(visibleSubset(diagram)));
  const worst = report && "risks" in report && findById(report.nodes, bottleneckOf(report));
  // A lightly loaded bottleneck isn't marked in the main diagram either.
  const isMissed = worst && diagram.shown?.hidden.has(worst.id) && loadStateOf(worst) !== "ok";
  const note = isMissed ? " (the bottleneck is outside this view)" : "";
  return `${shown} of ${formatQuantity(componentCount(diagram), "component")}${note}`;
}

/** Returns the answer to the question that a view was created from. */
export function viewAnswer({ shown }: Design, answers?: SavedAnswers): WhatIfAnswer | null {
  const saved = answers?.get(shown?.view.scenario ?? "");
  return saved?.ok ? saved.value : null;
}

export function viewTitle(diagram: Design, report: DiagramMetrics | null, answers?: SavedAnswers): string {
  const title = `${diagramName(diagram)}, ${viewExtent(diagram, report)}`;
  const saved = answers?.get(diagram.shown?.view.scenario ?? "");
  if (saved === undefined) return title;
  if (!saved.ok) return `${title}. No answer: ${saved.problem.message.replace(/\.$/, "")}`;
  return `${title}. What if: ${questionTitle(diagram, saved.value.question)}`;
}

export const outsideLabel = "Connections that lead outside this view";

export function drawOutsideCount(box: Box, count: number | "n", { panel, edge, muted }: DiagramPalette): string {
  return svgPill(box, `fill="${panel}" stroke="${edge}"`, `+${count}`, { size: box.height / 1.5, ink: muted });
}
