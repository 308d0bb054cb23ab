import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { CollapseReport } from "#src/core/results/simulation-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { formatNumber, formatRoughDuration, UNIT_SPACE } from "#src/core/util/format.ts";

/** Example: "3 of 8 runs collapsed, after 44 s to 285 s". */
export function formatCollapse({ atSeconds }: CollapseReport): string {
  const times = atSeconds.filter((seconds) => seconds !== null);
  const ends = [Math.min(...times), Math.max(...times)].map((seconds) => `${formatNumber(seconds)}${UNIT_SPACE}s`);
  const range = unique(ends).join(" to ");
  if (atSeconds.length === 1) return `The run collapsed after ${range}`;
  return `${times.length} of ${atSeconds.length} runs collapsed, after ${range}`;
}

/** Explains the collapse, and says which time the metrics cover. */
export function describeCollapse(design: Design, collapse: CollapseReport): string {
  const { node, meanSeconds, steadySeconds, atSeconds } = collapse;
  return [
    `A retry storm overloaded ${nodeName(design, node)}, and it didn't recover.`,
    ...(meanSeconds === null || atSeconds.length === 1
      ? []
      : [`Mean time to collapse: ${formatRoughDuration(meanSeconds)}.`]),
    steadySeconds === null ? "The metrics include the storm." : "The metrics cover only the time before a collapse.",
  ].join(" ");
}
