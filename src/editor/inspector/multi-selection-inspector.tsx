import { Copy, Trash2 } from "lucide-react";
import type { JSX } from "react";
import { catalog, kindTitle } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { applyEach } from "#src/core/design/commands/command-result.ts";
import type { Command, Design, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { expandSelection } from "#src/core/design/fragment.ts";
import { recordName } from "#src/core/design/names.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { idsOf, lookUpAll, sum } from "#src/core/util/collections.ts";
import { formatMoney, formatUtilization, inSentence } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import styles from "./inspector.module.css";
import { InspectorFrame } from "./inspector-frame.tsx";
import { InspectorGroup, InspectorSection } from "./inspector-group.tsx";
import { NodeList } from "./node-list.tsx";
import { groupSettings, mainSettingsOf } from "./setting-groups.ts";
import { SettingInput } from "./setting-input.tsx";
import { type SettingsForm, setNodeSetting } from "./settings-form.ts";
import { SettingsGroup } from "./settings-group.tsx";

interface MultiSelectionInspectorProps {
  readonly design: Design;
  readonly nodes: ReadonlySet<string>;
  readonly edges: ReadonlySet<string>;
}

/** Shows the actions for a multiple selection, and shared settings if all components have the same type. */
export function MultiSelectionInspector({ design, nodes, edges }: MultiSelectionInspectorProps) {
  const selectedNodes = lookUpAll(design.nodes, [...nodes]);
  const [first] = selectedNodes;
  const isOneKind = selectedNodes.length > 1 && selectedNodes.every((node) => node.kind === first?.kind);
  const kind = isOneKind && first !== undefined ? catalog.get(first.kind) : undefined;
  const counts = formatSelectionCounts(selectedNodes.length, edges.size, nodes.size - selectedNodes.length);
  const contents = expandSelection(design, nodes);
  const totals = useSession(({ report }) => summarizeTotals(report, contents));
  return (
    <InspectorFrame
      title={counts.length === 1 ? counts.join("") : `${nodes.size + edges.size} items`}
      subtitle={counts.length === 1 ? (kind?.title ?? formatKindCounts(selectedNodes)) : counts.join(", ")}
    >
      <div className={styles["section"]}>
        <p className={styles["quiet"]}>{totals}</p>
        <div className={styles["actions"]}>
          <ActionLabel id="duplicate" variant="default" icon={<Copy size={14} />}>
            Duplicate
          </ActionLabel>
          <ActionLabel id="delete" variant="default" icon={<Trash2 size={14} />}>
            Delete
          </ActionLabel>
          <ActionLabel id="remove-from-view" variant="default" />
          <ActionLabel id="delete-from-design" variant="default" />
        </div>
      </div>
      {kind === undefined || kind.form.length === 0 ? (
        selectedNodes.length > 0 && (
          <InspectorSection title="Components">
            <NodeList nodes={selectedNodes} />
          </InspectorSection>
        )
      ) : (
        <>
          <SharedSettings key={kind.id} nodes={selectedNodes} kind={kind} />
          <InspectorGroup title="Components" summary={selectedNodes.slice(0, 8).map(recordName).join(", ")}>
            <NodeList nodes={selectedNodes} />
          </InspectorGroup>
        </>
      )}
    </InspectorFrame>
  );
}

function summarizeTotals(report: AnalysisReport | null, ids: ReadonlySet<string>): string {
  const rows = report?.nodes.filter(({ id }) => ids.has(ownerId(id))) ?? [];
  const loads = rows.flatMap((row) => (row.capacityPerSecond === null ? [] : [row.demandUtilization]));
  const costs = rows.flatMap(({ monthlyCost }) => monthlyCost ?? []);
  return [
    loads.length === 0 ? "" : `Max utilization ${formatUtilization(Math.max(...loads))}.`,
    costs.length === 0 ? "" : `The components cost ${formatMoney(sum(costs), report?.cost)}/month.`,
  ].join(" ");
}

function SharedSettings({
  nodes,
  kind,
}: {
  readonly nodes: readonly DesignNode[];
  readonly kind: ComponentKind;
}): JSX.Element {
  const { run } = useSessionCommands();
  const { same, mixed } = commonSettings(nodes);
  const form: SettingsForm = {
    fields: kind.form,
    values: same,
    mixed,
    onChange: (field, value) =>
      run(
        `Set ${inSentence(field.title)} of ${nodes.length} components`,
        setSettingOnNodes,
        { ids: idsOf(nodes), key: field.name, value },
        `several ${field.name}`,
      ),
  };
  const keySettings = mainSettingsOf(kind, nodes[0]?.settings);
  return (
    <>
      <InspectorSection title="Shared settings">
        {keySettings.map((name) => (
          <SettingInput key={name} form={form} name={name} />
        ))}
      </InspectorSection>
      {[...groupSettings(kind.form, keySettings)].map(([title, fields]) => (
        <SettingsGroup key={title} form={form} title={title} fields={fields} />
      ))}
    </>
  );
}

/** Sets one setting on several nodes atomically. If any node rejects the value, nothing changes. */
const setSettingOnNodes: Command<{
  readonly ids: readonly string[];
  readonly key: string;
  readonly value: JsonValue | undefined;
}> = (design, { ids, key, value }) =>
  applyEach(design, ids, (changed, id) => setNodeSetting(changed, { id, key, value }));

function formatSelectionCounts(nodeCount: number, edges: number, annotations: number): readonly string[] {
  const counts = { component: nodeCount, connection: edges, annotation: annotations };
  return Object.entries(counts).flatMap(([noun, count]) => (count === 0 ? [] : formatQuantity(count, noun)));
}

function formatKindCounts(nodes: readonly DesignNode[]): string {
  const groups = Map.groupBy(nodes, ({ kind }) => kindTitle(kind).toLowerCase());
  return [...groups].map(([title, { length }]) => (length === 1 ? title : `${length} × ${title}`)).join(", ");
}

/** Returns the settings that are equal on all nodes, and the names of the settings that differ. */
export function commonSettings(nodes: readonly DesignNode[]): {
  readonly same: Settings;
  readonly mixed: ReadonlySet<string>;
} {
  const same = new Map<string, JsonValue>();
  const mixed = new Set<string>();
  for (const name of new Set(nodes.flatMap((node) => Object.keys(node.settings ?? {})))) {
    const values = nodes.map((node) => new Map(Object.entries(node.settings ?? {})).get(name));
    const [first] = values;
    if (first !== undefined && values.every((value) => sameJson(value, first))) same.set(name, first);
    else mixed.add(name);
  }
  return { same: Object.fromEntries(same), mixed };
}
