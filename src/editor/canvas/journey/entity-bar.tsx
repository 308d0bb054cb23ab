import { X } from "lucide-react";
import { type JSX, useEffect, useMemo } from "react";
import { catalog } from "#library/catalog.ts";
import { holdingsOf } from "#src/analysis/appearance/data-line.ts";
import type { Design } from "#src/core/design/document.ts";
import type { Entity } from "#src/core/design/entities/entity.ts";
import { listedHolders } from "#src/core/design/entities/holders.ts";
import { entityName, nodeNames } from "#src/core/design/names.ts";
import type { HolderReport } from "#src/core/results/entity-report.ts";
import { findById, idsOf } from "#src/core/util/collections.ts";
import { callAll } from "#src/core/util/listeners.ts";
import { formatShortList } from "#src/core/util/short-list.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { hasSelectionChanged } from "#src/editor/session/has-changed.ts";
import { otherStoresSlice, selectEntity } from "#src/editor/shared/data-model/selected-entity.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { useOutline } from "#src/editor/ui-store/canvas-slices.ts";
import { selectedJourneySlice } from "#src/editor/ui-store/pane-slices.ts";
import { uiStore, usePublish } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { isolateRtl } from "#src/editor/widgets/isolate-rtl.tsx";
import styles from "../canvas-bars.module.css";

const noHolders: readonly HolderReport[] = [];

/** Highlights an entity's write path while it's mounted, and says where the entity is stored. */
export function EntityBar({ entity }: { readonly entity: Entity }): JSX.Element {
  const session = useSessionCommands();
  const design = useDesign();
  const { id } = entity;
  const holders = useSession(({ headline }) => findById(headline?.data.entities ?? [], id)?.holders ?? noHolders);
  const edgeIds = useMemo(() => holders.flatMap(({ edges }) => edges), [holders]);
  const otherStores = useMemo(() => findOtherStores(design, id, holders), [design, id, holders]);
  useOutline(edgeIds);
  // The bar would otherwise cover the top row of cards.
  useEffect(() => refitDiagram(session), [session]);
  usePublish(otherStoresSlice, otherStores);
  const clear = useMemo(
    (): Action => ({
      id: "leave-entity",
      name: "Clear entity highlight",
      group: "view",
      shortcuts: ["Escape"],
      run: () => selectEntity(session, null),
    }),
    [session],
  );
  useRegisteredActions(useMemo(() => [clear], [clear]));
  useEffect(() => {
    // The highlight stays while the user goes from one of the entity's stores to another.
    const stops = [
      session.store.subscribe((now, before) => {
        const isOnHolder = [...now.selectedNodes].some((nodeId) => holds(now.design, nodeId, id));
        if (hasSelectionChanged(now, before) && !isOnHolder) clear.run();
      }),
      uiStore(session).subscribe(selectedJourneySlice, (journeyId) => journeyId !== null && clear.run()),
    ];
    return () => callAll(stops);
  }, [session, id, clear]);
  return (
    <section className={`${styles["bar"]} ${styles["entity"]}`} aria-label="Highlighted entity">
      <b translate="no">{entityName(entity)}</b>
      <span role="status">{isolateRtl(describeStorage(design, entity, holders))}</span>
      <button type="button" className={styles["close"]} aria-label={clear.name} onClick={clear.run}>
        <X size={14} />
      </button>
    </section>
  );
}

function holds(design: Design, nodeId: string, entityId: string): boolean {
  return holdingsOf(design, catalog, nodeId).some(({ entity }) => entity.id === entityId);
}

const storeRoles: readonly unknown[] = ["store", "replica", "cache"];

function findOtherStores(design: Design, entityId: string, holders: readonly HolderReport[]): ReadonlySet<string> {
  const stores = [...design.nodes.values()].filter(({ kind }) => storeRoles.includes(catalog.get(kind)?.role));
  const hasEntity = (id: string): boolean => holds(design, id, entityId) || holders.some(({ node }) => node === id);
  return new Set(idsOf(stores).filter((id) => !hasEntity(id)));
}

function describeStorage(design: Design, entity: Entity, holders: readonly HolderReport[]): string {
  const listOf = (ids: readonly string[]): string => formatShortList(nodeNames(design, ids));
  const sources = holders.filter(({ role, filledBy }) => role === "source" && filledBy.type === "writes");
  const listed = listedHolders(entity);
  if (sources.length === 0) return listed.length === 0 ? "No store holds it" : `Held by ${listOf(listed)}`;
  const written = `Written to ${listOf(sources.map(({ node }) => node))}`;
  const copies = holders.filter(({ role, filledBy }) => role === "copy" && filledBy.type !== "nothing");
  const count = ["one store", "two stores", "three stores"][copies.length - 1] ?? `${copies.length} stores`;
  return copies.length === 0 ? written : `${written}, and copied to ${count}`;
}
