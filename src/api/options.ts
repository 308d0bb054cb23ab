import { formatLocalDate } from "#src/core/util/format-local-date.ts";
import type { OpenOptions } from "#src/io/files/opened-design.ts";
import { throwInvalidValue } from "./design-error.ts";
import type { ImportOptions } from "./types.ts";

export interface NumberRule {
  readonly expected: string;
  readonly isValid: (value: number) => boolean;
}

const positive: NumberRule = { expected: "a number greater than 0", isValid: (value) => value > 0 };

const requestRate: NumberRule = { expected: "a number from 0 to 1e9", isValid: (rate) => rate >= 0 && rate <= 1e9 };
const ordinal: NumberRule = {
  expected: "an integer of at least 1",
  isValid: (count) => Number.isInteger(count) && count >= 1,
};

/** Validation rules for numeric options, shared by the library, the MCP server, and the CLI. */
export const numberRules = {
  load: positive,
  seconds: positive,
  spike: {
    expected: "a multiple greater than 0 and at most 1e6",
    isValid: (multiple) => multiple > 0 && multiple <= 1e6,
  },
  headroom: { expected: "a number from 0 to 0.95", isValid: (fraction) => fraction >= 0 && fraction <= 0.95 },
  warmup: { expected: "a number of at least 0", isValid: (seconds) => seconds >= 0 },
  seed: { expected: "an integer", isValid: Number.isSafeInteger },
  first: ordinal,
  page: ordinal,
  instances: ordinal,
  rate: requestRate,
  reads: requestRate,
  writes: requestRate,
  samplingRate: {
    expected: "a number greater than 0 and at most 1, such as 0.01 for 1%",
    isValid: (fraction) => fraction > 0 && fraction <= 1,
  },
  replications: {
    expected: "an integer from 1 to 1,000",
    isValid: (count) => Number.isInteger(count) && count >= 1 && count <= 1000,
  },
} as const satisfies Record<string, NumberRule>;

/** The duration of a spike or a failure. */
export const defaultDuration = "1h";
/** Analyzing every outage of a large design takes longer than answering a question. */
export const outagesWithAnswer = 20;

export function checkOptions(options: object): void {
  for (const [name, { expected, isValid }] of Object.entries(numberRules)) {
    const value: unknown = Reflect.get(options, name);
    if (name === "page" && typeof value === "string") continue;
    if (value !== undefined && !(Number.isFinite(value) && isValid(Number(value))))
      throwInvalidValue(name, `is ${String(value)}`, expected);
  }
}

/** Returns true for a valid calendar date in YYYY-MM-DD format. */
export const isIsoDate = (text: string): boolean => new Date(text).toJSON()?.slice(0, 10) === text;

/**
 * Returns the date to print in generated files. For reproducible output, set `SOURCE_DATE_EPOCH` (Unix time in
 * seconds).
 */
export function today(): string {
  const seconds = Number(process.env["SOURCE_DATE_EPOCH"] || Number.NaN);
  if (!Number.isFinite(seconds)) return formatLocalDate(Date.now());
  // Reproducible output must not depend on the time zone.
  return new Date(seconds * 1000).toISOString().slice(0, 10);
}

/** Converts the import options that the library, the MCP server, and the CLI share. */
export function toOpenOptions(
  { rate = 0, reads = 0, writes = 0, samplingRate, page, profiles = [] }: Omit<ImportOptions, "files" | "update">,
  { readNearby, repository, current }: Pick<OpenOptions, "readNearby" | "repository" | "current"> = {},
): OpenOptions {
  return {
    ratePerSecond: rate,
    readsPerSecond: reads,
    writesPerSecond: writes,
    profiles,
    ...(samplingRate !== undefined && { samplingRate }),
    ...(page !== undefined && (/^[1-9]\d*$/.test(`${page}`) ? { page: Number(page) - 1 } : { pageName: `${page}` })),
    ...(readNearby && { readNearby }),
    ...(repository && { repository }),
    ...(current && { current }),
  };
}
