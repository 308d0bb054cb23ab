import { formatCount } from "#src/core/util/format.ts";
import type { Progress } from "#src/core/util/work-budget.ts";

/** Tasks that finish within this time show no progress. */
const QUIET_MS = 1000;
const UPDATE_MS = 200;
const ERASE_TO_LINE_END = "\u001b[K";

interface ProgressLine {
  /** Takes a function, because most steps of a task are never shown. */
  readonly show: (format: () => string) => void;
  readonly clear: () => void;
}

/**
 * Creates one updating line on standard error. It stays hidden if either output stream is redirected, because it would
 * end up in a log, or overwrite what a pager prints.
 */
export function createProgressLine(): ProgressLine {
  const { stdout, stderr } = process;
  const isInteractive = stdout.isTTY && stderr.isTTY;
  let nextMs = Date.now() + QUIET_MS;
  let isShown = false;
  return {
    show(format) {
      if (!isInteractive || Date.now() < nextMs) return;
      stderr.write(`\r${format()}${ERASE_TO_LINE_END}`);
      isShown = true;
      nextMs = Date.now() + UPDATE_MS;
    },
    clear() {
      if (isShown) stderr.write(`\r${ERASE_TO_LINE_END}`);
    },
  };
}

/** Runs a long task, and shows its progress in a terminal. */
export function withProgress<Output, Step extends Progress>(
  label: string,
  work: Generator<Step, Output, undefined>,
): Output {
  const line = createProgressLine();
  try {
    for (;;) {
      const step = work.next();
      if (step.done) return step.value;
      const { done, total } = step.value;
      if (done > 0 || total !== null) line.show(() => formatProgress(label, step.value));
    }
  } finally {
    line.clear();
  }
}

function formatProgress(label: string, { done, total, text }: Progress): string {
  const limit = total === null ? "so far" : `of ${formatCount(total)}`;
  const status = text ? `. ${text}` : "";
  return `${label}: ${formatCount(done)} ${limit}${status}`;
}
