import type { ReactElement } from "react";
import type { Design, Position } from "#src/core/design/document.ts";
import type { ToastMessage } from "#src/editor/widgets/toast.tsx";

/** Everything that the user drops, pastes, or selects at one time. */
export interface ImportInput {
  readonly files?: readonly File[];
  readonly folders?: readonly FileSystemDirectoryEntry[];
  readonly text?: string;
  /** The drop position in client pixels. */
  readonly position?: Position;
}

/** The application's side of an import. */
export interface ImportHost {
  readonly onAdd: (design: Design) => void;
  readonly onAddBackup: (file: File) => Promise<void>;
  readonly showToast: (toast: ToastMessage) => void;
  readonly chooseFiles: () => void;
  /** Shows a dialog or a progress panel. Returns a function that removes it. */
  readonly show: (overlay: ReactElement) => () => void;
  /** Set while a preview is open, which then receives all further input. */
  mergeIntoPreview: ((input: ImportInput) => void) | null;
}
