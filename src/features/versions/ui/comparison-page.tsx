import { useEffect } from "react";
import type { OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { required } from "#src/core/util/required.ts";
import { ComparisonTable } from "#src/editor/shared/comparison/comparison-table.tsx";
import { OptionDetails } from "#src/editor/shared/comparison/option-details.tsx";
import { comparisonFocusSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { formatTimestamp } from "#src/features/versions/state/format-timestamp.ts";
import styles from "./versions.module.css";
import { useSelectedVersion, useVersions, useVersionsContext } from "./versions-context.ts";

/** Shows the comparison's headline, followed by the differences in metrics and risks and the list of changes. */
export function ComparisonPage() {
  const versions = useVersions((state) => state.versions);
  const problem = useVersions((state) => state.problem);
  const comparison = useVersions((state) => state.results);
  const selected = useSelectedVersion();
  const otherDesign = useVersions((state) => (state.otherDesign === null ? null : state.earlier));
  if (otherDesign !== null && comparison !== null)
    return <ComparisonDetails comparison={comparison} baselineLabel={`Compared with “${otherDesign.name}”`} />;
  if (problem !== null) return <EmptyState title="Can't load version history">{problem}</EmptyState>;
  if (versions === null) return <p className={styles["waiting"]}>Loading versions…</p>;
  if (versions.length < 2) {
    return (
      <EmptyState title="No earlier versions yet">
        Changes are saved automatically. After your next edit, you can view, compare, and restore this version here.
      </EmptyState>
    );
  }
  if (selected === undefined) {
    return <EmptyState title="Current version">Select an earlier version below to see what changed.</EmptyState>;
  }
  if (selected.problem !== null) {
    return (
      <EmptyState title="Can't load this version">{selected.problem} Other versions are still available.</EmptyState>
    );
  }
  if (comparison === null) return <p className={styles["waiting"]}>Loading version…</p>;
  const since =
    selected.name === null
      ? `the version from ${formatTimestamp(selected.savedAtMs, Date.now())}`
      : `“${selected.name}”`;
  return <ComparisonDetails comparison={comparison} baselineLabel={`Since ${since}`} />;
}

interface ComparisonDetailsProps {
  readonly comparison: OptionComparison;
  readonly baselineLabel: string;
}

function ComparisonDetails({ comparison, baselineLabel }: ComparisonDetailsProps) {
  const session = useSessionCommands();
  const { versions } = useVersionsContext();
  useEffect(() => () => uiStore(session).set(comparisonFocusSlice, []), [session]);
  const option = required(comparison.options[0], "current version");
  function showChange(ids: readonly string[]): void {
    if (versions.store.getState().side !== "both") versions.show("both");
    uiStore(session).set(comparisonFocusSlice, [...ids]);
  }
  function showSide(column: number): void {
    if (column === 0) versions.show("before");
    else if (versions.store.getState().side === "before") versions.show("now");
  }
  return (
    <div className={styles["page"]}>
      <header className={styles["headline"]} aria-live="polite">
        <h3>{option.headline.summary}</h3>
        <p>
          {baselineLabel}. {option.headline.detail}
        </p>
      </header>
      <ComparisonTable comparison={comparison} option={option} explains="all" onExplain={showSide} />
      <OptionDetails key={baselineLabel} option={option} hasReasons onShowChange={showChange} />
    </div>
  );
}
