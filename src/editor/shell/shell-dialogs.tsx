import { type ReactElement, Suspense } from "react";
import { usePreload } from "#src/editor/shared/use-preload.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { CommandDialog, preloadSynonyms } from "./command-dialog.tsx";
import { FindDialog } from "./find-dialog.tsx";
import type { ShellDialog } from "./shell-actions.ts";

const ShortcutsDialog = lazyComponent(
  async () => (await import("./shortcuts-dialog.tsx")).ShortcutsDialog,
  FailedOverlay,
);

interface ShellDialogsProps {
  readonly dialog: ShellDialog | null;
  readonly onClose: () => void;
}

/** Shows the open dialog: the command palette, Find, or the list of keyboard shortcuts. */
export function ShellDialogs({ dialog, onClose }: ShellDialogsProps): ReactElement {
  usePreload(preloadSynonyms);
  const Dialog = dialog && { search: CommandDialog, find: FindDialog, help: ShortcutsDialog }[dialog];
  return <Suspense>{Dialog && <Dialog onClose={onClose} />}</Suspense>;
}
