import { MessageCircleQuestionMark } from "lucide-react";
import { useState } from "react";
import { asIfFixedNote } from "#src/analysis/metrics/text/outcome-text.ts";
import { formatOutageName, hasZones } from "#src/analysis/what-if/format-what-if.ts";
import type { Consequence } from "#src/analysis/what-if/outage-impact-types.ts";
import type { WhatIf } from "#src/analysis/what-if/what-if.ts";
import type { Design, ScenarioEffect } from "#src/core/design/document.ts";
import { journeyPhrase } from "#src/core/design/names.ts";
import { joinNonEmpty } from "#src/core/util/collections.ts";
import { formatCount, formatMultiple } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { BlockView } from "#src/editor/shared/block-view.tsx";
import { BackgroundFailure } from "#src/editor/shared/failed-analysis/background-failure.tsx";
import { outageOf } from "#src/editor/shared/question-actions.ts";
import { useWhatIf } from "#src/editor/shared/use-what-if.ts";
import { showDrill } from "#src/editor/ui-store/pane-slices.ts";
import { useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { classNames } from "#src/editor/widgets/class-names.ts";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { outageTable, sortByImpact } from "#src/io/report/tables/outage-table.ts";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { DesignZones } from "../risks/design-zones.tsx";
import styles from "./outage-picker.module.css";

const scopes = labeledOptions({ least: "Single failures", part: "All instances", connection: "Connections" });

type Scope = (typeof scopes)[number]["value"];

interface OutagePickerProps {
  readonly onPick: (effect: ScenarioEffect) => void;
  readonly onClose: () => void;
}

/** Ranks the outages of components, zones, and connections by impact, to choose what fails. */
export function OutagePicker({ onPick, onClose }: OutagePickerProps) {
  const [search, setSearch] = useState("");
  const design = useDesign();
  const hasJourneys = useSession((state) => (state.report?.journeys.length ?? 0) > 0);
  const hasFailed = useSession((state) => state.whatIf.failure !== null);
  const { whatIf, isCurrent, isComplete } = useWhatIf();
  if (!hasJourneys) return <PaneNote>Outages are analyzed once the design has traffic.</PaneNote>;
  return (
    <div className={styles["stack"]}>
      <SearchField
        label="Search outages"
        placeholder="Search by name"
        value={search}
        onChange={setSearch}
        inputProps={{ onKeyDown: ({ key }) => key === "Escape" && search === "" && onClose() }}
      />
      <DesignZones />
      {hasZones(design) ? null : (
        <PaneNote>Zone outages aren't modeled. Choose a zone count to spread every component evenly.</PaneNote>
      )}
      <AnalysisProgress />
      <BackgroundFailure type="whatIf" title="Couldn't analyze outages" />
      {whatIf === null ? (
        !hasFailed && <PaneNote>Analyzing one outage at a time.</PaneNote>
      ) : (
        <div className={classNames(styles["group"], !isCurrent && styles["stale"])}>
          <OutageResults {...{ design, whatIf, search, onPick, isComplete }} />
        </div>
      )}
    </div>
  );
}

function AnalysisProgress() {
  const session = useSessionCommands();
  const { progress, result, failure } = useSession((state) => state.whatIf);
  if (progress === null) {
    if (result === null || result.isComplete || failure !== null) return null;
    return (
      <div className={styles["progress"]}>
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
    <div className={styles["progress"]}>
      <ProgressBar label="Analyzing outages" value={total === null ? null : done / total} />
      <span>
        {total === null ? "Starting" : `${formatCount(done)} of ${formatCount(total)} outages`}
        <Button size="small" onClick={() => session.stopBackgroundAnalysis("whatIf")}>
          Stop
        </Button>
      </span>
    </div>
  );
}

interface OutageResultsProps extends Pick<OutagePickerProps, "onPick"> {
  readonly search: string;
  readonly design: Design;
  readonly whatIf: WhatIf;
  readonly isComplete: boolean;
}

function OutageResults({ design, whatIf, search, onPick, isComplete }: OutageResultsProps) {
  const [scope, setScope] = useState<Scope>("least");
  const [isExpanded, setExpanded] = useState(false);
  const session = useSessionCommands();
  const shown = sortByImpact(whatIf.consequences).filter(({ loss: outage }) =>
    scope === "least" ? outage.isLeast : outage.scope === scope,
  );
  const query = search.trim().toLowerCase();
  const matches = shown.filter(({ loss: outage }) => formatOutageName(design, outage).toLowerCase().includes(query));
  const harmlessCount = query === "" ? matches.filter(isFolded).length : 0;
  const rows = isExpanded || harmlessCount === 0 ? matches : matches.filter((row) => !isFolded(row));
  function pick(index: number): void {
    const outage = rows[index]?.loss;
    const isSingle = outage?.scope === "part" && outage.isLeast;
    const effect = isSingle ? outageOf(session.store.getState(), outage.target) : outage?.effects[0];
    if (effect !== undefined) onPick(effect);
  }
  return (
    <>
      <PaneNote>
        {isComplete ? summarizeOutages(design, whatIf) : "The table lists the outages analyzed so far."}
      </PaneNote>
      <section className={styles["group"]} aria-label="Outages">
        <SegmentedControl
          label="Outage scope"
          value={scope}
          options={scopes.filter(
            ({ value }) => value === "least" || whatIf.consequences.some(({ loss: outage }) => outage.scope === value),
          )}
          onChange={setScope}
        />
        <BlockView blocks={outageTable(design, whatIf, rows)} maxRows={100} isSortable onSelect={pick} />
        {harmlessCount === 0 ? null : (
          <div>
            <PaneLink aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
              {isExpanded ? "Hide" : "Show"} {formatQuantity(harmlessCount, "failure")} with no lasting impact
            </PaneLink>
          </div>
        )}
        {matches.length === 0 ? <PaneNote>No outages match your search.</PaneNote> : null}
      </section>
      <div>
        <Button
          size="small"
          icon={<MessageCircleQuestionMark size={14} />}
          onClick={() => showDrill(session, { page: "practice", node: null, extent: null })}
        >
          Practice failure drills
        </Button>
      </div>
    </>
  );
}

/** A zone's row stays visible even if it's tolerated, because it shows the utilization of the remaining instances. */
function isFolded({ verdict, loss }: Consequence): boolean {
  return verdict === "fine" && (loss.zoneLosses ?? []).length === 0;
}

function summarizeOutages(design: Design, { alreadyDown, relieved, load, leftOut, overBudget = 0 }: WhatIf): string {
  const skipped = leftOut + overBudget;
  const down = alreadyDown.map((id) => journeyPhrase(design, id)).join(", ");
  const sentences = [
    `Choose what fails. Failures are ranked by the requests that they affect per year, at ${formatMultiple(load)} peak load.`,
    asIfFixedNote(design, relieved),
    down !== "" && `Down even without an outage, and so not checked: ${down}.`,
    skipped > 0 && `Outages not analyzed: ${formatCount(skipped)}.`,
  ];
  return joinNonEmpty(sentences, " ");
}
