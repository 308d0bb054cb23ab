import type { Fix } from "#src/core/results/finding.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import type { Block, KeyRisk } from "./document.ts";

/** Formats a fix, labeling it as a mitigation if the risk remains. Returns an empty string if there's no fix. */
export function formatFix(fix: Fix | null): string {
  if (fix === null) return "";
  return fix.mitigation === undefined ? `Fix: ${fix.title}.` : `Mitigation: ${fix.title}. ${fix.mitigation}`;
}

/** Formats the title and fix that every report writer shows around a risk's impact. */
export function formatRiskText({ severity, title, fix, prevention = "" }: KeyRisk): {
  readonly title: string;
  readonly fix: string;
} {
  const fallback = prevention === "" ? "" : `Prevention: ${prevention}`;
  return {
    title: `${severityTitles[severity]}: ${title}.`,
    fix: fix === "" ? fallback : fix,
  };
}

/** The opacity of each bar segment, from left to right. */
const segmentOpacities = [1, 0.65, 0.4, 0.2];
const percent = (fraction: number): string => `${Math.min(100, 100 * fraction || 0).toFixed(1)}%`;

/** Computes each bar's length relative to the longest ("62.5%"), its segments, and its legend. */
export function layoutBars({ items }: Extract<Block, { type: "bars" }>) {
  const maxValue = Math.max(...items.map(({ value }) => value).filter(Number.isFinite), Number.MIN_VALUE);
  return items.map(({ segments = [{ share: 1, label: "" }], ...item }) => ({
    ...item,
    share: percent(item.value / maxValue),
    pieces: segments.map(({ share }, index) => ({ share: percent(share), ink: segmentOpacities[index] ?? 0.2 })),
    legend: segments.map(({ label }) => label).join(" · "),
  }));
}

const rtlLetter = String.raw`[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]`;

/** Matches a run of right-to-left letters, including the spaces and marks between them. */
export const rightToLeftRun = new RegExp(String.raw`(${rtlLetter}+(?:[\s\p{M}]+${rtlLetter}+)*)`, "gu");
