import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { openRisks } from "#src/core/findings/open-risks.ts";
import { showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector.module.css";

export function NodeFindings({ node }: { readonly node: DesignNode }) {
  const session = useSessionCommands();
  const report = useSession((state) => state.report);
  const risks = openRisks(report?.risks ?? []).filter((risk) => risk.nodes.includes(node.id));
  if (risks.length === 0) return null;
  return (
    <section className={styles["section"]}>
      <div className={styles["bar"]}>
        <h3>{risks.length === 1 ? "1 risk" : `${risks.length} risks`}</h3>
        <Button variant="quiet" size="small" onClick={() => showFindingsOf(session, node.id)}>
          View fixes
        </Button>
      </div>
      {risks.map((risk) => (
        <div
          key={findingKey(risk)}
          className={styles["finding"]}
          data-grave={risk.severity === "critical" || risk.severity === "high"}
        >
          <strong>{risk.title}</strong>
          <span>{risk.impact}</span>
          <span className={styles["quiet"]}>{risk.prevention}</span>
        </div>
      ))}
    </section>
  );
}
