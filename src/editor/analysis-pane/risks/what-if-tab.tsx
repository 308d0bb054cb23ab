import { MessageCircleQuestionMark } from "lucide-react";
import { useEffect, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { formatCount, formatMultiple } from "#src/core/util/format.ts";
import { blastRadius } from "#src/core/what-if/blast-radius.ts";
import { formatOutageName, formatWhatIfHeadline, likelyOutages } from "#src/core/what-if/format-what-if.ts";
import type { Consequence } from "#src/core/what-if/outage-impact-types.ts";
import type { WhatIf } from "#src/core/what-if/what-if.ts";
import { useWhatIf } from "#src/editor/shared/use-what-if.ts";
import { blastRadiusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { SearchField } from "#src/editor/widgets/search-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/segmented-control.tsx";
import { Table } from "#src/editor/widgets/table.tsx";
import pane from "../pane.module.css";
import progressStyles from "../assumptions/sensitivity.module.css";
import styles from "./what-if.module.css";
import { WhatIfDetail } from "./what-if-detail.tsx";
import { outageKey, whatIfColumns } from "./what-if-table.tsx";

const scopes = [
  { value: "least", label: "Single failures" },
  { value: "part", label: "All instances" },
  { value: "connection", label: "Connections" },
  { value: "scenario", label: "Scenarios" },
] as const;

type Scope = (typeof scopes)[number]["value"];

/**
 * Shows the impact of each component, zone, and connection outage. The selected outage's blast radius appears on the
 * canvas.
 */
export function WhatIfTab() {
  const design = useSession((state) => state.design);
  const hasJourneys = useSession((state) => (state.report?.journeys.length ?? 0) > 0);
  const failure = useSession((state) => state.whatIf.failure);
  const { whatIf, isCurrent, isComplete } = useWhatIf();
  if (!hasJourneys) {
    return (
      <EmptyState title="No outages to analyze yet">
        Add a journey from a client to see how each component's failure affects it.
      </EmptyState>
    );
  }
  return (
    <div className={pane["page"]}>
      <AnalysisProgress />
      {failure === null ? null : <p className={progressStyles["failure"]}>{failure}</p>}
      {whatIf === null ? (
        <p className={pane["note"]}>Analyzing one outage at a time.</p>
      ) : (
        <div className={classNames(styles["result"], !isCurrent && pane["stale"])}>
          <OutageResults design={design} whatIf={whatIf} isCurrent={isCurrent} isComplete={isComplete} />
        </div>
      )}
    </div>
  );
}

function AnalysisProgress() {
  const session = useSessionCommands();
  const { progress, result } = useSession((state) => state.whatIf);
  if (progress === null) {
    if (result === null || result.isComplete) return null;
    return (
      <div className={progressStyles["running"]}>
        <span>
          Analysis stopped early
          <Button size="small" onClick={() => session.startBackgroundAnalysis(result.question)}>
            Analyze all outages
          </Button>
        </span>
      </div>
    );
  }
  const { done, total } = progress;
  return (
    <div className={progressStyles["running"]}>
      <ProgressBar label="Analyzing outages" value={total === null ? null : done / total} />
      <span>
        {total === null ? "Starting" : `${formatCount(done)} of ${formatCount(total)} outages`}
        <Button size="small" onClick={() => session.stopBackgroundAnalysis("what-if")}>
          Stop
        </Button>
      </span>
    </div>
  );
}

interface OutageResultsProps {
  readonly design: Design;
  readonly whatIf: WhatIf;
  readonly isCurrent: boolean;
  readonly isComplete: boolean;
}

function OutageResults({ design, whatIf, isCurrent, isComplete }: OutageResultsProps) {
  const [scope, setScope] = useState<Scope>("least");
  const [search, setSearch] = useState("");
  const [selectedKey, setSelectedKey] = useState<string | null>(null);
  const session = useSessionCommands();
  const shown = whatIf.consequences.filter(({ loss: outage }) =>
    scope === "least" ? outage.isLeast : outage.scope === scope,
  );
  const query = search.trim().toLowerCase();
  const rows = shown.filter(({ loss: outage }) => formatOutageName(design, outage).toLowerCase().includes(query));
  const selected = isCurrent ? (rows.find((row) => outageKey(row) === selectedKey) ?? null) : null;
  useEffect(() => {
    uiStore(session).set(blastRadiusSlice, selected === null ? null : blastRadius(design, selected));
    return () => uiStore(session).set(blastRadiusSlice, null);
  }, [session, design, selected]);
  const fatal = likelyOutages(whatIf).filter(({ verdict }) => verdict === "lost");
  return (
    <>
      <header className={pane["headline"]} data-warning={isComplete && fatal.length + whatIf.lostBefore.length > 0}>
        <h2>{isComplete ? formatWhatIfHeadline(whatIf) : "Outage analysis is incomplete"}</h2>
        <p>{isComplete ? summarizeOutages(design, whatIf, fatal) : "The table lists the outages analyzed so far."}</p>
        <Button
          size="small"
          icon={<MessageCircleQuestionMark size={14} />}
          onClick={() => showDrill(session, { page: "practice", node: null, extent: null })}
        >
          Practice failure drills
        </Button>
      </header>
      <section className={pane["section"]} aria-label="Outages">
        <SegmentedControl
          label="Outage scope"
          value={scope}
          options={scopes.filter(
            ({ value }) => value === "least" || whatIf.consequences.some(({ loss: outage }) => outage.scope === value),
          )}
          onChange={setScope}
        />
        {shown.length > 12 ? (
          <SearchField label="Search outages" placeholder="Search by name" value={search} onChange={setSearch} />
        ) : null}
        <Table
          caption="Impact of each outage"
          columns={whatIfColumns(design, whatIf)}
          rows={rows}
          rowKey={outageKey}
          initialSort={{ columnId: "loss", direction: "descending" }}
          selectedKey={selected === null ? null : outageKey(selected)}
          onSelect={(key) => setSelectedKey(key === selectedKey ? null : key)}
        />
        {rows.length === 0 ? <p className={pane["note"]}>No outages match your search.</p> : null}
      </section>
      {selected === null ? (
        <p className={pane["note"]}>
          Select a row to see its blast radius on the canvas. An overloaded component with no load shedding counts as
          down: its callers time out, retry, and then fall back or fail.
        </p>
      ) : (
        <WhatIfDetail
          design={design}
          consequence={selected}
          removal={
            selected.loss.scope === "instance" || selected.loss.scope === "part"
              ? (whatIf.spared.find(({ node }) => node === selected.loss.target) ?? null)
              : null
          }
          onClose={() => setSelectedKey(null)}
        />
      )}
    </>
  );
}

const maxNamed = 3;

function summarizeOutages(design: Design, whatIf: WhatIf, fatal: readonly Consequence[]): string {
  const singleFailures = likelyOutages(whatIf);
  const degraded = singleFailures.filter(({ verdict }) => verdict === "degraded").length;
  if (whatIf.lostBefore.length > 0)
    return `${whatIf.lostBefore.map((id) => journeyName(design, id)).join(", ")}: almost all requests time out at ${formatMultiple(whatIf.load)} peak load, which masks the impact of outages.`;
  const names = fatal.slice(0, maxNamed).map(({ loss: outage }) => formatOutageName(design, outage));
  const more = fatal.length - names.length;
  const fatalText =
    fatal.length === 0
      ? ""
      : `Failures that take down a journey: ${names.join(", ")}${more > 0 ? `, and ${formatCount(more)} more` : ""}. `;
  const atLoad = `Analyzed at ${formatMultiple(whatIf.load)} peak load.`;
  if (fatal.length >= singleFailures.length) return `${fatalText}${atLoad}`;
  const degradedText =
    degraded === 0
      ? `No ${fatal.length === 0 ? "single" : "other"} failure affects users.`
      : `${formatCount(degraded)} of ${formatCount(singleFailures.length)} failures degrade service, and the rest don't affect users.`;
  return `${fatalText}${degradedText} ${atLoad}`;
}
