import { createContext, useContext } from "react";
import { useStore } from "zustand";
import type { DesignStorage } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { Version, VersionHistory, VersionHistoryState } from "#src/features/versions/state/version-history.ts";

interface VersionsContextValue {
  readonly versions: VersionHistory;
  /** The editable session. */
  readonly live: Session;
  readonly storage: Pick<DesignStorage, "list" | "load">;
  readonly onClose: () => void;
}

export const VersionsContext = createContext<VersionsContextValue | null>(null);

export function useVersionsContext(): VersionsContextValue {
  const context = useContext(VersionsContext);
  if (context === null) throw new Error("useVersionsContext must be called inside a VersionsContext provider.");
  return context;
}

export function useVersions<Selected>(selector: (state: VersionHistoryState) => Selected): Selected {
  return useStore(useVersionsContext().versions.store, selector);
}

/** Returns the selected earlier version, if any. */
export function useSelectedVersion(): Version | undefined {
  return useVersions(({ versions, selectedRevision }) =>
    versions?.find(({ revision }) => revision === selectedRevision),
  );
}
