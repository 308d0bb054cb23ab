/** Formats the calendar date in the user's time zone, as YYYY-MM-DD. */
export function formatLocalDate(atMs: number): string {
  const date = new Date(atMs);
  const pad = (value: number, digits: number): string => String(value).padStart(digits, "0");
  return `${pad(date.getFullYear(), 4)}-${pad(date.getMonth() + 1, 2)}-${pad(date.getDate(), 2)}`;
}
