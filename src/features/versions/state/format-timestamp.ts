import { dayMs } from "#src/core/util/time-units.ts";

const timeFormat = new Intl.DateTimeFormat(undefined, { hour: "2-digit", minute: "2-digit" });
const weekdayFormat = new Intl.DateTimeFormat(undefined, { weekday: "long" });
const dateFormat = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });

/** Formats the time of day, such as "14:31". */
export function formatTimeOfDay(atMs: number): string {
  const timestamp = new Date(atMs);
  return Number.isNaN(timestamp.getTime()) ? "at an unknown time" : timeFormat.format(timestamp);
}

/** Returns "Today", "Yesterday", a weekday for the past week, or a date such as "Nov 21, 2026". */
export function formatRelativeDay(atMs: number, nowMs: number): string {
  const timestamp = new Date(atMs);
  if (Number.isNaN(timestamp.getTime())) return "Earlier";
  const days = daysBetween(atMs, nowMs);
  if (days === 0) return "Today";
  if (days === 1) return "Yesterday";
  return days > 1 && days < 7 ? weekdayFormat.format(timestamp) : dateFormat.format(timestamp);
}

/** Formats a timestamp for use in a sentence, such as "14:31", "yesterday, 14:31", or "Friday, 14:31". */
export function formatTimestamp(atMs: number, nowMs: number): string {
  const days = daysBetween(atMs, nowMs);
  if (days === 0) return formatTimeOfDay(atMs);
  return `${days === 1 ? "yesterday" : formatRelativeDay(atMs, nowMs)}, ${formatTimeOfDay(atMs)}`;
}

function daysBetween(fromMs: number, toMs: number): number {
  return Math.round((startOfDay(toMs) - startOfDay(fromMs)) / dayMs);
}

function startOfDay(atMs: number): number {
  return new Date(atMs).setHours(0, 0, 0, 0);
}
