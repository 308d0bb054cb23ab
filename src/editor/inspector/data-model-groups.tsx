import { type JSX, type ReactNode, useEffect, useRef } from "react";
import { serverFit } from "#src/analysis/inference/owner-kinds.ts";
import { setEndpoint } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import type { Design, DesignNode, Endpoint } from "#src/core/design/document.ts";
import { endpointName, entityName } from "#src/core/design/names.ts";
import { EndpointEditor } from "#src/editor/shared/data-model/endpoint-editor.tsx";
import { EntityEditor } from "#src/editor/shared/data-model/entity-editor.tsx";
import { settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { uiStore, useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import styles from "./inspector.module.css";
import { InspectorGroup, setGroupOpen } from "./inspector-group.tsx";

interface DataModelGroupsProps {
  readonly design: Design;
  /** Omit it to list all of the design's entities and endpoints. */
  readonly node?: DesignNode;
}

/** The Entities and Endpoints groups. A component shows only its endpoints, if it has any or they suit its type. */
export function DataModelGroups({ design, node }: DataModelGroupsProps): JSX.Element {
  const endpoints = [...design.endpoints.values()];
  const served = endpoints.filter(({ servedBy }) => !node || servedBy === node.id);
  return (
    <>
      {!node && (
        <RecordGroup title="Entities" setting="entities" names={[...design.entities.values()].map(entityName)}>
          <EntityEditor />
        </RecordGroup>
      )}
      {(!node || served.length > 0 || serverFit(node) === "usual") && (
        <RecordGroup title="Endpoints" setting="endpoints" names={served.map(endpointName)}>
          <EndpointEditor servedBy={node?.id} />
          {node && <UnassignedEndpoints endpoints={endpoints} nodeId={node.id} />}
        </RecordGroup>
      )}
    </>
  );
}

interface RecordGroupProps {
  readonly title: string;
  /** The name by which a settings request opens and focuses the group. */
  readonly setting: "entities" | "endpoints";
  readonly names: readonly string[];
  readonly children: ReactNode;
}

function RecordGroup({ title, setting, names, children }: RecordGroupProps): JSX.Element {
  const session = useSessionCommands();
  const content = useRef<HTMLDivElement>(null);
  const request = useUi(settingsRequestSlice, (current) => (current?.setting === setting ? current : null));
  useEffect(() => {
    if (request === null) return;
    setGroupOpen(session, title, true);
    content.current?.querySelector<HTMLElement>("form input")?.focus();
    content.current?.scrollIntoView({ block: "nearest" });
    uiStore(session).set(settingsRequestSlice, request.table === "design" ? { table: "design" } : null);
  }, [session, title, request]);
  return (
    <InspectorGroup
      title={title}
      summary={names.join(", ") || "None"}
      isEmpty={names.length === 0}
      isHeldOpen={request !== null}
    >
      <div ref={content} className={styles["section"]} data-records>
        {children}
      </div>
    </InspectorGroup>
  );
}

interface UnassignedEndpointsProps {
  readonly endpoints: readonly Endpoint[];
  readonly nodeId: string;
}

/** Offers the endpoints that have no component, such as those of a deleted one. */
function UnassignedEndpoints({ endpoints, nodeId }: UnassignedEndpointsProps): JSX.Element | null {
  const { runOrNotify } = useSessionCommands();
  const unassigned = endpoints.filter(({ servedBy }) => servedBy === undefined);
  if (useIsReadOnly() || unassigned.length === 0) return null;
  return (
    <div className={styles["unassigned"]}>
      <h4>Unassigned</h4>
      {unassigned.map((record) => (
        <div key={record.id} className={styles["bar"]}>
          <bdi translate="no">{endpointName(record)}</bdi>
          <Button
            size="small"
            aria-label={`Assign here: ${endpointName(record)}`}
            onClick={({ currentTarget }) => {
              // The button is about to unmount.
              currentTarget.closest("[data-records]")?.querySelector<HTMLElement>("form input")?.focus();
              runOrNotify(`Assign ${endpointName(record)}`, setEndpoint, { endpoint: { ...record, servedBy: nodeId } });
            }}
          >
            Assign here
          </Button>
        </div>
      ))}
    </div>
  );
}
