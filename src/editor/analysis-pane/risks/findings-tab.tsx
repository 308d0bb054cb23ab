import { useEffect, useMemo, useRef, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import { nodeName } from "#src/core/design/names.ts";
import { formatCauseTitle, formatRisksHeadline } from "#src/core/findings/format-findings.ts";
import { groupByCause } from "#src/core/findings/group-by-cause.ts";
import { sortByPriority } from "#src/core/findings/rank-findings.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { findingsNodeSlice, showFindingsOf } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { AcceptedFindings } from "./accepted-findings.tsx";
import { emptyFindingFilter, FindingFilters, matchesFindingFilter } from "./finding-filters.tsx";
import { FindingGroup } from "./finding-group.tsx";
import styles from "../pane.module.css";
import { useExpandedFinding } from "./use-expanded-finding.ts";
import { useStableRisks } from "./use-stable-risks.ts";

/** Lists findings grouped by cause, most severe first. */
export function FindingsTab() {
  const report = useSession((state) => state.report);
  const pending = useSession((state) => state.pendingRiskChecks);
  if (report === null || (report.risks.length === 0 && pending === 0)) {
    return (
      <EmptyState title={report === null ? "No results yet" : "No risks at this load"}>
        {report === null
          ? "Risks appear after the design is analyzed."
          : "Increase the load or test a component failure to find weak points."}
      </EmptyState>
    );
  }
  return <Findings risks={report.risks} pending={pending} />;
}

function Findings({ risks: current, pending }: { readonly risks: readonly Risk[]; readonly pending: number }) {
  const stableRisks = useStableRisks(current, pending);
  const session = useSessionCommands();
  const design = useSession((state) => state.design);
  const nodeFilter = useUi(findingsNodeSlice);
  const [filter, setFilter] = useState(emptyFindingFilter);
  const { expandedKey, open: openFinding, close } = useExpandedFinding();
  const headline = useRef<HTMLHeadingElement>(null);
  const open = useMemo(() => sortByPriority(stableRisks), [stableRisks]);
  const causeCount = useMemo(() => groupByCause(open).length, [open]);
  const nodeRisks = nodeFilter === null ? open : open.filter(({ nodes }) => nodes.includes(nodeFilter.id));
  const shown = nodeRisks.filter((risk) => matchesFindingFilter(design, filter, risk));
  const first = shown[0];
  // biome-ignore lint/correctness/useExhaustiveDependencies: Runs only when the component filter changes.
  useEffect(() => {
    if (nodeFilter === null || first === undefined) return;
    openFinding(first);
  }, [nodeFilter]);
  function toggle(risk: Risk): void {
    if (findingKey(risk) === expandedKey) close();
    else openFinding(risk);
  }
  const showAll = () => {
    setFilter(emptyFindingFilter);
    showFindingsOf(session, null);
  };
  const causes = groupByCause(shown);
  return (
    <div className={styles["page"]}>
      <header className={styles["headline"]} data-warning={open.some(({ severity }) => severity === "critical")}>
        <h2 ref={headline} tabIndex={-1}>
          {formatRisksHeadline(open)}
        </h2>
        <p>{summarizeFindings(open.length, causeCount, pending)}</p>
      </header>
      <FindingFilters
        design={design}
        risks={nodeRisks}
        filter={filter}
        onChange={setFilter}
        nodeFilter={
          nodeFilter === null
            ? null
            : { name: nodeName(design, nodeFilter.id), onClear: () => showFindingsOf(session, null) }
        }
      />
      <ul className={styles["list"]}>
        {causes.map((cause) => (
          <li key={cause.key}>
            <FindingGroup
              title={formatCauseTitle(design, catalog, cause)}
              cause={cause}
              expandedKey={expandedKey}
              onToggle={toggle}
              onResolved={() => headline.current?.focus()}
            />
          </li>
        ))}
      </ul>
      {shown.length === 0 && open.length > 0 ? (
        <p className={styles["note"]}>
          No risks match the filters ({open.length} hidden).{" "}
          <Button variant="quiet" size="small" onClick={showAll}>
            Show all
          </Button>
        </p>
      ) : null}
      <AcceptedFindings findings={stableRisks} isComplete={pending === 0} />
    </div>
  );
}

function summarizeFindings(findings: number, causes: number, pending: number): string {
  const pendingText = pending === 0 ? "" : ` Checks still running: ${pending}.`;
  if (findings === 0) return `All risks are accepted.${pendingText}`;
  const causesText = causes === findings ? "" : ` from ${causes === 1 ? "1 cause" : `${causes} causes`}`;
  const count = findings === 1 ? "1 risk" : `${findings} risks`;
  return `${count}${causesText}. Confirmed risks come first, ranked by severity and error budget use.${pendingText}`;
}
