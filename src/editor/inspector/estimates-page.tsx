import { ChevronRight } from "lucide-react";
import { useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { computeEstimates } from "#src/core/planning/estimates/compute-estimates.ts";
import { summarizeDesignCapacity } from "#src/core/planning/estimates/design-capacity.ts";
import type { EstimateGroup, EstimateRow } from "#src/core/planning/estimates/estimate-row.ts";
import { GuideLinks } from "#src/editor/shared/guide-links.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { Badge } from "#src/editor/widgets/badge.tsx";
import { Chip } from "#src/editor/widgets/chip.tsx";
import styles from "./estimates-page.module.css";
import { RequirementFields } from "./requirement-fields.tsx";
import { RequiredJourneys } from "./requirement-linked-rates.tsx";

/** The Estimates page. It shows the requirements, the estimates derived from them, and how the design compares. */
export function EstimatesPage() {
  const design = useSession((state) => state.design);
  const report = useSession((state) => state.report);
  const groups = useMemo(
    () => computeEstimates(design.requirements, summarizeDesignCapacity(design, catalog, report)),
    [design, report],
  );
  return (
    <div className={styles["page"]}>
      <header className={styles["head"]}>
        <h2>{headlineOf(groups)}</h2>
        <p>
          Order-of-magnitude estimates from your requirements, compared with your design. Expand a row to see the
          formula.
        </p>
      </header>
      {groups.map((group) => (
        <section key={group.title} className={styles["group"]} aria-label={group.title}>
          <h3>{group.title}</h3>
          <RequirementFields design={design} heading={group.title} />
          {group.rows.length === 0 ? null : (
            <ul className={styles["rows"]}>
              {group.rows.map((row) => (
                <li key={row.id}>
                  <Row row={row} />
                </li>
              ))}
            </ul>
          )}
          {group.missing === null ? null : <p className={styles["missing"]}>{group.missing}</p>}
          {group.rows.some(({ id }) => id === "peak-rate") ? <RequiredJourneys design={design} /> : null}
        </section>
      ))}
      <GuideLinks pick={({ choicePages }) => choicePages} />
    </div>
  );
}

/** Returns a headline with the peak rate and total storage. */
function headlineOf(groups: readonly EstimateGroup[]): string {
  const rows = groups.flatMap((group) => group.rows);
  const peak = rows.find(({ id }) => id === "peak-rate");
  const storage = rows.find(({ id }) => id === "bytes-kept");
  if (peak === undefined && storage === undefined) return "Enter your requirements";
  const phrases = [
    ...(peak === undefined ? [] : [`${peak.text} at peak`]),
    ...(storage === undefined ? [] : [`${storage.text} stored`]),
  ];
  return phrases.join(", ");
}

function Row({ row }: { readonly row: EstimateRow }) {
  return (
    <details className={styles["row"]}>
      <summary>
        <ChevronRight size={14} aria-hidden="true" className={styles["chevron"]} />
        <span>{row.title}</span>
        <span className={styles["value"]}>{row.text}</span>
        <span className={styles["drawn"]}>
          <DesignComparison row={row} />
        </span>
      </summary>
      <div className={styles["why"]}>
        <p>{row.formula}</p>
        <p className={styles["numbers"]}>
          {row.text} = {row.substituted}
        </p>
        <ul>
          {row.inputs.map(({ meaning, text, isUsual }) => (
            <li key={meaning}>
              {meaning}: {text} {isUsual ? <Badge tone="near">default</Badge> : null}
            </li>
          ))}
        </ul>
        <p>Source: {row.source}.</p>
      </div>
    </details>
  );
}

function DesignComparison({ row: { drawn } }: { readonly row: EstimateRow }) {
  if (drawn === null) return null;
  if (drawn.state === "unknown") return drawn.text;
  return <Chip state={drawn.state === "enough" ? "ok" : "over"}>{drawn.text}</Chip>;
}
