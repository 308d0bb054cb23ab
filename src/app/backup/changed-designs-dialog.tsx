import { useId, useState } from "react";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { describeSavedDesign } from "#src/editor/shared/backup-text.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { navigate } from "../route.ts";
import styles from "./changed-designs-dialog.module.css";
import type { ChangedDesign, RestoreOutcome } from "./restore-backup.ts";

interface ChangedDesignsDialogProps extends RestoreOutcome {
  readonly onClose: () => void;
}

/** Offers the backed-up version of each design that has changed since the backup. */
export function ChangedDesignsDialog({ message, changed, onClose }: ChangedDesignsDialogProps) {
  return (
    <Dialog
      open
      onClose={onClose}
      title={`${formatQuantity(changed.length, "design")} ${changed.length === 1 ? "differs" : "differ"} from the backup`}
      description={`${message} A backed-up version is restored as a copy, so your current version doesn't change.`}
      footer={<Button onClick={onClose}>Done</Button>}
    >
      <ul className={styles["designs"]}>
        {changed.map((design) => (
          <DesignRow key={design.current.id} design={design} onClose={onClose} />
        ))}
      </ul>
    </Dialog>
  );
}

function DesignRow({ design, onClose }: { readonly design: ChangedDesign; readonly onClose: () => void }) {
  const nameId = useId();
  const [copyId, setCopyId] = useState(design.copyId);
  const [error, setError] = useState<string | null>(null);
  function restoreOrOpen(): void {
    if (copyId === null) design.restoreCopy().then(setCopyId, (cause: Error) => setError(cause.message));
    else {
      onClose();
      navigate({ screen: "design", id: copyId });
    }
  }
  return (
    <li>
      <strong id={nameId}>{design.current.name}</strong>
      <Button aria-describedby={nameId} onClick={restoreOrOpen}>
        {copyId === null ? "Restore as copy" : "Open copy"}
      </Button>
      <dl>
        <dt>Current</dt>
        <dd>{describeSavedDesign(design.current)}</dd>
        <dt>Backup</dt>
        <dd>{describeSavedDesign(design.backedUp)}</dd>
      </dl>
      <p role="status">{copyId !== null ? "Restored as a copy." : error && `Restore failed: ${error}`}</p>
    </li>
  );
}
