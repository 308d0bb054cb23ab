import { ChevronRight } from "lucide-react";
import { Fragment, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { summarizeChanges } from "#src/analysis/comparison/summarize-changes.ts";
import { maxThroughputOf, throughputDigits } from "#src/analysis/metrics/headline-metrics.ts";
import { formatMoney } from "#src/core/util/format.ts";
import { formatMaxRate } from "#src/core/util/format-limit.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import { formatRelativeDay, formatTimeOfDay, formatTimestamp } from "#src/features/versions/state/format-timestamp.ts";
import { groupSaves, rowKey } from "#src/features/versions/state/group-saves.ts";
import type { Version } from "#src/features/versions/state/version-history.ts";
import styles from "./versions.module.css";
import { useVersions, useVersionsContext } from "./versions-context.ts";

/** Row height in pixels. Must match the style sheet. */
const rowHeight = 30;
/** The number of versions below the visible rows whose changes are also loaded. */
const prefetchCount = 4;

interface VersionToName extends Version {
  readonly isCurrent: boolean;
}

/** Lists all versions newest first, with minor saves grouped. The arrow keys move the selection. */
export function HistoryList() {
  const { versions: history } = useVersionsContext();
  const versions = useVersions((state) => state.versions);
  const selectedRevision = useVersions((state) => state.selectedRevision);
  const side = useVersions((state) => state.side);
  const list = useRef<HTMLFieldSetElement>(null);
  const group = useId();
  const [versionToName, setVersionToName] = useState<VersionToName | null>(null);
  const hasVersions = versions !== null && versions.length > 0;
  const nowMs = Date.now();
  const rows = groupSaves(versions ?? [], nowMs);

  function loadVisibleChanges(): void {
    const { scrollTop = 0, clientHeight = 0 } = list.current ?? {};
    const visibleRows = Math.ceil((scrollTop + clientHeight) / rowHeight);
    void history.loadChanges(rows.slice(0, visibleRows).flat().length + prefetchCount);
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs once, when the first rows render.
  useEffect(() => {
    if (!hasVersions) return;
    loadVisibleChanges();
    list.current?.querySelector<HTMLInputElement>("input:checked")?.focus({ preventScroll: true });
  }, [hasVersions]);
  // Grouping rows makes more versions visible.
  // biome-ignore lint/correctness/useExhaustiveDependencies: runs only when the row count changes.
  useEffect(loadVisibleChanges, [rows.length]);

  const [current] = versions ?? [];
  if (versions === null || current === undefined) return null;
  const selected = versions.find(({ revision }) => revision === selectedRevision);
  const shown = side === "now" ? current : (selected ?? current);

  /** The canvas might be showing a comparison, so this first shows the version that gets the name. */
  function startNaming(): void {
    const isCurrent = shown === current;
    if (history.store.getState().earlier !== null) history.show(isCurrent ? "now" : "before");
    setVersionToName({ ...shown, isCurrent });
  }
  const renderRow = (version: Version) => (
    <Row
      key={version.revision}
      version={version}
      isCurrent={version === current}
      isOldest={version === versions.at(-1)}
      isSelected={version.revision === selectedRevision || (version === current && selectedRevision === null)}
      group={group}
      onSelect={() => void history.select(version.revision)}
    />
  );
  return (
    <section className={styles["history"]} aria-label="History">
      <header>
        <h3>History</h3>
        <Button size="small" variant="quiet" onClick={startNaming}>
          {shown.name === null ? "Name this version" : "Rename this version"}
        </Button>
      </header>
      <fieldset ref={list} className={styles["list"]} aria-label="Versions, newest first" onScroll={loadVisibleChanges}>
        {rows.map((row, index) => {
          const [version] = row;
          if (version === undefined) return null;
          const day = formatRelativeDay(version.savedAtMs, nowMs);
          const isFirstOfDay = index > 0 && day !== formatRelativeDay(rows[index - 1]?.[0]?.savedAtMs ?? 0, nowMs);
          return (
            <Fragment key={row.length === 1 ? version.revision : `since ${version.revision}`}>
              {isFirstOfDay ? <p className={styles["day"]}>{day}</p> : null}
              {row.length === 1 ? renderRow(version) : <SaveGroup saves={row} group={group} renderRow={renderRow} />}
            </Fragment>
          );
        })}
      </fieldset>
      {versionToName === null ? null : (
        <NameVersionDialog version={versionToName} onClose={() => setVersionToName(null)} />
      )}
    </section>
  );
}

interface RowProps {
  readonly version: Version;
  readonly isCurrent: boolean;
  readonly isOldest: boolean;
  readonly isSelected: boolean;
  readonly group: string;
  readonly onSelect: () => void;
}

function Row({ version, isCurrent, isOldest, isSelected, group, onSelect }: RowProps) {
  const { savedAtMs, name, analysis } = version;
  const title = isCurrent ? "Current" : (name ?? describeVersion(version, isOldest));
  const report = analysis?.report;
  return (
    <label
      className={styles["version"]}
      data-chosen={isSelected || isCurrent}
      data-named={isCurrent || name !== null}
      title={title}
    >
      <input type="radio" name={group} checked={isSelected} onChange={onSelect} />
      <span className={styles["what"]}>
        {isolateRtl(title)}
        {isCurrent && name !== null ? `: ${name}` : null}
      </span>
      <span>{formatTimeOfDay(savedAtMs)}</span>
      <span>
        {report == null || maxThroughputOf(report) === null ? null : (
          <>
            <VisuallyHidden>{", max throughput "}</VisuallyHidden>
            {formatMaxRate(maxThroughputOf(report), { digits: throughputDigits(report, maxThroughputOf(report)) })}
          </>
        )}
      </span>
      <span>
        {report == null || report.cost.monthlyTotal === null ? null : (
          <>
            <VisuallyHidden>{", monthly cost "}</VisuallyHidden>
            {formatMoney(report.cost.monthlyTotal, report.cost)}
          </>
        )}
      </span>
    </label>
  );
}

function describeVersion({ changes, problem }: Version, isOldest: boolean): string {
  if (problem !== null) return "Failed to load";
  return isOldest ? "Oldest saved version" : summarizeChanges(changes);
}

function NameVersionDialog({ version, onClose }: { readonly version: VersionToName; readonly onClose: () => void }) {
  const { versions } = useVersionsContext();
  const [name, setName] = useState(version.name ?? "");
  const [problem, setProblem] = useState<string | null>(null);
  const formId = useId();

  async function save(): Promise<void> {
    const error = await versions.name(version.isCurrent ? null : version.revision, name);
    if (error === null) onClose();
    else setProblem(error.message);
  }

  return (
    <Dialog
      open
      onClose={onClose}
      title="Name this version"
      description={`Saved: ${formatTimestamp(version.savedAtMs, Date.now())}. Named versions are kept permanently. Unnamed versions are pruned over time.`}
      width="small"
      footer={
        <>
          <Button onClick={onClose}>Cancel</Button>
          <Button type="submit" form={formId} variant="primary">
            {name.trim() === "" && version.name !== null ? "Remove name" : "Save name"}
          </Button>
        </>
      }
    >
      <form
        id={formId}
        onSubmit={(event) => {
          event.preventDefault();
          if (name.trim() === "" && version.name === null) setProblem("Enter a name.");
          else void save();
        }}
      >
        <TextField
          label="Name"
          value={name}
          placeholder="Before the review"
          maxLength={100}
          onCommit={(text) => {
            setName(text);
            setProblem(null);
          }}
          error={problem ?? undefined}
        />
      </form>
    </Dialog>
  );
}

interface SaveGroupProps {
  /** At least two versions, newest first. */
  readonly saves: readonly Version[];
  /** The name of the radio group that contains all versions. */
  readonly group: string;
  readonly renderRow: (version: Version) => ReactNode;
}

/** Shows consecutive minor saves as one expandable row. Selecting the collapsed row selects the newest save. */
function SaveGroup({ saves, group, renderRow }: SaveGroupProps) {
  const { versions } = useVersionsContext();
  const [isOpen, setIsOpen] = useState(false);
  const changes = useVersions(({ groupedChanges }) => groupedChanges.get(rowKey(saves))) ?? null;
  const isSelected = useVersions(({ selectedRevision }) => saves.some(({ revision }) => revision === selectedRevision));
  const [newest] = saves;
  const select = () => {
    if (newest !== undefined) void versions.select(newest.revision);
  };
  const [from, to] = [saves.at(-1), newest].map((save) => formatTimeOfDay(save?.savedAtMs ?? 0));
  const title = summarizeChanges(changes);
  const content = (
    <>
      <span className={styles["what"]}>{isolateRtl(title)}</span>
      <span>{from === to ? to : `${from} to ${to}`}</span>
    </>
  );
  return (
    <div className={styles["gathered"]} data-open={isOpen}>
      {isOpen ? (
        <p className={styles["version"]}>{content}</p>
      ) : (
        <label className={styles["version"]} data-chosen={isSelected} title={title}>
          <input type="radio" name={group} checked={isSelected} onChange={select} />
          {content}
        </label>
      )}
      <button
        type="button"
        className={styles["opens"]}
        aria-expanded={isOpen}
        aria-label={`Show all ${saves.length} versions`}
        onClick={() => {
          if (isOpen && isSelected) select();
          setIsOpen(!isOpen);
        }}
      >
        <ChevronRight />
      </button>
      {isOpen ? saves.map(renderRow) : null}
    </div>
  );
}
