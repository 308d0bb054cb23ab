import type { JSX } from "react";
import type { Calibration } from "#src/analysis/calibration/calibrate.ts";
import { visibleChanges } from "#src/analysis/calibration/format-comparison.ts";
import { capitalize } from "#src/core/util/format.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { describeRun, readingHeadings, readingRows } from "#src/io/measurements/reading-rows.ts";
import { caveatsOf, type NamedRun, toMeasurements } from "#src/io/measurements/to-measurements.ts";
import styles from "./calibration.module.css";
import { TextTable } from "./text-table.tsx";

function Notes({ notes }: { readonly notes: readonly string[] }): JSX.Element | null {
  return notes.length === 0 ? null : (
    <ul className={styles["notes"]}>
      {notes.map((note) => (
        <li key={note}>{note}</li>
      ))}
    </ul>
  );
}

const maxEndpoints = 20;

interface RunSummaryProps {
  readonly named: NamedRun;
  readonly endpoint: string | null;
  /** The runs that are listed above this one. Their caveats aren't repeated. */
  readonly earlier: readonly NamedRun[];
}

/** A file's readings and caveats. The readings of later files are folded. */
export function RunSummary({ named, endpoint, earlier }: RunSummaryProps): JSX.Element {
  const { file, run } = named;
  const caveats = caveatsOf(run, endpoint);
  const shown = new Set(earlier.flatMap((each) => caveatsOf(each.run, endpoint)));
  const isUsable = toMeasurements(named, endpoint).length > 0;
  return (
    <div className={styles["run"]}>
      <details open={!isUsable || earlier.length === 0}>
        <summary>
          Readings of <bdi translate="no">{file}</bdi> <span className={styles["hint"]}>{describeRun(run)}</span>
        </summary>
        <TextTable
          caption={`Readings of ${file}`}
          headings={readingHeadings}
          rows={readingRows(run, maxEndpoints)}
          nameColumns={1}
        />
      </details>
      {isUsable ? (
        <Notes notes={caveats.filter((caveat) => !shown.has(caveat))} />
      ) : (
        <Banner tone="near" title="This file can't calibrate a design">
          {caveats.join(" ") || "It has no request rate."}
        </Banner>
      )}
    </div>
  );
}

/** The settings that Apply changes, and what the measurements can't show. */
export function ChangeSummary({ calibration }: { readonly calibration: Calibration }): JSX.Element {
  const { changes, refusals, notes } = calibration;
  return (
    <>
      {refusals.map((refusal) => (
        <Banner key={refusal} tone="near">
          {refusal}
        </Banner>
      ))}
      {changes.length > 0 && (
        <>
          <h3>Settings that change</h3>
          <TextTable
            caption="Settings that change"
            headings={["Component", "Setting", "Before", "After", "Label"]}
            rows={visibleChanges(changes).map(({ text, status }) => [
              text.component,
              text.setting,
              ...(["before", "after"] as const).map((key) => (
                <span key={key} className={styles["value"]}>
                  {text[key]}
                </span>
              )),
              capitalize(status ?? ""),
            ])}
            nameColumns={2}
          />
        </>
      )}
      <Notes notes={notes} />
    </>
  );
}
