import { useStore } from "zustand";
import { preferences, setReportPreferences } from "#src/editor/ui-store/preferences.ts";
import { optionsOf } from "#src/editor/widgets/fields/options.ts";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { paperSizes, paperTitles } from "#src/io/report/page-layout.ts";
import styles from "./report-options.module.css";

const paperOptions = optionsOf(paperSizes, (size) => paperTitles[size]);

interface ReportOptionsProps {
  /** False for a document that has only one form, such as an interview report. */
  readonly hasFullReport: boolean;
  readonly onFullChange?: (() => void) | undefined;
}

export function ReportOptions({ hasFullReport, onFullChange }: ReportOptionsProps) {
  const { isFull, paper } = useStore(preferences, ({ report }) => report);
  return (
    <div className={styles["options"]}>
      <div>
        <span aria-hidden="true">Paper</span>
        <SegmentedControl
          label="Paper"
          value={paper}
          options={paperOptions}
          onChange={(size) => setReportPreferences({ paper: size })}
        />
      </div>
      {hasFullReport && (
        <SwitchField
          label="Full report"
          checked={isFull}
          onChange={(checked) => {
            setReportPreferences({ isFull: checked });
            onFullChange?.();
          }}
        />
      )}
    </div>
  );
}
