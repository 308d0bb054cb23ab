import { useRef, useState } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { isAutoSized } from "#src/core/compile/auto-size.ts";
import type { CommandResult } from "#src/core/design/commands/command-result.ts";
import { setSetting } from "#src/core/design/commands/set-setting.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import type { AnalysisReport, NodeReport } from "#src/core/results/analysis-report.ts";
import { formatRate } from "#src/core/util/format.ts";
import { succeed } from "#src/core/util/result.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/field-store.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { NumberField } from "#src/editor/widgets/number-field.tsx";
import { AssumptionSection } from "./assumption-section.tsx";
import styles from "./assumptions.module.css";
import { usePagedRows } from "./use-paged-rows.tsx";

interface InstanceCount {
  readonly node: DesignNode;
  readonly row: NodeReport;
  readonly isAuto: boolean;
}

/**
 * Lists instance counts. Whether a count is auto-sized is read from the design, because the report can be one edit
 * behind.
 */
export function instanceCounts({ nodes }: Design, report: AnalysisReport | null): readonly InstanceCount[] {
  return (report?.nodes ?? []).flatMap((row) => {
    const node = nodes.get(row.id);
    const kind = catalog.get(node?.kind ?? "");
    return node === undefined || kind === undefined ? [] : [{ node, row, isAuto: isAutoSized(node, kind) }];
  });
}

const pinCounts: Command<readonly InstanceCount[]> = (design, counts) =>
  counts.reduce<CommandResult>(
    (outcome, { node: { id }, row }) =>
      outcome.ok
        ? setSetting(outcome.value, { id, key: "instances", value: row.instances ?? 1, kinds: kindDirectory })
        : outcome,
    succeed(design),
  );

export function AutoSizedList({ counts }: { readonly counts: readonly InstanceCount[] }) {
  const session = useSessionCommands();
  const heading = useRef<HTMLHeadingElement>(null);
  // Typing a count turns off auto-sizing, which would remove the row. Keep it listed until it loses focus.
  const [editing, setEditing] = useState<string | null>(null);
  const auto = counts.filter(({ isAuto }) => isAuto);
  const { rows, more } = usePagedRows(counts.filter(({ node, isAuto }) => isAuto || node.id === editing));
  function pinAll(): void {
    if (session.runOrNotify("Pin all instance counts", pinCounts, auto))
      heading.current?.focus({ preventScroll: true });
  }
  return (
    <AssumptionSection
      title="Auto-sized components"
      count={auto.length}
      headingRef={heading}
      action={{ label: "Pin all", run: pinAll }}
    >
      <p>
        {rows.length === 0
          ? "No component is auto-sized."
          : "Sized for 70% utilization at peak with one instance down. Enter a count to pin it."}
      </p>
      <ul className={styles["counts"]}>
        {rows.map((count) => (
          <li key={count.node.id} onFocus={() => setEditing(count.node.id)} onBlur={() => setEditing(null)}>
            <CountRow {...count} />
          </li>
        ))}
      </ul>
      {more}
    </AssumptionSection>
  );
}

function CountRow({ node, row: { instances, capacityPerSecond }, isAuto }: InstanceCount) {
  const { run } = useSessionCommands();
  const { id, name = id } = node;
  return (
    <>
      <span>
        {isolateRtl(name)}{" "}
        {capacityPerSecond === null ? null : <small>{formatRate(capacityPerSecond / (instances || 1))} each</small>}
      </span>
      <FieldScope value={`auto-sized ${id}`}>
        <NumberField
          label={`Instance count of ${name}`}
          hideLabel
          integer
          min={1}
          value={isAuto ? null : Number(node.settings?.["instances"] ?? 1)}
          stepFrom={instances ?? 1}
          placeholder={`${instances ?? 1} ${instances === 1 ? "instance" : "instances"}, auto`}
          onCommit={(value) =>
            run(`Set instances of ${name}`, setSetting, { id, key: "instances", value, kinds: kindDirectory })
          }
        />
      </FieldScope>
    </>
  );
}
