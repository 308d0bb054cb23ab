import type { ReactNode } from "react";
import { useAction } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";

/** A text button for an action. It's hidden while the action is unavailable. */
export function ActionLabel({ id, children }: { readonly id: string; readonly children?: string }): ReactNode {
  const found = useAction(id);
  return (
    found?.disabledReason === null && (
      <Button size="small" variant="quiet" data-action={id} onClick={found.action.run}>
        {children ?? found.action.name}
      </Button>
    )
  );
}
