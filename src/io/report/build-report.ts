import { type Block, type Blocks, heading, type ReportDocument } from "./document.ts";
import { estimateHeight } from "./estimate-height.ts";
import { textArea } from "./page-layout.ts";
import type { ReportContext, RowLimit } from "./report-context.ts";
import { buildStressDiagrams } from "./report-diagram.ts";
import { assumptionAppendix, componentAppendix, latencyAppendix, methodologyAppendix } from "./sections/appendix.ts";
import { assumptionSection } from "./sections/assumptions.ts";
import { availabilitySection } from "./sections/availability.ts";
import { bottleneckSection } from "./sections/bottlenecks.ts";
import { costSection, priceAppendix } from "./sections/costs.ts";
import { apiSection, dataModelSection } from "./sections/data-model-and-api.ts";
import { dataAppendix, dataSection } from "./sections/data-stores.ts";
import { decisionSection } from "./sections/decisions.ts";
import { estimateAppendix } from "./sections/estimates.ts";
import { failureAppendix } from "./sections/failure-details.ts";
import { findingAppendix, riskSection } from "./sections/findings.ts";
import { firstPage } from "./sections/first-page.ts";
import { guessTable } from "./sections/guesses.ts";
import { journeyAppendix } from "./sections/journeys.ts";
import { latencyBreakdownSection } from "./sections/latency-breakdown.ts";
import { loadCurveSection } from "./sections/load-curve.ts";
import { measurementSection } from "./sections/measurements.ts";
import { questionSection } from "./sections/open-questions.ts";
import { outageAppendix } from "./sections/outages.ts";
import { contextSection, scopeSection } from "./sections/requirements-and-goals.ts";
import { scalingSection } from "./sections/scaling.ts";
import { sensitivitySection } from "./sections/sensitivity.ts";

export interface ReportOptions {
  /** Adds the detailed sections and the appendices. */
  readonly isFull?: boolean;
}

/** The height in points of four pages, less what page breaks before charts and table rows leave empty. */
const maxHeight = 3.7 * textArea.height;

/** If a report is too long, its tables show these fractions of their usual rows. */
const rowFractions = [1, 0.7, 0.45];
const minRowFraction = 0.25;

/** Builds a report of at most four pages, or the full report. Empty sections are omitted. */
export function buildReport(context: ReportContext, { isFull = false }: ReportOptions = {}): ReportDocument {
  const summary = buildSummary(context);
  if (isFull) return { ...summary, blocks: [...summary.blocks, ...detailedSections(context)] };
  const blocksAt = (fraction: number): Blocks => {
    const limit: RowLimit = (usualCount) => Math.ceil(fraction * usualCount);
    return [
      ...summary.blocks,
      ...mainSections(context, limit),
      ...measurementSection(context, limit(6)),
      ...scopeSection(context, limit),
    ];
  };
  for (const fraction of rowFractions) {
    const blocks = blocksAt(fraction);
    if (estimateHeight(blocks) <= maxHeight) return { ...summary, blocks };
  }
  return { ...summary, blocks: blocksAt(minRowFraction) };
}

/** Builds page one alone, for pasting into an issue, a review, or a chat. */
export function buildSummary(context: ReportContext): ReportDocument {
  return { title: context.design.name, writtenOn: context.writtenOn, blocks: firstPage(context) };
}

function mainSections(context: ReportContext, limit: RowLimit): Blocks {
  return [
    loadCurveSection,
    bottleneckSection,
    latencyBreakdownSection,
    riskSection,
    scalingSection,
    assumptionSection,
  ].flatMap((section) => section(context, limit));
}

function detailedSections(context: ReportContext): Blocks {
  const sections = [
    contextSection,
    dataModelSection,
    apiSection,
    availabilitySection,
    stressSection,
    dataSection,
    sensitivitySection,
    costSection,
    decisionSection,
    questionSection,
  ];
  const appendices = {
    "Assumption details": [...guessTable(context), ...assumptionAppendix(context)],
    "Components and connections": componentAppendix(context),
    Estimates: estimateAppendix(context),
    "Journeys and SLOs": journeyAppendix(context),
    "Latency by component": latencyAppendix(context),
    Prices: priceAppendix(context),
    "Risk details": findingAppendix(context),
    "Failure details": failureAppendix(context),
    "Downtime by cause": outageAppendix(context),
    "Data details": dataAppendix(context),
    Methodology: methodologyAppendix(context),
  };
  return [
    ...mainSections(context, (usualCount) => 2 * usualCount),
    ...measurementSection(context, Number.POSITIVE_INFINITY),
    ...sections.flatMap((section) => section(context)),
    ...Object.entries(appendices)
      .filter(([, blocks]) => blocks.length > 0)
      .map(toAppendixBlock),
  ];
}

function stressSection(context: ReportContext): Blocks {
  const items = buildStressDiagrams(context, { width: textArea.width, height: textArea.height / 2 - 40 });
  return items.length === 0 ? [] : [heading(2, "Diagram under stress"), { type: "pictures", items }];
}

function toAppendixBlock([title, blocks]: readonly [string, Blocks], index: number): Block {
  const letter = String.fromCharCode("A".charCodeAt(0) + index);
  return { type: "appendix", id: `appendix-${letter.toLowerCase()}`, title: `${letter}. ${title}`, blocks };
}
