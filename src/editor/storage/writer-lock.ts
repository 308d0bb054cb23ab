import type { WriterLock } from "#src/editor/session/ports.ts";

type LockHandle = NonNullable<Awaited<ReturnType<WriterLock["acquire"]>>>;

/**
 * Lets only one tab at a time write a design. Uses the Web Locks API, which releases a lock if its tab closes or
 * crashes. Without that API, every tab can write, but each save detects revision conflicts, so both tabs' versions are
 * preserved.
 */
export function createWriterLock(locks: LockManager | undefined): WriterLock {
  return {
    acquire(designId, takeOver) {
      if (locks === undefined) return Promise.resolve({ release: () => {}, lost: new Promise<void>(() => {}) });
      return new Promise<LockHandle | null>((resolve, reject) => {
        const { promise: released, resolve: release } = Promise.withResolvers<void>();
        const { promise: lost, resolve: signalLockLost } = Promise.withResolvers<void>();
        let isHeld = false;
        locks
          .request(`plimsoll-design:${designId}`, takeOver ? { steal: true } : { ifAvailable: true }, (lock) => {
            if (lock === null) {
              resolve(null);
              return undefined;
            }
            isHeld = true;
            resolve({ release, lost });
            return released;
          })
          // The request rejects if another tab steals the lock while this tab holds it.
          .catch((error: unknown) => {
            if (isHeld) signalLockLost();
            else reject(error instanceof Error ? error : new Error(String(error)));
          });
      });
    },
  };
}
