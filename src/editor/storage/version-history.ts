import { resolveImageRefs } from "#src/core/design/file/image-refs.ts";
import { newerReleaseHint, suggestsNewerRelease } from "#src/core/design/file/newer-release.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { Connection } from "./connection.ts";
import type { DesignDatabase } from "./design-database.ts";
import { defaultSnapshotLimits } from "./snapshot-policy.ts";
import { listVersions, nameSnapshot, pruneSnapshots, readSnapshot } from "./snapshot-records.ts";
import { writeWithQuotaRetry } from "./write-with-quota-retry.ts";

interface VersionHistory extends Pick<DesignDatabase, "snapshots" | "nameSnapshot" | "loadSnapshot"> {
  /** Call this after each save. It prunes the design's old versions once every `savesBetweenPrunings` calls. */
  prunePeriodically(id: string): Promise<void>;
}

const savesBetweenPrunings = 25;

export function createVersionHistory(
  connection: Connection,
  kinds: KindDirectory,
  broadcastChange: () => void,
): VersionHistory {
  const savesSincePruning = new Map<string, number>();

  async function prunePeriodically(id: string): Promise<void> {
    const saves = (savesSincePruning.get(id) ?? 0) + 1;
    savesSincePruning.set(id, saves % savesBetweenPrunings);
    if (saves < savesBetweenPrunings) return;
    // Pruning errors are ignored, because the next pruning catches up.
    await connection.write(async (database) => {
      await pruneSnapshots(database, id, defaultSnapshotLimits);
      return succeed(null);
    });
  }

  return {
    prunePeriodically,
    snapshots: (id) => connection.read(async (database) => succeed(await listVersions(database, id))),
    async nameSnapshot(id, revision, name) {
      const named = await writeWithQuotaRetry(connection, (database) => nameSnapshot(database, id, revision, name));
      if (named.ok) broadcastChange();
      return named;
    },
    async loadSnapshot(id, revision) {
      const readResult = await connection.read((database) => readSnapshot(database, id, revision));
      if (!readResult.ok) return readResult;
      const { text, images } = readResult.value;
      const design = readStoredDesign(text, kinds);
      if (design.ok) return succeed(resolveImageRefs(design.value, images));
      const hint = design.problem.some(suggestsNewerRelease) ? ` ${newerReleaseHint}` : "";
      const message = `This version can't be read.${hint}`;
      return fail({ code: "unreadable", message, text, problems: design.problem });
    },
  };
}
