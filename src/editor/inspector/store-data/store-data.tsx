import { Plus } from "lucide-react";
import { type JSX, Suspense, useEffect, useRef, useState } from "react";
import { flushSync } from "react-dom";
import { catalog } from "#library/catalog.ts";
import { holdingsOf } from "#src/analysis/appearance/data-line.ts";
import { suggestEntityName } from "#src/analysis/inference/names/suggest-data.ts";
import { storeFit } from "#src/analysis/inference/owner-kinds.ts";
import { setHolding } from "#src/core/design/commands/holding-commands.ts";
import { entityName, recordName } from "#src/core/design/names.ts";
import { unique } from "#src/core/util/collections.ts";
import { singular } from "#src/core/util/words.ts";
import recordStyles from "#src/editor/shared/data-model/data-model.module.css";
import { addEntity, entityAddField } from "#src/editor/shared/data-model/entity-editor.tsx";
import { AddField } from "#src/editor/shared/data-model/record-list.tsx";
import { closeSettings, settingsRequestSlice } from "#src/editor/shared/show-settings.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useIsReadOnly, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { InspectorSection } from "../inspector-group.tsx";
import type { NodeProps } from "../node-identity.tsx";
import styles from "./store-data.module.css";

const HoldsTable = lazyComponent(async () => (await import("./holds-table.tsx")).HoldsTable);
const DataResults = lazyComponent(async () => (await import("./data-results.tsx")).DataResults);

/** Shows what a store holds, who uses it, and its copies. A store that holds nothing gets only the first heading. */
export function StoreData(props: NodeProps): JSX.Element | null {
  const { design, node } = props;
  const session = useSessionCommands();
  const isReadOnly = useIsReadOnly();
  const [isAdding, setAdding] = useState(false);
  const section = useRef<HTMLElement>(null);
  const addButton = useRef<HTMLButtonElement>(null);
  const isRequested = useUi(settingsRequestSlice, (request) => request?.setting === "entities");
  if (isRequested && !isAdding) setAdding(true);
  useEffect(() => {
    if (!isRequested) return;
    focusAddField(section.current);
    closeSettings(session);
  }, [session, isRequested]);
  const holdings = holdingsOf(design, catalog, node.id);
  // A section must not disappear under the user who empties it.
  const [isShown, setShown] = useState(false);
  if (!isShown && (isAdding || holdings.length > 0 || (!isReadOnly && offersEntities(props)))) setShown(true);
  if (!isShown) return null;

  const held = holdings.map(({ entity }) => entity.id);
  const others = [...design.entities.values()].filter(({ id }) => !held.includes(id)).map(entityName);
  const suggested = held.length === 0 ? suggestionsFor(recordName(node), others) : [];
  const offered = unique([...suggested, ...(isAdding ? others : [])]);
  function toggleAdding(): void {
    flushSync(() => setAdding(!isAdding));
    focusAddField(section.current);
  }
  function hold(name: string): void {
    // The clicked button is about to unmount.
    addButton.current?.focus();
    session.runOrNotify(`Add ${name} to ${recordName(node)}`, setHolding, { entity: { name }, store: node.id });
    setAdding(false);
  }
  const actions = (
    <span className={styles["actions"]}>
      <button
        ref={addButton}
        type="button"
        className={recordStyles["link"]}
        aria-label="Add entity"
        aria-expanded={isAdding}
        onClick={toggleAdding}
      >
        <Plus size={12} />
        Add
      </button>
      {offered.map((name) => (
        <button
          key={name}
          type="button"
          className={styles["suggestion"]}
          aria-label={`Add ${name}`}
          title={`Add ${name} to this store`}
          translate="no"
          onClick={() => hold(name)}
        >
          {name}
        </button>
      ))}
    </span>
  );
  return (
    <section ref={section} className={styles["data"]} aria-label="Data">
      <InspectorSection title="Stored data" action={isReadOnly ? null : actions}>
        {isAdding && !isReadOnly && (
          <AddField {...entityAddField} onAdd={(text) => addEntity(session, text, node.id)} />
        )}
        <Suspense>
          {held.length > 0 && <HoldsTable nodeId={node.id} onRemove={() => addButton.current?.focus()} />}
        </Suspense>
      </InspectorSection>
      <Suspense>{held.length > 0 && <DataResults nodeId={node.id} />}</Suspense>
    </section>
  );
}

/** Once a design has entities, a queue can hold one too. So can "Post search", whose type is only a guess. */
function offersEntities({ design, node, kind }: NodeProps): boolean {
  if (kind.role === "store" || kind.role === "cache") return true;
  if (design.entities.size === 0) return false;
  const isLeaf = [...design.edges.values()].every(({ source }) => source !== node.id);
  return storeFit(node) === "usual" || (isLeaf && node.guessed?.["kind"] === "position");
}

/** Prefers the spelling of an existing entity, so that "Orders" doesn't get a twin named "Order". */
function suggestionsFor(storeName: string, existing: readonly string[]): readonly string[] {
  const suggested = suggestEntityName(storeName);
  if (suggested === null) return [];
  return [existing.find((name) => singular(name.toLowerCase()) === suggested.toLowerCase()) ?? suggested];
}

function focusAddField(section: HTMLElement | null): void {
  section?.querySelector<HTMLElement>("form input")?.focus();
}
