import type { ReactElement } from "react";
import type { BackupFileControls, BackupFileState } from "#src/editor/session/backup-file.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";

interface EarlierBackupNoticeProps {
  readonly file: BackupFileState;
  readonly controls: BackupFileControls;
  readonly onImport: () => void;
}

/** Offers to import a backup that automatic backup won't replace. */
export function EarlierBackupNotice({ file, controls, onImport }: EarlierBackupNoticeProps): ReactElement | null {
  const importButton = (
    <Button size="small" onClick={onImport}>
      Import backup
    </Button>
  );
  if (file.state === "held") {
    const actions = (
      <>
        {importButton}
        <Button size="small" onClick={() => void controls.choose()}>
          Choose folder…
        </Button>
      </>
    );
    return (
      <Banner tone="near" title="Automatic backup is paused" actions={actions}>
        {file.name} might have designs or versions that this browser doesn't. Import it, or choose a folder for new
        backups.
      </Banner>
    );
  }
  if (!("earlierName" in file) || file.earlierName === undefined) return null;
  return (
    <Banner
      title="Your backup folder has an earlier backup"
      actions={importButton}
      onDismiss={() => void controls.dismissEarlier()}
    >
      Import {file.earlierName} to add what this browser doesn't have. New backups go to a separate file.
    </Banner>
  );
}
