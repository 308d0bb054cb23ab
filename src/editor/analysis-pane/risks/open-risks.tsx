import { X } from "lucide-react";
import { useEffect, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { findingKey } from "#src/core/design/accepted-findings.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { Risk } from "#src/core/results/analysis-report.ts";
import { formatRiskCount, openRisks, openRisksOfCard, riskSections } from "#src/core/risks/open-risks.ts";
import { categoryTitles } from "#src/editor/shared/category-titles.ts";
import { displayedGroups } from "#src/editor/shared/displayed-groups.ts";
import { findingsSlice } from "#src/editor/shared/use-risks.ts";
import { findingsNodeSlice, showFindingsOf, toggledRiskSlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { SearchField } from "#src/editor/widgets/search-field.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneNote } from "../pane-text.tsx";
import { NoRisksNote } from "./no-risks-note.tsx";
import { RiskList } from "./risk-list.tsx";
import styles from "./risks-tab.module.css";
import { ToleratedOutages } from "./tolerated-outages.tsx";

/** Fewer risks than this are easier to scan than to search. */
const minRisksForSearch = 13;

/** The three sections that list open risks, with their filters. */
export function OpenRisks() {
  const session = useSessionCommands();
  const findings = useUi(findingsSlice);
  const nodeFilter = useUi(findingsNodeSlice);
  const filterName = useSession(({ design }) =>
    nodeFilter !== null && design.nodes.has(nodeFilter.id) ? nodeName(design, nodeFilter.id) : null,
  );
  const [search, setSearch] = useState("");
  useEffect(() => {
    const ui = uiStore(session);
    const [worst] =
      nodeFilter === null ? [] : openRisksOfCard(ui.get(findingsSlice), displayedGroups(session), nodeFilter.id);
    if (worst !== undefined) ui.set(toggledRiskSlice, { key: findingKey(worst), isExpanded: true });
  }, [session, nodeFilter]);
  const all = openRisks(findings);
  const candidates =
    nodeFilter === null || filterName === null
      ? all
      : openRisksOfCard(findings, displayedGroups(session), nodeFilter.id);
  const isSearchable = candidates.length >= minRisksForSearch;
  const query = isSearchable ? search.trim().toLowerCase() : "";
  const { design } = session.store.getState();
  const shown = query === "" ? candidates : candidates.filter((risk) => searchTextOf(design, risk).includes(query));
  const isFiltered = filterName !== null || query !== "";
  const { overloads, singlePoints, others } = riskSections(shown);
  const acceptedCount = findings.filter((risk) => risk.singlePointOfFailure && risk.acknowledged !== undefined).length;
  return (
    <>
      {filterName === null ? null : (
        <div className={styles["filter"]}>
          <span>
            <b>{isolateRtl(filterName)}</b>: {candidates.length} of {formatRiskCount(all.length)}
          </span>
          <Button size="small" icon={<X />} onClick={() => showFindingsOf(session, null)}>
            Clear filter
          </Button>
        </div>
      )}
      {isSearchable ? (
        <SearchField
          label="Filter risks"
          placeholder="Filter by component, category, or severity"
          value={search}
          onChange={setSearch}
        />
      ) : null}
      {isFiltered && shown.length === 0 ? <PaneNote>No risks match the filter.</PaneNote> : null}
      {overloads.length === 0 ? null : (
        <PaneSection id="overloaded" count={overloads.length}>
          <RiskList risks={overloads} />
        </PaneSection>
      )}
      {isFiltered && singlePoints.length === 0 ? null : (
        <PaneSection id="spofs" count={singlePoints.length}>
          {singlePoints.length > 0 ? (
            <RiskList risks={singlePoints} />
          ) : (
            <NoRisksNote>
              {acceptedCount > 0
                ? `None, except ${acceptedCount} that you accepted.`
                : findings.some(({ outageUnderLoad }) => outageUnderLoad !== undefined)
                  ? "None, but the design can't handle this load after some failures."
                  : "None. Requests succeed after any one instance fails, apart from failover time."}
            </NoRisksNote>
          )}
          {isFiltered || overloads.length > 0 ? null : <ToleratedOutages />}
        </PaneSection>
      )}
      {isFiltered && others.length === 0 ? null : (
        <PaneSection id="other-risks" count={others.length}>
          {others.length > 0 ? <RiskList risks={others} /> : <NoRisksNote>None at this load.</NoRisksNote>}
        </PaneSection>
      )}
    </>
  );
}

function searchTextOf(design: Design, { severity, title, nodes }: Risk): string {
  const category = catalog.get(design.nodes.get(nodes[0] ?? "")?.kind ?? "")?.category;
  const names = nodes.map((id) => nodeName(design, id));
  return [severity, title, ...names, category === undefined ? "" : categoryTitles[category]].join("\n").toLowerCase();
}
