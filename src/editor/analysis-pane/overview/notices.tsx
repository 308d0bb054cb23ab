import { headlineNotice } from "#src/core/metrics/headline-notice.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { playbackSlice } from "#src/editor/ui-store/playback.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { PaneDetails, PaneLink, PaneNote } from "../pane-text.tsx";
import styles from "./notices.module.css";

const overloadLinks = {
  assumed: { label: "Check defaults", page: "defaults" },
  confirmed: { label: "Show risks", page: "risks" },
} as const;

/** Names a problem that the tiles don't explain, such as the overloaded component. */
export function VerdictNotice() {
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const journeyId = useUi(selectedJourneySlice);
  const isSimulating = useUi(playbackSlice, ({ live }) => live !== null);
  const notice = report === null || isSimulating ? null : headlineNotice(design, report, journeyId);
  if (notice === null) return null;
  const link = notice.overload === undefined ? null : overloadLinks[notice.overload];
  return (
    <div className={styles["notice"]} data-tone={notice.tone}>
      <p>{notice.text}</p>
      {link === null ? null : <PaneLink onClick={() => session.showPage(link.page)}>{link.label}</PaneLink>}
    </div>
  );
}

/** Lists what the model ignores or approximates in this design. */
export function ModelWarnings() {
  const warnings = useSession((state) => state.report?.warnings);
  if (warnings === undefined || warnings.length === 0) return null;
  return (
    <PaneDetails summary={warnings.length === 1 ? "1 model warning" : `${warnings.length} model warnings`}>
      {[...new Set(warnings)].map((warning) => (
        <PaneNote key={warning}>{warning}</PaneNote>
      ))}
    </PaneDetails>
  );
}
