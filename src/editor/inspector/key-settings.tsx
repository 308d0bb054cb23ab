import { Maximize2, Minimize2 } from "lucide-react";
import type { JSX } from "react";
import { catalog } from "#library/catalog.ts";
import { replicatedShards } from "#src/core/compile/resolve/replica-topology.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { childrenOf, descendantsOf } from "#src/core/design/queries.ts";
import { formatCount } from "#src/core/util/format.ts";
import { useInstances } from "#src/editor/shared/components/use-instances.ts";
import { unsavedGroupsSlice } from "#src/editor/shared/displayed-groups.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useAction, useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { ClientJourneys } from "./client-journeys.tsx";
import styles from "./inspector.module.css";
import { InspectorSection } from "./inspector-group.tsx";
import { KindMenuButton } from "./node-identity.tsx";
import { NodeList } from "./node-list.tsx";
import { SettingInput } from "./setting-input.tsx";
import type { SettingsForm } from "./settings-form.ts";

interface KeySettingsProps {
  readonly design: Design;
  readonly node: DesignNode;
  readonly kind: ComponentKind;
  readonly form: SettingsForm;
  readonly names: readonly string[];
}

/** The open groups at the top of a component's inspector. */
export function KeySettings({ design, node, kind, form, names }: KeySettingsProps): JSX.Element {
  return (
    <>
      {kind.role === "source" ? (
        <InspectorSection title="Traffic">
          <ClientJourneys nodeId={node.id} />
        </InspectorSection>
      ) : null}
      <InspectorSection title="Settings">
        {names.length === 0 ? (
          <div className={styles["bar"]}>
            <span className={styles["quiet"]}>A component has no capacity or latency until it has a type.</span>
            <KindMenuButton design={design} node={node} label="Choose type" />
          </div>
        ) : null}
        {names.map((name) =>
          name === "instances" ? (
            <InstancesInput key={name} node={node} form={form} />
          ) : (
            <SettingInput key={name} form={form} name={name} />
          ),
        )}
      </InspectorSection>
      {kind.isContainer ? <Contents design={design} node={node} /> : null}
    </>
  );
}

/** Shows an auto-sized count as the placeholder, and offers the count that meets the sizing policy. */
function InstancesInput({ node, form }: Pick<KeySettingsProps, "node" | "form">): JSX.Element | null {
  const isReadOnly = useIsReadOnly();
  const instances = useInstances(node);
  const shards = useSession(({ design }) => replicatedShards(design, catalog, node.id));
  const useCount = (field: "instancesNeeded" | "instancesRecommended"): number =>
    Math.ceil(useSession(({ report }) => report?.nodes.find(({ id }) => id === node.id)?.[field] ?? 0) / shards);
  const atTarget = useCount("instancesNeeded");
  const needed = useCount("instancesRecommended");
  if (instances === null) return null;
  const { count, isAuto, isHidden, set } = instances;
  const { instances: _, ...otherValues } = form.values;
  return (
    <>
      <SettingInput
        form={isAuto ? { ...form, values: otherValues, guessed: undefined } : form}
        name="instances"
        fallback={isHidden ? "auto" : isAuto ? count : undefined}
        note={isAuto ? "auto-sized" : shards > 1 ? "per shard" : undefined}
      />
      {needed > count && !isReadOnly ? (
        <p className={styles["remark"]}>
          {atTarget > count ? "Above the utilization target." : "Overloaded if one instance fails."}
          <button type="button" className={styles["link"]} onClick={() => set(needed)}>
            Scale to {formatCount(needed)}
          </button>
        </p>
      ) : null}
    </>
  );
}

function Contents({ design, node }: Pick<KeySettingsProps, "design" | "node">): JSX.Element {
  const children = childrenOf(design, node.id);
  const nestedCount = descendantsOf(design, node.id).length - children.length;
  const displayed = useUi(unsavedGroupsSlice)?.(design) ?? design;
  const isCollapsed = displayed.nodes.get(node.id)?.collapsed === true;
  const toggle = useAction(isCollapsed ? "expand-group" : "collapse-group")?.action;
  const toggleButton = toggle && (
    <button type="button" className={styles["link"]} aria-keyshortcuts="Shift+E" onClick={toggle.run}>
      {isCollapsed ? <Maximize2 size={12} /> : <Minimize2 size={12} />}
      {toggle.name}
    </button>
  );
  return (
    <InspectorSection title="Contents" action={toggleButton}>
      <NodeList nodes={children} />
      {children.length === 0 ? (
        <p className={styles["quiet"]}>This group is empty. Components that you drag into it move and fail with it.</p>
      ) : null}
      {nestedCount > 0 ? <p className={styles["quiet"]}>Plus {nestedCount} more in nested groups.</p> : null}
    </InspectorSection>
  );
}
