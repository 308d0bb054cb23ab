import { useEffect, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { DesignStorage, SavedVersion, StorageError } from "#src/editor/session/ports.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { ProblemList } from "#src/editor/shared/problem-list.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import styles from "./designs.module.css";
import { formatSavedTime } from "./saved-time.ts";

interface DesignLoadErrorProps {
  readonly id: string;
  readonly problem: StorageError;
  readonly storage: DesignStorage;
  readonly onHome: () => void;
  readonly onAdd: (design: Design) => void;
}

const titles: Readonly<Record<StorageError["code"], string>> = {
  "not-found": "Design not found in this browser",
  conflict: "This design was changed in another tab",
  quota: "Browser storage is full",
  "newer-version": "This design requires a newer version of Plimsoll",
  unreadable: "Can't read this design",
  unavailable: "Browser storage is unavailable",
  refused: "Can't open this design",
};

/** Replaces the editor if a saved design fails to load. It doesn't modify the stored record. */
export function DesignLoadError({ id, problem, storage, onHome, onAdd }: DesignLoadErrorProps) {
  const [snapshots, setSnapshots] = useState<readonly SavedVersion[]>([]);
  const [failed, setFailed] = useState<ReadonlySet<number>>(new Set());
  useEffect(() => onResolved(storage.snapshots(id), (found) => found.ok && setSnapshots(found.value)), [storage, id]);

  async function openSnapshot({ revision, savedAtMs }: SavedVersion): Promise<void> {
    const loaded = await storage.loadSnapshot(id, revision);
    if (loaded.ok) onAdd({ ...loaded.value, name: `${loaded.value.name} (saved ${formatSavedTime(savedAtMs)})` });
    else setFailed((before) => new Set(before).add(revision));
  }

  return (
    <main className={styles["unopened"]}>
      <h1>{titles[problem.code]}</h1>
      <p>{problem.message}</p>
      <div className={styles["row"]}>
        {problem.code === "unreadable" && (
          <Button variant="primary" onClick={() => download(fileName(id, "txt"), problem.text, "text/plain")}>
            Download raw data
          </Button>
        )}
        <Button onClick={() => location.reload()}>Try again</Button>
        <Button onClick={onHome}>All designs</Button>
      </div>
      {problem.code === "unreadable" && <ProblemList problems={problem.problems} />}
      {snapshots.length > 0 && (
        <section>
          <h2>Version history</h2>
          <ul className={styles["problems"]}>
            {snapshots.map((snapshot) => (
              <li key={snapshot.revision} className={styles["row"]}>
                <span>
                  {snapshot.name ?? `Version ${snapshot.revision}`}, saved {formatSavedTime(snapshot.savedAtMs)}
                </span>
                {failed.has(snapshot.revision) ? (
                  <span>Also unreadable</span>
                ) : (
                  <Button size="small" onClick={() => void openSnapshot(snapshot)}>
                    Open as a new design
                  </Button>
                )}
              </li>
            ))}
          </ul>
        </section>
      )}
    </main>
  );
}
