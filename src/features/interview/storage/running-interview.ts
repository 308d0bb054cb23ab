import { succeed } from "#src/core/util/result.ts";
import type { Connection } from "#src/editor/storage/connection.ts";
import { openLocalBackupFolder } from "#src/editor/storage/local-backup-files.ts";

/**
 * Returns the ID of a design's active interview. This function is in a separate module because it runs whenever a
 * design opens.
 */
export async function findRunningInterviewId(connection: Connection, designId: string): Promise<string | null> {
  const found = await connection.read(async ({ interviews }) =>
    succeed(await interviews.where("boardId").equals(designId).primaryKeys()),
  );
  return found.ok ? (found.value[0] ?? null) : null;
}

export const interviewBackupFolder = (create: boolean) => openLocalBackupFolder(create, "interview-copies-1");

/** Lets the home page load the interview code only if the database or the local backup has an interview. */
export async function countInterviews(connection: Connection): Promise<number> {
  const counted = await connection.read(async ({ interviews }) => succeed(await interviews.count()));
  if (counted.ok && counted.value > 0) return counted.value;
  const firstBackup = await interviewBackupFolder(false)
    .then((folder) => folder?.keys().next())
    .catch(() => undefined);
  return firstBackup?.done === false ? 1 : 0;
}

/** Returns text that changes if an interview is added or removed, gets an event, or runs. */
export async function readInterviewsVersion(connection: Connection): Promise<string> {
  const read = await connection.read(async ({ interviews, interviewEvents }) => {
    const rows = (await interviews.toArray()).map(({ id, boardId, elapsedMs }) => `${id} ${boardId} ${elapsedMs}`);
    return succeed(`${rows.join()} ${await interviewEvents.count()}`);
  });
  return read.ok ? read.value : "";
}
