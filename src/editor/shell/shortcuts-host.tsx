import { Suspense } from "react";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";

const LazyDialog = lazyComponent(async () => (await import("./shortcuts-dialog.tsx")).ShortcutsDialog, FailedOverlay);

/** Loads the list of keyboard shortcuts when it first opens. */
export function ShortcutsHost({ open, onClose }: { readonly open: boolean; readonly onClose: () => void }) {
  return <Suspense>{open && <LazyDialog onClose={onClose} />}</Suspense>;
}
