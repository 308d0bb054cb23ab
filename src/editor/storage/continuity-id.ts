import { succeed, valueOrNull } from "#src/core/util/result.ts";
import type { Connection } from "./connection.ts";
import type { PlimsollDatabase } from "./database.ts";

/**
 * The ID is a row of the `editing` table, so it disappears with the database, and also before versions are deleted to
 * free up space. No design has this key.
 */
const key = ":continuity";

/**
 * Returns an ID that stays the same until the database might have lost a design or a version. Returns null if the ID
 * can't be stored.
 */
export async function ensureContinuityId(connection: Connection): Promise<string | null> {
  const ensured = await connection.write((database) =>
    database.transaction("rw", database.editing, async () => {
      const stored = await database.editing.get(key);
      if (stored !== undefined) return succeed(stored.text);
      const text = crypto.randomUUID();
      await database.editing.put({ designId: key, revision: 0, text });
      return succeed(text);
    }),
  );
  return valueOrNull(ensured);
}

/** Call this if the database has lost a design or a save. */
export function clearContinuityId(database: PlimsollDatabase): Promise<void> {
  return database.editing.delete(key);
}
