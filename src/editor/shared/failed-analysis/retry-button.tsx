import type { MouseEvent, ReactElement } from "react";
import { Button } from "#src/editor/widgets/button.tsx";

/** The button disappears with its error, so it first moves the focus to the area around it. */
export function RetryButton({ onRetry }: { readonly onRetry: () => void }): ReactElement {
  function retry({ currentTarget }: MouseEvent): void {
    currentTarget.parentElement?.closest<HTMLElement>("[tabindex]")?.focus({ preventScroll: true });
    onRetry();
  }
  return (
    <Button size="small" onClick={retry}>
      Retry
    </Button>
  );
}
