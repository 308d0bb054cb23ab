import { startWorker } from "../workers/client/start-worker.ts";
import workerUrl from "./local-backup.worker.ts?worker&url";
import type { LocalBackupWorker } from "./local-backups.ts";

export function startLocalBackupWorker(): LocalBackupWorker {
  return startWorker(workerUrl, { type: "module", name: "second-copies" });
}
