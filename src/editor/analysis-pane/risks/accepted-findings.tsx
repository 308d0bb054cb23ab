import { decisionsByFindingKey, findingKey } from "#src/core/design/accepted-findings.ts";
import { removeDecisions } from "#src/core/design/commands/remove-decisions.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import pane from "../pane.module.css";
import risks from "./risks.module.css";
import { useHighlight } from "../use-highlight.ts";

interface AcceptedFindingsProps {
  /** All findings in the report, including accepted ones. */
  readonly findings: readonly Risk[];
  /** False while rule checks are still running. */
  readonly isComplete: boolean;
}

/** Lists accepted risks with their reasons, and counts those that no longer occur. */
export function AcceptedFindings({ findings, isComplete }: AcceptedFindingsProps) {
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const highlight = useHighlight();
  const decisions = decisionsByFindingKey(design);
  if (decisions.size === 0) return null;
  const findingsByKey = new Map(findings.map((risk) => [findingKey(risk), risk]));
  const rows = [...decisions].map(([key, decision]) => ({ key, decision, risk: findingsByKey.get(key) }));
  const active = rows.filter(({ risk }) => risk !== undefined);
  const inactive = rows.filter(({ risk }) => risk === undefined);
  const remove = (label: string, ids: readonly string[]) => session.runOrNotify(label, removeDecisions, { ids });
  return (
    <section className={pane["section"]} aria-label="Accepted risks">
      <h3>
        Accepted
        <span>{active.length}</span>
      </h3>
      <ul className={pane["list"]}>
        {active.map(({ key, decision, risk }) => (
          <li key={key} className={risks["accepted"]}>
            <button type="button" onClick={() => highlight(risk?.nodes ?? [], risk?.edges)}>
              <span className={risks["acceptedTitle"]}>{risk?.title}</span>
              <span className={risks["impact"]}>{decision.text}</span>
            </button>
            <Button
              variant="quiet"
              size="small"
              aria-label={`Reopen risk: ${risk?.title}`}
              onClick={() => remove("Reopen risk", [decision.id])}
            >
              Reopen
            </Button>
          </li>
        ))}
      </ul>
      {inactive.length === 0 || !isComplete ? null : (
        <div className={risks["foot"]}>
          <p className={pane["note"]}>
            {inactive.length === 1 ? "1 other accepted risk doesn't" : `${inactive.length} other accepted risks don't`}{" "}
            occur at this load. Reasons stay saved in case a risk recurs.
          </p>
          <Button
            variant="quiet"
            size="small"
            onClick={() =>
              remove(
                "Remove inactive accepted risks",
                inactive.map(({ decision }) => decision.id),
              )
            }
          >
            Remove
          </Button>
        </div>
      )}
    </section>
  );
}
