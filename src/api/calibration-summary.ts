import {
  formatDifference,
  formatMetric,
  metricTitles,
  visibleChanges,
} from "#src/analysis/calibration/format-comparison.ts";
import type { Design } from "#src/core/design/document.ts";
import { targetNameOf } from "#src/core/design/measurements.ts";
import { nodeName } from "#src/core/design/names.ts";
import { describeRun, readingHeadings, readingRows } from "#src/io/measurements/reading-rows.ts";
import { caveatsOf, type NamedRun } from "#src/io/measurements/to-measurements.ts";
import { heading, paragraphs, table, text } from "#src/io/report/document.ts";
import { writeText } from "#src/io/report/write-text.ts";
import type { CalibrationReport } from "./calibrate-design.ts";

const maxEndpoints = 20;

export function formatReadings(readings: readonly NamedRun[]): readonly string[] {
  return writeText(
    readings.flatMap(({ file, run }) => [
      heading(2, `${file}: ${describeRun(run)}`),
      ...table(readingHeadings, readingRows(run, maxEndpoints)),
      ...paragraphs(
        run.endpoints.length > maxEndpoints ? `${run.endpoints.length - maxEndpoints} more endpoints` : "",
        ...caveatsOf(run, null).map((caveat) => `Note: ${caveat}`),
      ),
    ]),
  );
}

export function formatCalibration(design: Design, report: CalibrationReport): readonly string[] {
  const { target, adjusted, changes, before, after } = report;
  const subject = `${target.type} ${targetNameOf(design, target)}`;
  const by = target.type === "journey" && adjusted !== null ? ` by adjusting ${nodeName(design, adjusted)}` : "";
  const settings = visibleChanges(changes).map(({ text, status }) => [
    text.component,
    text.setting,
    text.before,
    text.after,
    status ?? "",
  ]);
  const metrics = after.flatMap(({ load, metrics: list }, index) =>
    list.map(({ metric, measured, predicted, difference }, row) => [
      load,
      metricTitles[metric],
      ...[measured, before[index]?.metrics[row]?.predicted ?? null, predicted].map((value) =>
        formatMetric(metric, value),
      ),
      formatDifference(difference),
    ]),
  );
  return writeText([
    ...text(changes.length === 0 ? `No settings change for the ${subject}.` : `Calibrated the ${subject}${by}.`),
    ...paragraphs(...report.refusals),
    ...table(["Component", "Setting", "Before", "After", "Label"], settings),
    ...table(["Load", "Metric", "Measured", "Before", "After", "Difference"], metrics),
    ...[...report.caveats, ...report.notes].flatMap((note) => text(`Note: ${note}`)),
  ]);
}
