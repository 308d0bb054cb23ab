import { catalog, kindDirectory } from "#library/catalog.ts";
import { type AutoSizedComponent, pinInstanceCounts } from "#src/analysis/assumptions/auto-sized-components.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { formatNumber, formatRateOf } from "#src/core/util/format.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import { InlineField } from "../inline-field.tsx";
import { PaneSection } from "../pane-section.tsx";
import { PaneLink, PaneNote } from "../pane-text.tsx";
import { usePagedRows } from "../use-paged-rows.tsx";
import styles from "./assumptions.module.css";
import { focusSectionHeading } from "./focus-section-heading.ts";
import { useRowsWhileEditing } from "./use-rows-while-editing.ts";

interface AutoSizedProps {
  readonly design: Design;
  readonly components: readonly AutoSizedComponent[];
}

export function AutoSizedSection({ design, components }: AutoSizedProps) {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { rows: page, more } = usePagedRows(components, 6);
  const { rows, listProps } = useRowsWhileEditing(page);
  const pinAll = (
    <PaneLink
      onClick={({ currentTarget }) => {
        if (session.runOrNotify("Pin all instance counts", pinInstanceCounts, components))
          focusSectionHeading(currentTarget);
      }}
    >
      Pin all
    </PaneLink>
  );
  const isEmpty = components.length === 0;
  return (
    <PaneSection id="auto-sized" count={components.length} aside={isEmpty || isReadOnly ? null : pinAll}>
      <PaneNote>
        {isEmpty
          ? "No component is auto-sized."
          : "Sized for 70% utilization at peak, and to survive an instance failure."}
      </PaneNote>
      <ul className={styles["counts"]} {...listProps}>
        {rows.map((component) => (
          <CountRow key={component.key} design={design} component={component} />
        ))}
      </ul>
      {more}
    </PaneSection>
  );
}

/** Entering a count pins it, and clearing the field turns auto-sizing back on. */
function CountRow({ design, component }: { readonly design: Design; readonly component: AutoSizedComponent }) {
  const { run } = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const { key: id, instances, capacityPerInstance } = component;
  const node = design.nodes.get(id);
  const kind = kindOfNode(design, catalog, id);
  if (node === undefined || kind === undefined) return null;
  const { name = id } = node;
  const pinned = isAutoSized(node, kind) ? null : Number(node.settings?.["instances"] ?? 1);
  const noun = (pinned ?? instances) === 1 ? "instance" : "instances";
  const setCount = (value: number | undefined) =>
    run(`Set instances of ${name}`, setSetting, { id, key: "instances", value, kinds: kindDirectory });
  return (
    <li>
      <ComponentTile kind={node.kind} node={node} size={20} />
      <span>
        {isolateRtl(name)}{" "}
        {capacityPerInstance === null ? null : <small>{formatRateOf(capacityPerInstance)} each</small>}
      </span>
      <InlineField scope={`auto-sized ${id}`} isAssumed>
        <CompactNumberField
          label={`Instance count of ${name}`}
          integer
          min={1}
          measure="number"
          unit={pinned === null ? `${noun}, auto` : noun}
          value={pinned}
          stepFrom={instances}
          placeholder={formatNumber(instances, { digits: 12 })}
          disabled={isReadOnly}
          onCommit={setCount}
          onClear={() => setCount(undefined)}
        />
      </InlineField>
    </li>
  );
}
