import { catalog } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { withStressedStates } from "#src/analysis/what-if/stressed-states.ts";
import { type WhatIfOptions, whatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design } from "#src/core/design/document.ts";
import { buildReport, type ReportOptions } from "#src/io/report/build-report.ts";
import type { Blocks } from "#src/io/report/document.ts";
import type { ReportContext } from "#src/io/report/report-context.ts";
import { writeMarkdown } from "#src/io/report/write-markdown.ts";
import { reportOf } from "./sample-designs.ts";

export function contextOf(design: Design, overrides: Partial<ReportContext> = {}): ReportContext {
  const report = overrides.report ?? reportOf(design);
  return {
    design,
    catalog,
    report,
    whatIf: null,
    whatIfEffects: [],
    writtenOn: "2026-12-22",
    ...overrides,
  };
}

export function contextWithOutages(design: Design, options: Partial<WhatIfOptions> = {}): ReportContext {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  const outages = whatIf(prepared.value, catalog, { load: 1, ...options });
  return contextOf(design, { whatIf: withStressedStates(prepared.value, catalog, outages) });
}

export function markdownOf(blocks: Blocks): string {
  return writeMarkdown({ title: "", writtenOn: "", blocks }).replaceAll(/[\u00a0\u202f]/g, " ");
}

export function reportMarkdown(context: ReportContext, options: ReportOptions = {}): string {
  return writeMarkdown(buildReport(context, options));
}
