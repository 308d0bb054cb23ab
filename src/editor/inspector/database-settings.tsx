import { Maximize2, Minimize2 } from "lucide-react";
import type { JSX } from "react";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { failoverPlanOf } from "#src/core/metrics/shard-diagram.ts";
import { formatDurationMs, formatPercent } from "#src/core/util/format.ts";
import { isExpandable, toggleExpanded, useIsExpanded } from "#src/editor/shared/shard-view.ts";
import { useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { SwitchField } from "#src/editor/widgets/fields/switch-field.tsx";
import { FieldRow } from "./field-row.tsx";
import styles from "./inspector.module.css";
import { InspectorSection } from "./inspector-group.tsx";
import { SettingInput } from "./setting-input.tsx";
import type { SettingsForm } from "./settings-form.ts";

export const databaseSettingNames: readonly string[] = [
  "shards",
  "shardKey",
  "hotShardShare",
  "replicasPerShard",
  "readFrom",
];

const readTargets = [
  { value: "primary", label: "Primary" },
  { value: "replicas", label: "Replicas" },
  { value: "both", label: "Both" },
] as const;

interface DatabaseSettingsProps {
  readonly design: Design;
  readonly node: DesignNode;
  readonly kind: ComponentKind;
  readonly form: SettingsForm;
}

export function DatabaseSettings({ design, node, kind, form }: DatabaseSettingsProps): JSX.Element {
  const session = useSessionCommands();
  const isExpanded = useIsExpanded(node.id);
  const shards = Number(form.values["shards"] ?? 1);
  const failover = failoverPlanOf(design, node, kind);
  const standbys = form.fields.find(({ name }) => name === "standbys");
  const hasReplica = failover?.successor === "replica";
  const expandButton = (
    <button
      type="button"
      className={styles["link"]}
      aria-keyshortcuts="Shift+E"
      onClick={() => toggleExpanded(session, node.id)}
    >
      {isExpanded ? <Minimize2 size={12} /> : <Maximize2 size={12} />}
      {isExpanded ? "Collapse shards" : "Expand shards"}
    </button>
  );
  return (
    <>
      <InspectorSection title="Sharding" action={isExpanded || isExpandable(design, node.id) ? expandButton : null}>
        <SettingInput form={form} name="shards" />
        <SettingInput form={form} name="shardKey" />
        <SettingInput
          form={form}
          name="hotShardShare"
          note={shards > 1 ? `${formatPercent(1 / shards)} when even` : "needs 2 shards"}
        />
      </InspectorSection>
      <InspectorSection title="Replication">
        <SettingInput form={form} name="replicasPerShard" />
        <SettingInput form={form} name="readFrom" segments={readTargets} />
        {standbys === undefined ? null : (
          <FieldRow
            note={
              failover === null
                ? "adds a standby"
                : `to a ${failover.successor}, takes ${formatDurationMs(failover.durationMs)}`
            }
          >
            {/* The model always promotes a replica, so only a standby can be switched off. */}
            <SwitchField
              label="Automatic failover"
              checked={failover !== null}
              disabled={hasReplica}
              onChange={(isOn) => form.onChange(standbys, isOn ? 1 : undefined)}
            />
          </FieldRow>
        )}
      </InspectorSection>
    </>
  );
}
