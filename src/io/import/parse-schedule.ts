import { sumBy } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";

const daysInMonth = [31, 28.25, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
const periodHours = { minute: 1 / 60, hour: 1, "da[iy]|midnight": 24, week: 168, month: 730.5, "year|annual": 8766 };

/** Returns the mean runs per second of a cron expression, or of EventBridge's `cron()` or `rate()`. Null if unreadable. */
export function parseSchedule(source: string): number | null {
  const text = source.trim().toLowerCase();
  const [, count = 1, unit = ""] = /^(?:@|rate\(([1-9]\d{0,8}) )([a-z]+)\)?$/.exec(text) ?? [];
  for (const [name, length] of Object.entries(periodHours))
    if (new RegExp(`^(?:${name})(?:s|ly)?$`).test(unit)) return 1 / (Number(count) * length * 3600);
  // EventBridge adds a year, and counts weekdays from 1. The last day or the nth weekday is as frequent as the 1st.
  const aws = /^cron\((.*) \*\)$/.exec(text)?.[1]?.replace(/ (?:lw?|\?) (\S+) (?:\?|\w+(?:l|#[1-4]))$/, " 1 $1 ?");
  const [minute = "", hour = "", day = "", month = "", weekday = "", extra] = (aws ?? text).split(/\s+/);
  const [minutes, hours, days] = [expand(minute, 0, 59), expand(hour, 0, 23), expand(day, 1, 31)];
  const months = expand(month, 1, 12, "jan feb mar apr may jun jul aug sep oct nov dec");
  const weekdays = expand(weekday, aws ? 1 : 0, aws || weekday.includes("7") ? 7 : 6, "sun mon tue wed thu fri sat");
  if (!minutes || !hours || !days || !months || !weekdays || extra !== undefined) return null;
  const weekdayFraction = new Set(weekdays.map((each) => each % 7)).size / 7;
  // If both day fields are restricted, either one starts a run.
  const needsBoth = [day, weekday].some((field) => /^[*?](?:\/1)?$/.test(field));
  const daysPerYear = sumBy(months, (each) => {
    const length = daysInMonth[each - 1] ?? 0;
    const dates = sumBy(days, (date) => clamp(length + 1 - date, 0, 1));
    return needsBoth ? dates * weekdayFraction : dates + (length - dates) * weekdayFraction;
  });
  return (minutes.length * hours.length * daysPerYear) / (365.25 * 86_400);
}

function expand(field: string, min: number, max: number, names = ""): readonly number[] | null {
  const values = new Set<number>();
  for (const item of field.replace(/[a-z]+/g, (name) => String(names.split(" ").indexOf(name) + min)).split(",")) {
    const [match, from, to, step] = /^(?:[*?]|(\d+)(?:-(\d+))?)(?:\/([1-9]\d*))?$/.exec(item) ?? [];
    const [first, last] = [Number(from ?? min), Number(to ?? (step ? max : (from ?? max)))];
    if (match === undefined || first < min || first > last || last > max) return null;
    for (let value = first; value <= last; value += Number(step ?? 1)) values.add(value);
  }
  return [...values];
}
