import { type ReactElement, Suspense, useMemo, useState } from "react";
import type { Design } from "#src/core/design/document.ts";
import { canvasItems } from "#src/core/design/queries.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { type Action, requireEditable } from "#src/editor/session/actions.ts";
import { presentationSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { useRegisteredActions, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { FailedOverlay, lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { linkableItemOf } from "./linkable-item.ts";

const LinkIcons = lazyComponent(
  async () => (await import("./link-icons.tsx")).LinkIcons,
  () => <FailedOverlay />,
);
const LinkPicker = lazyComponent(async () => (await import("./link-picker.tsx")).LinkPicker, FailedOverlay);

const hasLinks = memoize((diagram: Design): boolean => canvasItems(diagram).some(({ link }) => link !== undefined));

/** Registers the action that sets a link, and loads the picker and the icons on demand. */
export function LinkHost(): ReactElement {
  const session = useSessionCommands();
  const isLinked = useSession(({ diagram }) => hasLinks(diagram));
  const [editedId, setEditedId] = useState<string>();
  const actions = useMemo(
    (): readonly Action[] => [
      {
        id: "edit-link",
        name: "Link to URL or view…",
        group: "edit",
        shortcuts: ["Alt+K"],
        keywords: ["hyperlink", "web page", "runbook", "drill down", "remove link"],
        disabledReason(state) {
          if (uiStore(session).get(presentationSlice) !== null) return "End the presentation first.";
          return linkableItemOf(state) ? requireEditable(state) : "Select one component, group, or note first.";
        },
        run: () => setEditedId(linkableItemOf(session.getState())?.id),
      },
    ],
    [session],
  );
  useRegisteredActions(actions);
  return (
    <>
      <Suspense>{isLinked && <LinkIcons />}</Suspense>
      <Suspense>{editedId && <LinkPicker id={editedId} onClose={() => setEditedId(undefined)} />}</Suspense>
    </>
  );
}
