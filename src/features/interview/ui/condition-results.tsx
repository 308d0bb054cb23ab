import { Ban, Check, Minus, X } from "lucide-react";
import { type ReactElement, type ReactNode, useState } from "react";
import type { ScenarioEffect } from "#src/core/design/document.ts";
import { findById } from "#src/core/util/collections.ts";
import { capitalize } from "#src/core/util/format.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { type EvaluatedCondition, isScored } from "#src/features/interview/model/evaluation/conditions.ts";
import { appliesAtLevel, type Level } from "#src/features/interview/model/questions/question.ts";
import { mergeByCause } from "#src/features/interview/model/rubric/review-item.ts";
import styles from "./interview.module.css";
import { useEvaluation, useInterview } from "./interview-context.ts";

function ResultIcon({ isMet: passed, isUncredited }: CheckRow) {
  const undecided = isUncredited ? ([Ban, "No credit"] as const) : ([Minus, "Not assessed"] as const);
  const [Icon, name] = passed === null ? undecided : passed ? [Check, "Met"] : [X, "Not met"];
  return <Icon className={styles["sign"]} role="img" aria-label={`${name}:`} data-holds={passed} />;
}

interface CheckRow {
  readonly id: string;
  readonly title: string;
  /** A row without a result has no icon. */
  readonly isMet?: boolean | null;
  /** True if a row that's undecided still counts in the total. */
  readonly isUncredited?: boolean;
  readonly aside?: string;
  readonly subtitle?: string | null;
  readonly at?: readonly string[];
  readonly supposed?: readonly ScenarioEffect[];
}

interface CheckListProps<Row> {
  readonly rows: readonly Row[];
  readonly label?: string;
  readonly onShow?: (row: Row) => void;
  readonly children: (row: Row) => ReactNode;
}

/** Expanding a row shows its details and outlines its components. */
export function CheckList<Row extends CheckRow>({ rows, label, onShow, children }: CheckListProps<Row>): ReactElement {
  const session = useSessionCommands();
  const [openId, setOpenId] = useState<string>();
  const open = findById(rows, openId);
  useOutline(open?.at);
  function show(row: Row | undefined, effects?: readonly ScenarioEffect[]): void {
    setOpenId(row?.id);
    if (row) onShow?.(row);
    if (effects) session.setWhatIfEffects(effects);
  }
  return (
    <ul className={styles["verdicts"]} aria-label={label}>
      {rows.map((row) => (
        <li key={row.id} className={styles["verdict"]}>
          <button type="button" aria-expanded={row === open} onClick={() => show(row === open ? undefined : row)}>
            {row.isMet !== undefined && <ResultIcon {...row} />}{" "}
            <span>
              {row.title} {row.subtitle && <em>{row.subtitle}</em>}
            </span>{" "}
            {row.aside && <small>{row.aside}</small>}
          </button>
          {row === open && (
            <div>
              {children(row)}
              {row.supposed?.[0] && (
                <Button size="small" onClick={() => show(row, row.supposed)}>
                  Show on canvas
                </Button>
              )}
            </div>
          )}
        </li>
      ))}
    </ul>
  );
}

export function ConditionResults() {
  const { level } = useInterview().recording;
  const { evaluation, failure } = useEvaluation();
  if (evaluation === null)
    return <p>{failure === null ? "Evaluating…" : `Couldn't evaluate the design: ${failure}.`}</p>;
  const required = evaluation.conditions.filter(
    ({ from, isGeneral, result }) => appliesAtLevel(from, level) && isScored(isGeneral, result.holds),
  );
  const rows = conditionRows(required, level);
  return (
    <>
      <p className={styles["headline"]}>{evaluation.headline}</p>
      <details className={styles["more"]}>
        <summary>
          Conditions met: {rows.filter(({ isMet }) => isMet).length} of {rows.length}
        </summary>
        <CheckList rows={rows} label="Conditions">
          {({ evidence }) => evidence}
        </CheckList>
      </details>
    </>
  );
}

export function conditionRows(conditions: readonly EvaluatedCondition[], level: Level) {
  return mergeByCause(
    conditions.map(({ id, says: title, from, result }) => {
      const aside = appliesAtLevel(from, level) ? "" : `${capitalize(from)} level`;
      return {
        ...result,
        id,
        title,
        from,
        aside,
        kind: "condition",
        isMet: result.holds,
        evidence: `${result.found}.`,
      };
    }),
  );
}
