import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { diffFindings } from "#src/core/comparison/finding-diff.ts";
import { openHints } from "#src/core/risks/open-risks.ts";
import { FindingDiffList, hasFindingChanges } from "#src/editor/shared/finding-diff-list.tsx";
import { RiskDisclosure } from "#src/editor/shared/risk-disclosure.tsx";
import { RiskMissingSettings } from "#src/editor/shared/risk-missing-settings.tsx";
import { findingsSlice } from "#src/editor/shared/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { PaneNote } from "../pane-text.tsx";
import styles from "./risks-tab.module.css";

const maxChangesPerGroup = 3;

/** Information at the end of the tab that doesn't count as a risk. */
export function RiskNotes() {
  const hasHints = useUi(findingsSlice, (findings) => openHints(findings).length > 0);
  const hasReport = useSession(({ report }) => report !== null);
  if (!hasReport) return null;
  return (
    <div className={styles["notes"]}>
      <RiskDisclosure title="Effect of the last change">
        <LastChange />
      </RiskDisclosure>
      {hasHints ? (
        <RiskDisclosure title="Hints to complete the design">
          <Hints />
        </RiskDisclosure>
      ) : null}
    </div>
  );
}

function LastChange() {
  const change = useSession((state) => state.lastChange);
  const diff = useMemo(() => change && diffFindings(change.before, change.after, catalog), [change]);
  if (diff === null || !hasFindingChanges(diff)) return <PaneNote>No significant risk was added or resolved.</PaneNote>;
  return <FindingDiffList diff={diff} maxPerGroup={maxChangesPerGroup} />;
}

function Hints() {
  return (
    <ul className={styles["hints"]}>
      {openHints(useUi(findingsSlice)).map(({ rule, title, impact, prevention, missing }) => (
        <li key={rule}>
          <b>{title}</b>
          <PaneNote>
            {isolateRtl(missing.length > 0 ? impact.slice(impact.indexOf(". ") + 2) : `${impact} ${prevention}`)}
          </PaneNote>
          <RiskMissingSettings missing={missing} />
        </li>
      ))}
    </ul>
  );
}
