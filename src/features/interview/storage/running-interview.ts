import { succeed } from "#src/core/util/result.ts";
import type { Connection } from "#src/editor/storage/connection.ts";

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

/** Returns text that changes if an interview is added or removed, gets an event, or runs. */
export async function readInterviewsVersion(connection: Connection): Promise<string> {
  const read = await connection.read(async ({ interviews, interviewEvents }) => {
    const rows = (await interviews.toArray()).map(({ id, boardId, elapsedMs }) => `${id} ${boardId} ${elapsedMs}`);
    return succeed(`${rows.join()} ${await interviewEvents.count()}`);
  });
  return read.ok ? read.value : "";
}
