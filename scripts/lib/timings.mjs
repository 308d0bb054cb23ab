const SLOWEST_FILE_COUNT = 10;

/**
 * Formats the slowest test files, and the time of each step. Two files run at a time, so file times add up to more than the total.
 *
 * @param {readonly import("./steps.mjs").StepRecord[]} records
 * @param {number} totalSeconds
 * @returns {string}
 */
export function formatTimings(records, totalSeconds) {
  /** @type {Map<string, number>} */
  const secondsByFile = new Map();
  // Sum the times per file, because an e2e file can have tests in several CI steps.
  for (const [file, seconds] of records.flatMap((record) => Object.entries(record.secondsByFile ?? {})))
    secondsByFile.set(file, (secondsByFile.get(file) ?? 0) + seconds);
  const slowest = [...secondsByFile].sort(([, first], [, second]) => second - first).slice(0, SLOWEST_FILE_COUNT);
  return [
    "Slowest test files",
    ...slowest.map(([file, seconds]) => formatRow(file, seconds)),
    "",
    "Steps",
    ...records.map(({ name, seconds }) => formatRow(name, seconds)),
    formatRow(`total (${(totalSeconds / 60).toFixed(1)} min)`, totalSeconds),
  ].join("\n");
}

/**
 * @param {string} label
 * @param {number} seconds
 */
function formatRow(label, seconds) {
  return `${seconds.toFixed(1).padStart(8)} s  ${label}`;
}
