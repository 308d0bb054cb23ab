import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import type { Clock, DesignStorage } from "#src/editor/session/ports.ts";
import type { StorageHealth } from "#src/editor/session/storage-health.ts";
import { type Connection, openConnection } from "./connection.ts";
import { createDesignStorage } from "./design-storage.ts";
import type { WebStore } from "./json-item.ts";
import {
  listLocalBackupIds,
  openLocalBackupFolder,
  readLocalBackup,
  removeTombstoneFiles,
} from "./local-backup-files.ts";
import { createLocalBackups, type LocalBackupFiles } from "./local-backups.ts";
import type { TextStore } from "./name-index.ts";
import { withRecoveryNotes } from "./recovery-notes.ts";
import { startLocalBackupWorker } from "./start-local-backup-worker.ts";
import { withLocalBackups } from "./with-local-backups.ts";
import { withNamedVersionBackups } from "./with-named-version-backups.ts";

interface HealthStore {
  getState(): StorageHealth;
  setState(change: Partial<StorageHealth>): void;
}

interface BrowserStorageOptions {
  readonly kinds: KindDirectory;
  readonly clock: Clock;
  readonly health: HealthStore;
  /** Saves the open design. Called before the connection closes for an upgrade by a newer app version. */
  readonly flush: () => Promise<void>;
  /** Called if the browser might have lost its stored data, so that the open design can be saved again. */
  readonly onDataLoss: () => void;
}

/** Opens the browser's design storage and reports its status to the `health` store. */
export function openBrowserStorage({ kinds, clock, health, flush, onDataLoss }: BrowserStorageOptions): {
  readonly storage: DesignStorage;
  readonly connection: Connection;
} {
  const connection = openConnection({
    onStatus: (status) =>
      health.setState({
        connection: status.state,
        message: status.state === "unavailable" ? status.message : null,
      }),
    beforeUpgrade: flush,
    onDataLoss,
  });
  const webStore = getLocalStorage();
  health.setState({ evictsInactiveSites: evictsInactiveSites() });
  const persist = () => {
    health.setState({ promptForPersistence: null });
    void requestPersistence().then((persistence) => health.setState({ persistence }));
  };
  void checkPersistence().then((persistence) => {
    if (health.getState().persistence === "unknown") health.setState({ persistence });
    if (persistence === "not-promised" && promptsForPersistence()) health.setState({ promptForPersistence: persist });
  });
  const localBackups = createLocalBackups({ startWorker: startLocalBackupWorker, files: localBackupFiles });
  const database = createDesignStorage({
    connection,
    copies: localBackups,
    kinds,
    clock,
    generateId: () => newId(),
    names: webStore,
    channel: typeof BroadcastChannel === "undefined" ? null : new BroadcastChannel("plimsoll-designs"),
    onMissingDesigns: (missingDesigns) => health.setState({ missingDesigns }),
    onFirstSave() {
      // Users tend to block a prompt that they didn't ask for.
      if (!promptsForPersistence()) persist();
    },
  });
  const storage = withLocalBackups({
    database: withNamedVersionBackups(database, connection),
    copies: localBackups,
    kinds,
    onRestored: (designs) => health.setState({ restored: [...health.getState().restored, ...designs] }),
  });
  const withNotes = withRecoveryNotes(storage, {
    store: webStore,
    kinds,
    readImages: database.loadImages,
    onUnsavedDesigns: (unsavedDesigns) => health.setState({ unsavedDesigns }),
    onRecovered: (edits) =>
      health.setState({ recovered: [...health.getState().recovered.filter(({ id }) => id !== edits.id), edits] }),
  });
  return { storage: withNotes, connection };
}

/** Gives the main thread read and cleanup access to local backups. Only the worker can write them safely. */
const localBackupFiles: LocalBackupFiles = {
  async find(id) {
    const folder = await openLocalBackupFolder(false);
    return folder === null ? null : readLocalBackup(folder, id);
  },
  async ids() {
    const folder = await openLocalBackupFolder(false);
    return folder === null ? [] : listLocalBackupIds(folder);
  },
  async removeTombstone(id) {
    const folder = await openLocalBackupFolder(false);
    if (folder !== null) await removeTombstoneFiles(folder, id);
  },
};

/** Checks whether storage is already persistent, without prompting the user. */
async function checkPersistence(): Promise<StorageHealth["persistence"]> {
  try {
    return (await navigator.storage.persisted()) ? "promised" : "not-promised";
  } catch {
    return "unknown";
  }
}

/**
 * Returns true for Safari and all iOS browsers, except in web apps added to the Dock or Home Screen. See "7-day cap on
 * all script-writeable storage" at webkit.org/blog/10218.
 */
function evictsInactiveSites(): boolean {
  return navigator.vendor.startsWith("Apple") && !window.matchMedia("(display-mode: standalone)").matches;
}

/** Only Firefox prompts. The Permissions API can't detect that, because Chromium also reports the state "prompt". */
function promptsForPersistence(): boolean {
  return navigator.userAgent.includes("Firefox/");
}

/** Requests persistent storage, which prevents eviction. */
async function requestPersistence(): Promise<StorageHealth["persistence"]> {
  try {
    const { storage } = navigator;
    if (await storage.persisted()) return "promised";
    return (await storage.persist()) ? "promised" : "not-promised";
  } catch {
    return "unknown";
  }
}

/** Returns an unguessable random ID. `randomUUID` isn't available over plain HTTP. */
export function newId(): string {
  return crypto.getRandomValues(new Uint8Array(12)).toHex();
}

function getLocalStorage(): (TextStore & WebStore) | null {
  try {
    return window.localStorage;
  } catch {
    // The browser's settings block localStorage.
    return null;
  }
}
