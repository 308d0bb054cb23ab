import { type RefObject, useEffect, useMemo, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import type { DesignStorage, DesignSummary, StorageResult, WriterLock } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { type Renaming, startRenaming } from "./start-renaming.ts";

/** How long list updates are delayed while the user navigates away from the home page. */
const navigationDelayMs = 1000;

/**
 * Returns the saved designs, or null until they load. Updates when any tab changes them.
 *
 * @param isLeaving True while a new design is opening. Its card would otherwise shift the layout for one frame.
 */
export function useDesigns(storage: DesignStorage, isLeaving: RefObject<boolean>): readonly DesignSummary[] | null {
  const [designs, setDesigns] = useState<readonly DesignSummary[] | null>(null);
  useEffect(
    () =>
      storage.watch((all) => (isLeaving.current ? setTimeout(setDesigns, navigationDelayMs, all) : setDesigns(all))),
    [storage, isLeaving],
  );
  return designs;
}

export interface DesignCommands {
  startRenaming(design: DesignSummary): Renaming;
  duplicate(design: DesignSummary): void;
  trash(design: DesignSummary): void;
  restore(design: DesignSummary): void;
  remove(design: DesignSummary): void;
  downloadFile(design: DesignSummary): void;
}

const openElsewhereMessage = (name: string): string => `"${name}" is open in another tab. Change it there.`;

/** Returns the commands that act on a saved design without opening it. Errors appear in a toast. */
export function useDesignCommands(
  storage: DesignStorage,
  lock: WriterLock,
  currentWording: Session["currentWording"],
): DesignCommands {
  const showToast = useToast();
  return useMemo(() => {
    async function reportFailure(work: Promise<StorageResult<unknown>>): Promise<boolean> {
      const outcome = await work;
      if (!outcome.ok) showToast({ message: outcome.problem.message, tone: "over" });
      return outcome.ok;
    }

    /**
     * Runs `work` with the design's writer lock. Fails if another tab has the design open, to prevent conflicting
     * edits.
     */
    async function withWriterLock(
      design: DesignSummary,
      work: () => Promise<StorageResult<unknown>>,
    ): Promise<boolean> {
      const heldLock = await lock.acquire(design.id, false);
      if (heldLock === null) {
        showToast({ message: openElsewhereMessage(design.name), tone: "over" });
        return false;
      }
      const isDone = await reportFailure(work());
      heldLock.release();
      return isDone;
    }

    async function trash(design: DesignSummary): Promise<void> {
      if (!(await withWriterLock(design, () => storage.trash(design.id)))) return;
      showToast({
        message: `Moved "${design.name}" to the trash.`,
        actionLabel: "Undo",
        onAction: () => void reportFailure(storage.restore(design.id)),
      });
    }

    async function exportFile(design: Design, name: string): Promise<void> {
      const notify: Session["notify"] = (_tone, message) => void showToast({ message, tone: "over" });
      // A static import would add the analysis engine to the home page.
      const exporter = await import("#src/editor/shared/download-design-file.ts").catch(() => null);
      if (exporter === null) notify("problem", "The export couldn't be loaded. Reload the page and try again.");
      else await exporter.downloadDesignFile({ currentWording, notify }, design, name);
    }

    async function downloadFile(design: DesignSummary): Promise<void> {
      const loaded = await storage.load(design.id);
      if (loaded.ok) await exportFile(loaded.value.design, design.name);
      else if (loaded.problem.code === "unreadable") download(fileName(design.name, "txt"), loaded.problem.text);
      else showToast({ message: loaded.problem.message, tone: "over" });
    }

    return {
      startRenaming: ({ id, name }) =>
        startRenaming(id, storage, lock, (problem) =>
          showToast({ message: problem?.message ?? openElsewhereMessage(name), tone: "over" }),
        ),
      duplicate: (design) => void reportFailure(storage.duplicate(design.id)),
      trash: (design) => void trash(design),
      restore: (design) => void reportFailure(storage.restore(design.id)),
      remove: (design) => void withWriterLock(design, () => storage.remove(design.id)),
      downloadFile: (design) => void downloadFile(design),
    };
  }, [storage, lock, currentWording, showToast]);
}
