export type { AccuracyRow } from "./published/model-accuracy-row.ts";
