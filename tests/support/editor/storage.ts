import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { Result } from "#src/core/util/result.ts";
import { openConnection } from "#src/editor/storage/connection.ts";
import { createDesignStorage } from "#src/editor/storage/design-storage.ts";

/** Opens design storage on IndexedDB alone, without local backups or a name index. */
export function openTestStorage(kinds: KindDirectory, indexedDB: IDBFactory, keyRange: typeof IDBKeyRange) {
  const connection = openConnection({
    indexedDB,
    keyRange,
    onStatus: () => {},
    beforeUpgrade: async () => {},
  });
  const storage = createDesignStorage({
    connection,
    kinds,
    clock: { nowMs: () => 1_700_000_000_000 },
    generateId: () => crypto.randomUUID(),
    names: null,
    copies: null,
    channel: null,
    onMissingDesigns: () => {},
    onFirstSave: () => {},
  });
  return { connection, storage };
}

export function expectStored<Value>(result: Result<Value, { readonly message: string }>): Value {
  if (!result.ok) throw new Error(result.problem.message);
  return result.value;
}
