import type { ReactElement } from "react";
import { catalog } from "#library/catalog.ts";
import { machineCount } from "#src/core/appearance/node-appearance.ts";
import { isGuessed } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { severityTitles } from "#src/core/results/finding.ts";
import { topFindings } from "#src/core/risks/rank-findings.ts";
import { formatCount } from "#src/core/util/format.ts";
import { findingsSlice } from "#src/editor/shared/risks/use-risks.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign } from "#src/editor/ui-store/use-session.ts";
import type { ComponentSize } from "#src/features/interview/model/evaluation/sketch-reading.ts";
import { CheckList, conditionRows } from "../condition-results.tsx";
import { CorrectionButton } from "../design-step/correction-button.tsx";
import { useEvaluation, useInterview } from "../interview-context.ts";
import { HelpText } from "../step-parts/step-section.tsx";
import styles from "./console.module.css";

/** Shows the current design's conditions, risks, and instance counts. Only the interviewer's canvas has highlights. */
export function DesignEvaluation() {
  const { evaluation, failure } = useEvaluation();
  const { level } = useInterview().recording;
  return (
    <section className={styles["does"]} aria-label="Evaluation">
      <h2>
        {failure === null ? (evaluation?.headline ?? "Evaluating…") : `Couldn't evaluate the design: ${failure}.`}
      </h2>
      <div>
        <h3>Requirements</h3>
        <CheckList rows={conditionRows(evaluation?.conditions ?? [], level)}>
          {(row) => (
            <>
              {row.evidence} {row.advice} <CorrectionButton roles={evaluation?.roles} check={row} />
            </>
          )}
        </CheckList>
      </div>
      <div>
        <h3>Risks</h3>
        <RiskList />
      </div>
      <InstanceCounts sizes={evaluation?.sizes ?? []} />
    </section>
  );
}

function RiskList() {
  const topRisks = topFindings(useUi(findingsSlice));
  const rows = topRisks.map((risk) => ({
    ...risk,
    id: `${risk.rule} ${risk.at}`,
    aside: severityTitles[risk.severity],
  }));
  return rows.length === 0 ? <p>No risks so far.</p> : <CheckList rows={rows}>{({ impact }) => impact}</CheckList>;
}

const countSettings = ["instances", "minInstances", "members", "shards", "replicasPerShard", "standbys"];

/** Lists the counts that the candidate set, because the cards of a large diagram have no text at the fitted zoom. */
function InstanceCounts({ sizes }: { readonly sizes: readonly ComponentSize[] }): ReactElement {
  const design = useDesign();
  const counts = [...design.nodes.values()].flatMap((node) => {
    const kind = catalog.get(node.kind);
    const isSet = countSettings.some((name) => node.settings?.[name] !== undefined && !isGuessed(node, name));
    if (kind === undefined || !isSet) return [];
    const needed = sizes.find((size) => size.node === node.id)?.instances;
    return [{ id: node.id, count: machineCount(node, kind), needed }];
  });
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: The list scrolls, and has no control that can take focus.
    <section aria-label="Instance counts" tabIndex={0}>
      <h3>Instance counts</h3>
      {counts.length === 0 && <p>None set so far.</p>}
      <ul className={styles["counts"]}>
        {counts.map(({ id, count, needed }) => (
          <li key={id}>
            <span>{nodeName(design, id)}</span>{" "}
            <span>
              <b>×{formatCount(count)}</b> {needed !== undefined && <small>needs {formatCount(needed)}</small>}
            </span>
          </li>
        ))}
      </ul>
      {counts.some(({ count, needed = 0 }) => needed > count) && (
        <HelpText>The metrics assume the needed counts.</HelpText>
      )}
    </section>
  );
}
