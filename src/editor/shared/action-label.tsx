import type { ReactNode } from "react";
import { useAction } from "#src/editor/ui-store/use-session.ts";
import { Button, type ButtonProps } from "#src/editor/widgets/button.tsx";

/** A text button for an action. It's hidden while the action is unavailable. */
export function ActionLabel({ id, children, ...props }: ButtonProps & { readonly id: string }): ReactNode {
  const found = useAction(id);
  return (
    found?.disabledReason === null && (
      <Button size="small" variant="quiet" data-action={id} {...props} onClick={found.action.run}>
        {children ?? found.action.name}
      </Button>
    )
  );
}
