import { useState } from "react";
import { useStore } from "zustand";
import { topFindings } from "#src/core/findings/rank-findings.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { collectEvidence } from "#src/features/interview/model/rubric/evidence.ts";
import type { InterviewerConsole } from "#src/features/interview/state/interviewer-console.ts";
import shared from "../interview.module.css";
import { EvidenceList } from "../scoring/evidence-list.tsx";
import styles from "./console.module.css";

/** Shows the current design's load limit, conditions, and risks. Highlights appear only on the interviewer's canvas. */
export function DesignEvaluation({ console: { log, evaluator, store } }: { readonly console: InterviewerConsole }) {
  const analysis = useStore(store, (state) => state.analysis);
  const failure = useStore(evaluator.store, (state) => state.failure);
  const recording = useStore(log.store, (state) => state.recording);
  const conditions =
    analysis === null ? [] : collectEvidence(recording, analysis).filter(({ kind }) => kind === "condition");
  return (
    <section className={styles["does"]} aria-label="Evaluation">
      <h2>{failure === null ? (analysis?.headline ?? "Evaluating…") : `Couldn't evaluate the design: ${failure}.`}</h2>
      <div>
        <h3>Requirements</h3>
        <EvidenceList evidence={conditions} />
      </div>
      <div>
        <h3>Risks</h3>
        <RiskList />
      </div>
    </section>
  );
}

function RiskList() {
  const topRisks = topFindings(useSession(({ report }) => report?.risks) ?? []);
  const [expandedKey, setExpandedKey] = useState<string | null>(null);
  const risks = topRisks.map((risk) => ({ ...risk, key: `${risk.rule} ${risk.at}` }));
  useOutline(risks.find(({ key }) => key === expandedKey)?.at);
  if (risks.length === 0) return <p>No risks so far.</p>;
  return (
    <ul className={shared["verdicts"]}>
      {risks.map(({ key, title, severity, impact }) => (
        <li key={key} className={shared["verdict"]}>
          <button
            type="button"
            aria-expanded={expandedKey === key}
            onClick={() => setExpandedKey(expandedKey === key ? null : key)}
          >
            <span>{title}</span> <small>{severityTitles[severity]}</small>
          </button>
          {expandedKey === key && <div>{impact}</div>}
        </li>
      ))}
    </ul>
  );
}
