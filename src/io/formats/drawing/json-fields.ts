import { isPlainRecord } from "#src/core/design/json-value.ts";

export type Fields = Readonly<Record<string, unknown>>;

export const asRecord = (value: unknown): Fields => (isPlainRecord(value) ? value : {});
export const asRecords = (value: unknown): readonly Fields[] => (Array.isArray(value) ? value.map(asRecord) : []);
export const asString = (value: unknown): string => (typeof value === "string" ? value : "");

export function tryParseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
