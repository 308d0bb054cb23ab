import { type JSX, type ReactNode, useEffect, useRef } from "react";
import { setEndpoint, setEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { endpointName, entityName } from "#src/core/design/names.ts";
import { serverFit, storeFit } from "#src/core/inference/owner-kinds.ts";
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

/** The Entities and Endpoints groups. A component shows a group if it suits its type or isn't empty. */
export function DataModelGroups({ design, node }: DataModelGroupsProps): JSX.Element {
  const { runOrNotify } = useSessionCommands();
  const [entities, endpoints] = [[...design.entities.values()], [...design.endpoints.values()]];
  const stored = entities.filter(({ store }) => !node || store === node.id);
  const served = endpoints.filter(({ servedBy }) => !node || servedBy === node.id);
  return (
    <>
      {(!node || stored.length > 0 || storeFit(node) === "usual") && (
        <RecordGroup title="Entities" setting="entities" names={stored.map(entityName)}>
          <EntityEditor store={node?.id} />
          {node && (
            <UnassignedRecords
              records={entities.filter(({ store }) => store === undefined)}
              nameOf={entityName}
              onAssign={(entity, label) => runOrNotify(label, setEntity, { entity: { ...entity, store: node.id } })}
            />
          )}
        </RecordGroup>
      )}
      {(!node || served.length > 0 || serverFit(node) === "usual") && (
        <RecordGroup title="Endpoints" setting="endpoints" names={served.map(endpointName)}>
          <EndpointEditor servedBy={node?.id} />
          {node && (
            <UnassignedRecords
              records={endpoints.filter(({ servedBy }) => servedBy === undefined)}
              nameOf={endpointName}
              onAssign={(endpoint, label) =>
                runOrNotify(label, setEndpoint, { endpoint: { ...endpoint, servedBy: node.id } })
              }
            />
          )}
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

interface UnassignedRecordsProps<Item> {
  readonly records: readonly Item[];
  readonly nameOf: (record: Item) => string;
  readonly onAssign: (record: Item, undoLabel: string) => void;
}

/** Offers the records that have no component, such as those of a deleted one. */
function UnassignedRecords<Item extends { readonly id: string }>({
  records,
  nameOf,
  onAssign,
}: UnassignedRecordsProps<Item>): JSX.Element | null {
  if (useIsReadOnly() || records.length === 0) return null;
  return (
    <div className={styles["unassigned"]}>
      <h4>Unassigned</h4>
      {records.map((record) => (
        <div key={record.id} className={styles["bar"]}>
          <bdi translate="no">{nameOf(record)}</bdi>
          <Button
            size="small"
            aria-label={`Assign here: ${nameOf(record)}`}
            onClick={({ currentTarget }) => {
              // The button is about to unmount.
              currentTarget.closest("[data-records]")?.querySelector<HTMLElement>("form input")?.focus();
              onAssign(record, `Assign ${nameOf(record)}`);
            }}
          >
            Assign here
          </Button>
        </div>
      ))}
    </div>
  );
}
