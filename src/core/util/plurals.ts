import { formatCount } from "./format.ts";

/** Formats an exact count with its noun, such as "1 retry" or "3 retries". */
export function formatQuantity(count: number, singular: string, plural = `${singular}s`): string {
  return `${count} ${count === 1 ? singular : plural}`;
}

/** Like `formatQuantity`, but rounds and abbreviates a large count. */
export function formatCountOf(count: number, singular: string, plural = `${singular}s`): string {
  return `${formatCount(count)} ${count === 1 ? singular : plural}`;
}
