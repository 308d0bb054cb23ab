import { Replace, SlidersHorizontal } from "lucide-react";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { renameNode } from "#src/core/design/commands/rename-node.ts";
import { setRange } from "#src/core/design/commands/set-range.ts";
import { setReason } from "#src/core/design/commands/set-reason.ts";
import { setSetting } from "#src/core/design/commands/set-setting.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeCaption } from "#src/core/metrics/appearance/node-appearance.ts";
import { formatCount, inSentence } from "#src/core/util/format.ts";
import { defaultNodeName } from "#src/editor/shared/node-creation.ts";
import { useInstances } from "#src/editor/shared/use-instances.ts";
import { useKindMenu } from "#src/editor/shared/use-kind-menu.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Menu } from "#src/editor/widgets/menu.tsx";
import { TextField } from "#src/editor/widgets/text-field.tsx";
import { AnalysisErrors } from "./analysis-errors.tsx";
import { CacheMetricsSection } from "./cache-metrics-section.tsx";
import { ContainerContents } from "./container-contents.tsx";
import styles from "./inspector.module.css";
import { NodeConnections } from "./node-connections.tsx";
import { NodeCost } from "./node-cost.tsx";
import { NodeFindings } from "./node-findings.tsx";
import { NodeMetrics } from "./node-metrics.tsx";
import { NodeInspectorSummary } from "./node-summary.tsx";
import { NodeWhatIf } from "./node-what-if.tsx";
import { PresetNote } from "./preset-note.tsx";
import { ReplicaMetrics } from "./replica-metrics.tsx";
import { SettingsForm } from "./settings-form.tsx";
import { usePresetMenu } from "./use-preset-menu.ts";

interface NodeInspectorProps {
  readonly design: Design;
  readonly node: DesignNode;
}

/** Shows the selected component's summary, settings, rationale, and metrics, always in that order. */
export function NodeInspector({ design, node }: NodeInspectorProps) {
  const { run } = useSessionCommands();
  const kind = catalog.get(node.kind);
  const kindMenu = useKindMenu(design, node);
  const presetMenu = usePresetMenu(node, kind);
  const instances = useInstances(node);
  if (kind === undefined) return null;
  const autoCount = instances?.isAuto === true ? instances.count : null;
  const { instances: _, ...withoutCount } = node.settings ?? {};
  const displayName = node.name ?? node.id;
  const saveReason = (reason: string) => run(`Edit rationale for ${displayName}`, setReason, { id: node.id, reason });
  const note = [...design.annotations.values()].find(({ pinnedTo, text }) => pinnedTo === node.id && text)?.text;
  return (
    <>
      <NodeInspectorSummary design={design} node={node} kind={kind} />
      <div className={styles["page"]}>
        <section className={styles["section"]} data-block="settings">
          <TextField
            label={nodeCaption(node, kind, autoCount)}
            value={node.name ?? ""}
            placeholder={node.id}
            ifEmpty={() => defaultNodeName(design, node.id)}
            onCommit={(name) => run("Rename", renameNode, { id: node.id, name })}
          />
          <div className={styles["actions"]}>
            <Menu
              trigger={
                <Button size="small" icon={<Replace size={14} />} aria-label="Change type">
                  Type
                </Button>
              }
              items={kindMenu}
            />
            {presetMenu.length === 0 ? null : (
              <Menu
                trigger={
                  <Button size="small" icon={<SlidersHorizontal size={14} />}>
                    Presets
                  </Button>
                }
                items={presetMenu}
              />
            )}
          </div>
        </section>
        <SettingsForm
          key={node.kind}
          fields={kind.form}
          values={autoCount === null ? (node.settings ?? {}) : withoutCount}
          {...(autoCount !== null && { inferred: new Map([["instances", `${formatCount(autoCount)} (auto)`]]) })}
          guessed={node.guessed}
          ranges={{
            bySetting: node.ranges,
            likelyOf: (field) => kindDirectory.numberOf(node.kind, node.settings ?? {}, field.name),
            onChange: (field, range) =>
              run(
                `Set ${inSentence(field.title)} range of ${displayName}`,
                setRange,
                { of: "nodes", id: node.id, key: field.name, range, kinds: kindDirectory },
                `${node.id} ${field.name} range`,
              ),
          }}
          onChange={(field, value) =>
            run(
              `Set ${inSentence(field.title)} of ${displayName}`,
              setSetting,
              { id: node.id, key: field.name, value, kinds: kindDirectory },
              `${node.id} ${field.name}`,
            )
          }
        />
        <PresetNote node={node} kind={kind} />
        {kind.isContainer ? null : <NodeCost node={node} />}
        <div data-block="reason">
          <TextField
            label="Why is this component needed? Cite a metric."
            multiline
            value={node.reason ?? ""}
            placeholder="Without this component…"
            onCommit={saveReason}
          />
          {note === undefined || node.reason ? null : (
            <Button size="small" variant="quiet" onClick={() => saveReason(note)}>
              Use text from pinned note
            </Button>
          )}
        </div>
        <AnalysisErrors design={design} id={node.id} />
        {kind.isContainer ? <ContainerContents design={design} node={node} /> : null}
        {kind.isContainer && typeof node.settings?.["cores"] !== "number" ? null : <NodeMetrics node={node} />}
        <ReplicaMetrics design={design} node={node} />
        <CacheMetricsSection node={node} />
        <NodeWhatIf node={node} />
        <NodeConnections design={design} node={node} />
        <NodeFindings node={node} />
      </div>
    </>
  );
}
