import { Plus, X } from "lucide-react";
import { type JSX, useRef } from "react";
import { removeEntityUse, setEntityUse } from "#src/core/design/commands/holding-commands.ts";
import type { Command, Design, Journey } from "#src/core/design/document.ts";
import type { EntityUse } from "#src/core/design/entities/entity.ts";
import { operationOfUse } from "#src/core/design/entities/uses.ts";
import { journeyIdOf } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { entityName, journeyPhrase, journeyWithVerb } from "#src/core/design/names.ts";
import type { Session } from "#src/editor/session/session.ts";
import { useDesign, useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { runOnRow } from "../journeys/selected-row.ts";
import styles from "./data-model.module.css";

type Operation = NonNullable<EntityUse["operation"]>;

interface UseOnRow extends EntityUse {
  /** ID of a journey or of one of its rows. */
  readonly journeyId: string;
  readonly operation: Operation;
}

const verbs: Readonly<Record<Operation, string>> = { read: "Reads", write: "Writes" };

export const setUse: Command<UseOnRow> = (design, { journeyId, entity, ...use }) =>
  setEntityUse(design, { ...use, journey: journeyId, entity: { id: entity } });

const removeUse: Command<UseOnRow> = (design, { journeyId, entity, operation }) =>
  removeEntityUse(design, { journey: journeyId, entity: { id: entity }, operation });

export function findUse(journey: Journey, entity: string, operation: Operation): EntityUse | undefined {
  return journey.uses?.find((use) => use.entity === entity && operationOfUse(journey, use) === operation);
}

function describeUse({ entities }: Design, { entity, operation }: UseOnRow): string {
  return `${verbs[operation]} ${entityName(entities.get(entity) ?? { id: entity })}`;
}

function editUse(session: Session, command: Command<UseOnRow>, use: UseOnRow): void {
  runOnRow(session, `Change data of ${journeyPhrase(session.getDesign(), use.journeyId)}`, command, use);
}

/** Edits the entities that a journey or row reads and writes. */
export function JourneyUses({ id }: { readonly id: string }): JSX.Element | null {
  const session = useSessionCommands();
  const design = useDesign();
  const isReadOnly = useIsReadOnly();
  const addButton = useRef<HTMLButtonElement>(null);
  const journey = design.journeys.get(journeyIdOf(id));
  if (journey === undefined) return null;
  const uses = (journey.uses ?? []).map(
    (use): UseOnRow => ({ ...use, journeyId: id, operation: operationOfUse(journey, use) }),
  );
  const operations: readonly Operation[] = journey.operation === "write" ? ["write", "read"] : ["read", "write"];
  const choices = operations.flatMap((operation) =>
    [...design.entities.keys()].map((entity): MenuEntry => {
      const use = { journeyId: id, entity, operation };
      const isUsed = findUse(journey, entity, operation) !== undefined;
      const onSelect = (): void => editUse(session, isUsed ? removeUse : setUse, use);
      return { id: `${operation} ${entity}`, label: describeUse(design, use), checked: isUsed, onSelect };
    }),
  );
  return (
    <div className={styles["uses"]}>
      {uses.map((use) => (
        <div key={`${use.operation} ${use.entity}`}>
          <span>{describeUse(design, use)}</span>
          {use.operation === "read" && (
            <>
              <span>by</span>
              <ReadKeyField use={use} placeholder="its key" />
            </>
          )}
          {!isReadOnly && (
            <IconButton
              size="small"
              label={`Remove: ${describeUse(design, use)}`}
              icon={<X />}
              onClick={() => {
                addButton.current?.focus();
                editUse(session, removeUse, use);
              }}
            />
          )}
        </div>
      ))}
      {!isReadOnly && (
        <Menu
          trigger={
            <button ref={addButton} type="button" className={styles["link"]}>
              <Plus size={12} />
              Add a read or write
            </button>
          }
          items={choices}
        />
      )}
    </div>
  );
}

interface ReadKeyFieldProps {
  readonly use: UseOnRow;
  readonly placeholder: string;
}

/** Edits the field that a journey looks an entity up by. */
export function ReadKeyField({ use, placeholder }: ReadKeyFieldProps): JSX.Element {
  const session = useSessionCommands();
  const design = useDesign();
  const entity = entityName(design.entities.get(use.entity) ?? { id: use.entity });
  return (
    <FieldScope value={`use ${use.entity}`}>
      <TextField
        label={`${journeyWithVerb(design, use.journeyId, "reads", "look up")} ${entity} by`}
        hideLabel
        value={use.by ?? ""}
        placeholder={placeholder}
        maxLength={limits.labelLength}
        disabled={useIsReadOnly()}
        onCommit={(by) => editUse(session, setUse, { ...use, by })}
      />
    </FieldScope>
  );
}
