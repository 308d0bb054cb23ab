import type { ReactElement } from "react";
import { ShareDialog } from "#src/editor/export/share/share-dialog.tsx";
import type { ShareTabId } from "#src/editor/ui-store/pane-slices.ts";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { collaborateTab } from "#src/features/collaboration/ui/collaborate-tab.tsx";
import { inviterSlice } from "#src/features/collaboration/ui/collaboration-slice.ts";

/** Adds the collaboration tab. This is a separate module so that the tab loads in the dialog's lazy chunk. */
export function AppShareDialog({ initialTab }: { readonly initialTab: ShareTabId }): ReactElement {
  const canInvite = useUi(inviterSlice, (inviter) => inviter !== null);
  return <ShareDialog initialTab={initialTab} extraTabs={canInvite ? [collaborateTab] : []} />;
}
