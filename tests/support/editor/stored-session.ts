import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { kindDirectory as kinds } from "#library/catalog.ts";
import type { Design } from "#src/core/design/document.ts";
import { createSession } from "#src/editor/session/create-session.ts";
import type { DesignStorage } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import { createWriterLock } from "#src/editor/storage/writer-lock.ts";
import { baseOptions, createFakeEngines } from "./session.ts";
import { expectStored, openTestStorage } from "./storage.ts";

export interface StoredDesign {
  readonly storage: DesignStorage;
  readonly id: string;
}

/** Saves a design in a new database. */
export async function storeDesign(design: Design): Promise<StoredDesign> {
  const { storage } = openTestStorage(kinds, new IDBFactory(), IDBKeyRange);
  return { storage, id: expectStored(await storage.create(design)).id };
}

/** Opens a saved design as the app does, in a browser that has no Web Locks. */
export async function openStoredSession({ storage, id }: StoredDesign): Promise<Session> {
  const { design, summary } = expectStored(await storage.load(id));
  return createSession({
    ...baseOptions,
    ...createFakeEngines(),
    kinds,
    designId: id,
    design,
    revision: summary.revision,
    savedAtMs: summary.savedAtMs,
    isTrashed: summary.trashedAtMs !== null,
    editing: expectStored(await storage.loadEditingState(id)),
    storage,
    lock: createWriterLock(undefined),
  });
}
