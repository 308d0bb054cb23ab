import { ChevronDown, Table2 } from "lucide-react";
import { type JSX, useRef, useState } from "react";
import { catalog } from "#library/catalog.ts";
import { configuredKey, type Holding, holdingsOf } from "#src/analysis/appearance/data-line.ts";
import { suggestKeySpread } from "#src/analysis/inference/names/suggest-data.ts";
import { describeDiskLimit, formatGrowth } from "#src/analysis/metrics/text/entity-text.ts";
import { withField } from "#src/core/design/commands/command-result.ts";
import { setEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import { removeHolding, setShardKey } from "#src/core/design/commands/holding-commands.ts";
import type { Entity, ShardKey } from "#src/core/design/entities/entity.ts";
import { entityName, nodeName } from "#src/core/design/names.ts";
import { findById, hasKeys } from "#src/core/util/collections.ts";
import { formatNumber, NO_VALUE } from "#src/core/util/format.ts";
import { sizeUnitOf } from "#src/editor/shared/amount-units.ts";
import recordStyles from "#src/editor/shared/data-model/data-model.module.css";
import { EntityForm } from "#src/editor/shared/data-model/entity-editor.tsx";
import { selectEntity, selectedEntitySlice } from "#src/editor/shared/data-model/selected-entity.ts";
import { showTable } from "#src/editor/shared/data-model/show-table.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useIsReadOnly, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { CompactNumberField } from "#src/editor/widgets/fields/compact-number-field.tsx";
import { FieldScope } from "#src/editor/widgets/fields/field-store.ts";
import { NumberField } from "#src/editor/widgets/fields/number-field.tsx";
import { labeledOptions } from "#src/editor/widgets/fields/options.ts";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { VisuallyHidden } from "#src/editor/widgets/visually-hidden.tsx";
import styles from "./store-data.module.css";

interface HoldsTableProps {
  readonly nodeId: string;
  /** Called before a row unmounts, to move the focus out of it. */
  readonly onRemove: () => void;
}

/** Edits the entities in a store. A drawn replica or shard edits those of its database. */
export function HoldsTable({ nodeId, onRemove }: HoldsTableProps): JSX.Element {
  const holdings = holdingsOf(useDesign(), catalog, nodeId);
  const needsKeys = holdings.some(({ isSharded, key }) => isSharded || key.field !== undefined);
  // The column must not disappear under the user who clears a key.
  const [showsKeys, setShowsKeys] = useState(needsKeys);
  if (needsKeys && !showsKeys) setShowsKeys(true);
  return (
    <table className={styles["table"]} aria-label="Holds">
      <thead>
        <tr>
          <th>Data</th>
          {showsKeys && <th className={styles["key"]}>Shard key</th>}
          <th className={styles["size"]}>Size</th>
          <th>Growth</th>
          <th className={styles["more"]}>
            <VisuallyHidden>Details</VisuallyHidden>
          </th>
        </tr>
      </thead>
      {holdings.map((holding) => (
        <FieldScope key={holding.entity.id} value={`${holding.store} holds ${holding.entity.id}`}>
          <HoldingRows holding={holding} nodeId={nodeId} hasKey={showsKeys} onRemove={onRemove} />
        </FieldScope>
      ))}
    </table>
  );
}

interface HoldingRowsProps extends HoldsTableProps {
  readonly holding: Holding;
  readonly hasKey: boolean;
}

function HoldingRows(props: HoldingRowsProps): JSX.Element {
  const { holding, nodeId, hasKey, onRemove } = props;
  const { entity, store, isSharded } = holding;
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const [isOpen, setOpen] = useState(false);
  const isSelected = useUi(selectedEntitySlice, (id) => id === entity.id);
  const growth = useSession(({ headline }) => {
    const holders = findById(headline?.data.entities ?? [], entity.id)?.holders;
    return holders?.find(({ node }) => node === nodeId)?.growth ?? null;
  });
  const name = entityName(entity);
  const key = configuredKey(entity, store);
  const saveKey = (changed: ShardKey): string | null =>
    session.run(`Change shard key of ${name}`, setShardKey, { entity: { id: entity.id }, store, key: changed });
  const save = (changed: Entity): string | null => session.run(`Edit ${name}`, setEntity, { entity: changed });
  const [unit, unitBytes] = sizeUnitOf((entity.sizeBytes ?? 0) >= 1e6 ? "MB" : "kB", entity.sizeBytes ?? 0);
  const columnCount = hasKey ? 5 : 4;
  const diskLimit = growth === null ? "" : describeDiskLimit(growth);
  return (
    <tbody>
      <tr>
        <th scope="row">
          <button
            type="button"
            className={styles["name"]}
            title="Highlight where it's written and copied"
            aria-pressed={isSelected}
            onClick={() => selectEntity(session, isSelected ? null : entity.id)}
          >
            <bdi translate="no">{name}</bdi>
          </button>
        </th>
        {hasKey && (
          <td>
            <TextField
              label={`Shard key of ${name}`}
              hideLabel
              value={key.field ?? ""}
              placeholder={holding.key.field ?? "not set"}
              disabled={isReadOnly}
              onCommit={(field) => saveKey({ ...key, field })}
            />
          </td>
        )}
        <td>
          <CompactNumberField
            label={`Size of ${name}`}
            unit={unit}
            min={0}
            value={entity.sizeBytes === undefined ? null : entity.sizeBytes / unitBytes}
            placeholder={growth === null ? "" : formatNumber(growth.recordBytes / unitBytes)}
            isTentative={entity.sizeBytes === undefined}
            disabled={isReadOnly}
            onCommit={(size) => save({ ...entity, sizeBytes: size * unitBytes })}
            onClear={() => save(withField(entity, "sizeBytes", undefined))}
          />
        </td>
        <td>{growth === null ? NO_VALUE : formatGrowth(growth)}</td>
        <td>
          <IconButton
            size="small"
            label={`Details of ${name}`}
            icon={<ChevronDown />}
            aria-expanded={isOpen}
            onClick={() => setOpen(!isOpen)}
          />
        </td>
      </tr>
      {isSharded && hasKeys(holding.key) && (
        <tr>
          <td colSpan={columnCount}>
            <KeySpreadFields field={holding.key.field} shardKey={key} onChange={saveKey} />
          </td>
        </tr>
      )}
      {diskLimit !== "" && (
        <tr>
          <td colSpan={columnCount} className={styles["remark"]}>
            {diskLimit}
          </td>
        </tr>
      )}
      {isOpen && (
        <tr>
          <td colSpan={columnCount}>
            <HoldingDetails entity={entity} store={store} onRemove={onRemove} onChange={save} />
          </td>
        </tr>
      )}
    </tbody>
  );
}

const spreadLabels = {
  "": "Not set: assumes even",
  many: "Many values",
  few: "Few values",
  time: "Grows with time",
};

interface KeySpreadFieldsProps {
  readonly field: string | undefined;
  readonly shardKey: ShardKey;
  readonly onChange: (key: ShardKey) => string | null;
}

function KeySpreadFields({ field = "the key", shardKey, onChange }: KeySpreadFieldsProps): JSX.Element {
  const isReadOnly = useIsReadOnly();
  const guess = suggestKeySpread(field);
  const suggested = shardKey.spread === undefined && guess.spread !== "many" ? guess.spread : undefined;
  const fields = useRef<HTMLDivElement>(null);
  function accept(): void {
    fields.current?.querySelector("select")?.focus();
    onChange({ ...shardKey, ...guess });
  }
  return (
    <div ref={fields} className={styles["spread"]}>
      <SelectField
        label={`Spread of ${field}`}
        value={shardKey.spread ?? ""}
        options={labeledOptions(spreadLabels)}
        disabled={isReadOnly}
        onChange={(spread) => onChange(withField(shardKey, "spread", spread || undefined))}
      />
      {suggested !== undefined && !isReadOnly && (
        <>
          <span className={styles["remark"]}>Its name suggests</span>
          <button type="button" className={styles["suggestion"]} title="Suggested by the key's name" onClick={accept}>
            {spreadLabels[suggested]}?
          </button>
        </>
      )}
      {shardKey.spread === "few" && (
        <NumberField
          label="Distinct values"
          integer
          min={1}
          value={shardKey.values ?? null}
          placeholder="2"
          disabled={isReadOnly}
          onCommit={(values) => onChange({ ...shardKey, values })}
          onClear={() => onChange(withField(shardKey, "values", undefined))}
        />
      )}
    </div>
  );
}

interface HoldingDetailsProps extends Pick<Holding, "entity" | "store">, Pick<HoldsTableProps, "onRemove"> {
  readonly onChange: (entity: Entity) => string | null;
}

function HoldingDetails({ entity, store, onRemove, onChange }: HoldingDetailsProps): JSX.Element {
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const storeName = nodeName(useDesign(), store);
  function remove(): void {
    onRemove();
    const label = `Remove ${entityName(entity)} from ${storeName}`;
    session.runOrNotify(label, removeHolding, { entity: { id: entity.id }, store });
  }
  return (
    <div className={styles["details"]}>
      <div className={recordStyles["form"]}>
        <EntityForm entity={entity} />
        <NumberField
          label="Retention"
          unit="days"
          min={0}
          value={entity.retentionDays ?? null}
          placeholder="same as the store"
          isUnitHidden={entity.retentionDays === undefined}
          onCommit={(retentionDays) => onChange({ ...entity, retentionDays })}
          onClear={() => onChange(withField(entity, "retentionDays", undefined))}
        />
      </div>
      {!isReadOnly && (
        <div className={styles["buttons"]}>
          <Button
            size="small"
            icon={<Table2 size={14} />}
            onClick={() => showTable(session, { shows: "entity", of: entity.id })}
          >
            Show on canvas
          </Button>
          <Button size="small" onClick={remove}>
            Remove from {storeName}
          </Button>
        </div>
      )}
    </div>
  );
}
