import type { JSX } from "react";
import { withField } from "#src/core/design/commands/command-result.ts";
import { removeEntity, setEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import type { Entity } from "#src/core/design/document.ts";
import { toEntityRow } from "#src/core/design/entity-and-endpoint-rows.ts";
import { nextId } from "#src/core/design/ids.ts";
import { entityName } from "#src/core/design/names.ts";
import { entityExample, parseEntity } from "#src/core/design/text/parse-entity.ts";
import { splitFields } from "#src/core/design/text/split-fields.ts";
import { storeFit } from "#src/core/inference/owner-kinds.ts";
import { joinNonEmpty, nonEmpty } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useDesign, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { OwnerField } from "./owner-field.tsx";
import { RecordList } from "./record-list.tsx";
import { showTable } from "./show-table.ts";

/** Edits the entities in one store, or all of the design's entities if `store` is omitted. */
export function EntityEditor({ store }: { readonly store: string | undefined }): JSX.Element {
  const session = useSessionCommands();
  const design = useDesign();
  const hasStores = [...design.nodes.values()].some((node) => storeFit(node) === "usual");
  const rows = [...design.entities.values()].map((entity) => {
    const row = toEntityRow(design, entity);
    const owner = row.store === "" ? (hasStores ? "No store" : "") : `In ${row.store}`;
    const details = [
      row.key === "" ? "No key" : `Key: ${row.key}`,
      row.fields.join(", "),
      store === undefined ? owner : "",
    ];
    return {
      id: entity.id,
      isListed: store === undefined || entity.store === store,
      title: row.name,
      details: joinNonEmpty(details, " · "),
      onShow: () => showTable(session, { shows: "entity", of: entity.id }),
      form: <EntityForm entity={entity} showsStore={hasStores || entity.store !== undefined} />,
    };
  });
  return (
    <RecordList
      label="Entities"
      rows={rows}
      addField={{
        noun: "entity",
        placeholder: entityExample,
        hint: "The first field is the key. Put a composite key in parentheses.",
        onAdd: (text) => addEntity(session, text, store),
      }}
      onDelete={({ id, title }) => session.runOrNotify(`Delete ${title}`, removeEntity, { id })}
    />
  );
}

function addEntity({ getDesign, run }: Session, text: string, store = ""): Result<string, string> {
  const parsed = parseEntity(text);
  if (!parsed.ok) return parsed;
  const added: Entity = { id: nextId(getDesign(), `entity ${parsed.value.name}`), ...parsed.value };
  const error = run(`Add ${entityName(added)}`, setEntity, { entity: withField(added, "store", nonEmpty(store)) });
  return error === null ? succeed(entityName(added)) : fail(error);
}

function EntityForm({ entity, showsStore }: { readonly entity: Entity; readonly showsStore: boolean }): JSX.Element {
  const { run, runOrNotify } = useSessionCommands();
  const save = (changed: Entity): string | null => run(`Edit ${entityName(entity)}`, setEntity, { entity: changed });
  return (
    <>
      <TextField
        label="Name"
        value={entityName(entity)}
        ifEmpty={(before) => before}
        onCommit={(name) => (name.trim() === "" ? null : save({ ...entity, name }))}
      />
      <TextField
        label="Key"
        value={entity.key ?? ""}
        onCommit={(key) => save(withField(entity, "key", nonEmpty(key)))}
      />
      <TextField
        label="Fields"
        placeholder="Separated by commas"
        value={entity.fields?.join(", ") ?? ""}
        onCommit={(text) => save(withField(entity, "fields", nonEmpty(splitFields(text))))}
      />
      {showsStore && (
        <OwnerField
          label="Store"
          value={entity.store}
          fitOf={storeFit}
          onChange={(id) =>
            runOrNotify(`Assign ${entityName(entity)}`, setEntity, { entity: withField(entity, "store", nonEmpty(id)) })
          }
        />
      )}
    </>
  );
}
