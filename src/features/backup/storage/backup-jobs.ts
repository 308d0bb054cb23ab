import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { startWorker } from "#src/editor/workers/client/start-worker.ts";
import { runWorkerJob } from "#src/editor/workers/client/worker-client.ts";
import type {
  BackupItem,
  BackupReaderMessage,
  BackupReaderRequest,
  BackupWriterMessage,
  BackupWriterRequest,
  WrittenBackup,
} from "./backup-messages.ts";
import writerUrl from "./write-backup.worker.ts?worker&url";

const defaultReason = "the worker stopped unexpectedly";

type ProgressListener = (done: number, total: number) => void;

/**
 * Writes all designs in this browser to one file. A failure result has an error message. Rejects if `signal` aborts.
 */
export function writeBackup(
  goals: BackupWriterRequest["goals"],
  onProgress: ProgressListener,
  signal: AbortSignal,
): Promise<Result<WrittenBackup, string>> {
  return runWorkerJob<BackupWriterMessage, Result<WrittenBackup, string>>({
    startWorker: () => startWorker(writerUrl, { type: "module", name: "backup-writer" }),
    request: { goals } satisfies BackupWriterRequest,
    signal,
    defaultReason,
    onMessage(message, finish) {
      if (message.type === "progress") onProgress(message.done, message.total);
      else finish(message.type === "written" ? succeed(message.backup) : fail(message.message));
    },
  });
}

/** Passes a backup's designs and then its interviews to `onItem`, one at a time. A failure result has an error message. */
export function readBackup<Recording>(
  readerUrl: string,
  file: Blob,
  onItem: (item: BackupItem<Recording>) => Promise<void>,
  onProgress: ProgressListener,
  signal: AbortSignal,
): Promise<Result<null, string>> {
  let total = 0;
  let done = 0;
  return runWorkerJob({
    startWorker: () => startWorker(readerUrl, { type: "module", name: "backup-reader" }),
    request: { type: "open", file } satisfies BackupReaderRequest,
    signal,
    defaultReason,
    async onMessage(message: BackupReaderMessage<Recording>, finish, send) {
      if (message.type === "refused") return finish(fail(message.problems[0]?.message ?? defaultReason));
      if (message.type === "opened") total = message.count;
      else {
        await onItem(message);
        done += 1;
      }
      onProgress(done, total);
      if (done < total) return send({ type: "next" } satisfies BackupReaderRequest);
      return finish(succeed(null));
    },
  });
}
