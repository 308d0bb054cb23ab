import { useState } from "react";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";

interface EmptyTrashProps {
  readonly designs: readonly DesignSummary[];
  readonly onRemove: (design: DesignSummary) => void;
}

/** Permanently deletes all designs in the trash after a confirmation. */
export function EmptyTrash({ designs, onRemove }: EmptyTrashProps) {
  const [isConfirming, setIsConfirming] = useState(false);
  const count = formatQuantity(designs.length, "design");
  return (
    <>
      <Button variant="quiet" size="small" onClick={() => setIsConfirming(true)}>
        Empty trash…
      </Button>
      <ConfirmDialog
        open={isConfirming}
        title={`Permanently delete ${count}?`}
        confirmLabel={`Delete ${count}`}
        danger
        onCancel={() => setIsConfirming(false)}
        onConfirm={() => {
          setIsConfirming(false);
          for (const design of designs) onRemove(design);
        }}
      >
        This deletes all designs in the trash and their version history. You can't undo this.
      </ConfirmDialog>
    </>
  );
}
