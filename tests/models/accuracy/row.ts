export type { AccuracyRow } from "#src/analysis/metrics/accuracy/model-accuracy-row.ts";
