import { useMemo } from "react";
import { buildDrill, stepTitles, userDrillAnswers } from "#src/analysis/what-if/drill/drill.ts";
import { extentOf } from "#src/analysis/what-if/drill/outage-facts.ts";
import { rankOutages } from "#src/analysis/what-if/drill/rank-outages.ts";
import {
  formatOutageErrors,
  formatOutageName,
  formatOutageVerdict,
  outageLevelOf,
} from "#src/analysis/what-if/format-what-if.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import { failureSteps } from "#src/core/design/failure-answers.ts";
import { capitalize } from "#src/core/util/format.ts";
import { Chip } from "#src/editor/widgets/chip.tsx";
import { ChoiceList } from "./choice-list.tsx";
import styles from "./drill.module.css";
import type { DrillPageProps } from "./drill-dialog.tsx";
import { EditableAnswer } from "./editable-answer.tsx";

const chipStates = { lost: "over", degraded: "near", brief: "near", fine: "ok" } as const;

/** Lists all failures by impact and shows the six drill steps for the selected failure. */
export function AnswersPage({ context, whatIf, view, onViewChange }: DrillPageProps) {
  const { design } = context;
  const ranked = useMemo(
    // Answers are saved on a node, which a replica set or a counted zone doesn't have.
    () =>
      rankOutages(design, whatIf)
        .flatMap(({ consequence, alike }) => [consequence, ...alike])
        .filter(({ loss }) => design.nodes.has(loss.target)),
    [design, whatIf],
  );
  const selected =
    ranked.find(
      ({ loss }) => loss.target === view.node && (view.extent === null ? loss.isLeast : extentOf(loss) === view.extent),
    ) ?? ranked[0];
  const drill = selected === undefined ? null : buildDrill(context, selected);
  const node = design.nodes.get(selected?.loss.target ?? "");
  if (selected === undefined || drill === null || node === undefined)
    return <p className={styles["note"]}>No components can fail yet. Connect a component to a client.</p>;
  const userAnswers = userDrillAnswers(design, selected);
  return (
    <div className={styles["columns"]}>
      <ChoiceList
        label="Failures, highest impact first"
        items={ranked}
        selected={selected}
        nameOf={({ loss }) => formatOutageName(design, loss)}
        describe={(consequence) => summarizeFailure(whatIf, consequence)}
        onSelect={({ loss }) => onViewChange({ ...view, node: loss.target, extent: extentOf(loss) })}
      />
      <section className={styles["content"]} aria-label={`${drill.title} fails`}>
        <h3>{drill.title} fails</h3>
        <ol className={styles["answers"]}>
          {failureSteps.map((step) => (
            <EditableAnswer
              key={`${keyOf(selected)} ${step}`}
              node={node}
              question={{ of: drill.extent, question: step }}
              label={stepTitles[step].title}
              note={<span>{stepTitles[step].question}</span>}
              computed={drill.answers[step]}
              userAnswer={userAnswers[step] ?? null}
            />
          ))}
        </ol>
      </section>
    </div>
  );
}

function keyOf({ loss }: Consequence): string {
  return `${loss.scope} ${loss.target}`;
}

function summarizeFailure(whatIf: WhatIf, consequence: Consequence) {
  const label = capitalize(formatOutageVerdict(whatIf, consequence));
  return {
    key: keyOf(consequence),
    detail: formatOutageErrors(consequence).join(" ") || "No requests fail",
    badge: <Chip state={chipStates[outageLevelOf(consequence)]}>{label}</Chip>,
  };
}
