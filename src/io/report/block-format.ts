import type { DiagramPalette } from "#src/analysis/appearance/palette.ts";
import type { Fix } from "#src/core/results/finding.ts";
import type { Tone } from "./document.ts";

/** Formats a fix, labeling it as a mitigation if the risk remains. Returns an empty string if there's no fix. */
export function formatFix(fix: Fix | null): string {
  if (fix === null) return "";
  return fix.mitigation === undefined ? `Fix: ${fix.title}.` : `Mitigation: ${fix.title}. ${fix.mitigation}`;
}

export const toneColors = {
  met: "data",
  near: "nearText",
  missed: "overText",
  info: "muted",
} as const satisfies Record<Tone, keyof DiagramPalette>;

/** Formats a fraction as a CSS or Typst length of at most 100%. */
export const toPercentLength = (fraction: number): string => `${Math.min(100, 100 * fraction || 0).toFixed(1)}%`;

/**
 * Matches the part of a unit that has a slash, as in "150/s", "req/s", and "$40/month". A line could otherwise break
 * after the slash. The pattern is valid in both JavaScript and Typst.
 */
export const slashUnitPattern = String.raw`[+$]*[A-Za-z0-9.,]{1,12}/(?:s|min|h|day|month|year|[GT]i?B|vCPU|million|call)\b`;

const rtlLetter = String.raw`[\p{Script=Hebrew}\p{Script=Arabic}\p{Script=Syriac}\p{Script=Thaana}\p{Script=Nko}]`;

/** Matches a run of right-to-left letters, including the spaces and marks between them. */
export const rightToLeftRun = new RegExp(String.raw`(${rtlLetter}+(?:[\s\p{M}]+${rtlLetter}+)*)`, "gu");
