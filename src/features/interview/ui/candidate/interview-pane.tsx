import type { ReactElement, ReactNode } from "react";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Tabs } from "#src/editor/widgets/tabs.tsx";
import { ConditionResults } from "../condition-results.tsx";
import { useInterview } from "../interview-context.ts";
import { Conversation } from "./conversation.tsx";
import styles from "./interview-pane.module.css";
import { type PaneTab, paneTabSlice } from "./pane-tab.ts";

interface InterviewPaneProps {
  readonly analysis: ReactNode;
  /** Replaces the analysis while metrics are hidden. */
  readonly journeys: ReactNode;
  readonly inspector: ReactNode;
}

/** The candidate's side pane. It has tabs only if the candidate reveals the metrics or opens the journeys. */
export function InterviewPane({ analysis, journeys, inspector }: InterviewPaneProps): ReactElement {
  const session = useSessionCommands();
  const chosenTab = useUi(paneTabSlice);
  // In a live interview, only the interviewer sees the verdicts.
  const { isLed } = useInterview().round;
  const tab = isLed && chosenTab === "checks" ? "conversation" : chosenTab;
  const areMetricsHidden = useSession(({ redaction }) => redaction !== null);
  // The inspector would cover the facts that the candidate is writing down.
  const isOnlyNoteSelected = useSession(
    ({ design, selectedNodes }) =>
      selectedNodes.size === 1 && [...selectedNodes].some((id) => design.annotations.get(id)?.type === "text"),
  );
  const conversation = (
    <div className={styles["pane"]}>
      <Conversation />
    </div>
  );
  const hiddenTabs = [
    { id: "analysis", label: "Journeys", content: <div className={styles["page"]}>{journeys}</div> },
  ] as const;
  const revealedTabs = [
    {
      id: "checks",
      label: "Checks",
      content: (
        <div className={styles["page"]}>
          <ConditionResults />
        </div>
      ),
    },
    { id: "analysis", label: "Analysis", content: analysis },
  ] as const;
  return (
    <div className={styles["pane"]}>
      <div className={styles["upper"]}>
        {areMetricsHidden && tab !== "analysis" ? (
          conversation
        ) : (
          <Tabs<PaneTab>
            label="Interview"
            value={tab}
            onChange={(id) => uiStore(session).set(paneTabSlice, id)}
            tabs={[
              { id: "conversation", label: "Conversation", content: conversation },
              ...(areMetricsHidden ? hiddenTabs : revealedTabs).filter(({ id }) => !isLed || id !== "checks"),
            ]}
          />
        )}
      </div>
      {!isOnlyNoteSelected && inspector}
    </div>
  );
}
