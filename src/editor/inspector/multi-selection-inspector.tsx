import { Copy, Trash2 } from "lucide-react";
import type { ReactNode } from "react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { setSetting } from "#src/core/design/commands/set-setting.ts";
import type { Command, Design, DesignNode, JsonValue } from "#src/core/design/document.ts";
import { inSentence } from "#src/core/util/format.ts";
import { kindIcons } from "#src/editor/shared/kind-assets.ts";
import { useAction, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { commonSettings } from "./common-settings.ts";
import styles from "./inspector.module.css";
import { MultiSelectionSummary } from "./multi-selection-summary.tsx";
import { SettingsForm } from "./settings-form.tsx";

const maxListedNodes = 12;

interface MultiSelectionInspectorProps {
  readonly design: Design;
  readonly nodes: ReadonlySet<string>;
  readonly edges: ReadonlySet<string>;
}

/** Shows the actions for a multiple selection, and shared settings if all components have the same type. */
export function MultiSelectionInspector({ design, nodes, edges }: MultiSelectionInspectorProps) {
  const session = useSessionCommands();
  const selectedNodes = [...nodes].flatMap((id) => design.nodes.get(id) ?? []);
  const [first] = selectedNodes;
  const isOneKind = selectedNodes.length > 1 && selectedNodes.every((node) => node.kind === first?.kind);
  const kind = isOneKind && first !== undefined ? catalog.get(first.kind) : undefined;
  const common = commonSettings(selectedNodes);
  return (
    <>
      <MultiSelectionSummary
        title={formatSelectionCount(selectedNodes.length, edges.size, nodes.size - selectedNodes.length)}
        kinds={kind?.title ?? formatKindCounts(selectedNodes)}
        nodes={selectedNodes}
      />
      <div className={styles["page"]}>
        <section className={styles["section"]} data-block="settings">
          <div className={styles["actions"]}>
            <ActionButton id="duplicate" icon={<Copy size={14} />} label="Duplicate" />
            <ActionButton id="delete" icon={<Trash2 size={14} />} label="Delete" />
          </div>
        </section>
        <ul className={styles["contents"]}>
          {selectedNodes.slice(0, maxListedNodes).map((node) => {
            const Icon = kindIcons.get(node.kind);
            return (
              <li key={node.id}>
                <button type="button" onClick={() => session.select([node.id], [])}>
                  {Icon === undefined ? null : <Icon size={16} />}
                  {node.name ?? node.id}
                </button>
              </li>
            );
          })}
        </ul>
        {kind === undefined ? null : (
          <SettingsForm
            key={kind.id}
            fields={kind.form}
            values={common.same}
            mixed={common.mixed}
            onChange={(field, value) =>
              session.run(
                `Set ${inSentence(field.title)} of ${selectedNodes.length} components`,
                setSettingOnNodes,
                { ids: selectedNodes.map(({ id }) => id), key: field.name, value },
                `several ${field.name}`,
              )
            }
          />
        )}
      </div>
    </>
  );
}

/** Sets one setting on several nodes atomically. If any node rejects the value, nothing changes. */
const setSettingOnNodes: Command<{
  readonly ids: readonly string[];
  readonly key: string;
  readonly value: JsonValue | undefined;
}> = (design, { ids, key, value }) => {
  let changed = design;
  for (const id of ids) {
    const outcome = setSetting(changed, { id, key, value, kinds: kindDirectory });
    if (!outcome.ok) return outcome;
    changed = outcome.value;
  }
  return { ok: true, value: changed };
};

function ActionButton({ id, icon, label }: { readonly id: string; readonly icon: ReactNode; readonly label: string }) {
  const found = useAction(id);
  if (found === null) return null;
  return (
    <Button size="small" icon={icon} disabled={found.disabledReason !== null} onClick={found.action.run}>
      {label}
    </Button>
  );
}

function formatSelectionCount(nodeCount: number, edges: number, annotations: number): string {
  const counts = [
    nodeCount === 0 ? "" : nodeCount === 1 ? "1 component" : `${nodeCount} components`,
    edges === 0 ? "" : edges === 1 ? "1 connection" : `${edges} connections`,
    annotations === 0 ? "" : annotations === 1 ? "1 annotation" : `${annotations} annotations`,
  ].filter((label) => label !== "");
  return `${counts.join(", ")}`;
}

function formatKindCounts(nodes: readonly DesignNode[]): string {
  const counts = new Map<string, number>();
  for (const { kind } of nodes) {
    const title = (catalog.get(kind)?.title ?? kind).toLowerCase();
    counts.set(title, (counts.get(title) ?? 0) + 1);
  }
  return [...counts].map(([title, count]) => (count === 1 ? title : `${count} × ${title}`)).join(", ");
}
