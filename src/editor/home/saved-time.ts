const timeOfDay = new Intl.DateTimeFormat(undefined, { hour: "2-digit", minute: "2-digit" });
const day = new Intl.DateTimeFormat(undefined, { dateStyle: "medium" });

/** Formats a time as "14:32" if it's today, or else as a date such as "Nov 21, 2026". */
export function formatSavedTime(atMs: number): string {
  const date = new Date(atMs);
  if (Number.isNaN(date.getTime())) return "at an unknown time";
  return date.toDateString() === new Date().toDateString() ? timeOfDay.format(date) : day.format(date);
}
