import type { DesignStorage, StorageError, WriterLock } from "#src/editor/session/ports.ts";

/** A rename in progress. Each keystroke is saved, but the whole rename creates only one version. */
export interface Renaming {
  write(name: string): void;
  /** Resolves after the last write succeeds or fails. */
  end(): Promise<void>;
}

/** Calls `onError` once if the name can't be saved. Its argument is null if the design is open in another tab. */
export function startRenaming(
  id: string,
  storage: Pick<DesignStorage, "rename">,
  lock: WriterLock,
  onError: (problem: StorageError | null) => void,
): Renaming {
  const lockRequest = lock.acquire(id, false);
  let pendingName: string | null = null;
  let lastRevision: number | undefined;
  let hasFailed = false;
  let writeQueue: Promise<void> = Promise.resolve();

  /** Saves only the latest name, so keystrokes typed during the previous write need just one more write. */
  async function persist(): Promise<void> {
    const name = pendingName;
    pendingName = null;
    if (name === null || hasFailed) return;
    const renamed = (await lockRequest) === null ? null : await storage.rename(id, name, lastRevision);
    if (renamed?.ok) lastRevision = renamed.value.revision;
    else {
      hasFailed = true;
      onError(renamed?.problem ?? null);
    }
  }

  return {
    write(name) {
      pendingName = name;
      writeQueue = writeQueue.then(persist);
    },
    async end() {
      await writeQueue;
      (await lockRequest)?.release();
    },
  };
}
