import { type ReactElement, useCallback, useEffect, useState } from "react";
import type { ChosenFile, FileOutcome } from "#src/editor/import/import-engine.ts";
import { pastedTextPath } from "#src/editor/import/import-text.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { chooseFolder } from "#src/editor/widgets/choose-files.ts";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { isAbove } from "#src/io/import/paths.ts";
import styles from "./ask-for-parent-folder.module.css";
import type { ImportHost } from "./import-host.ts";
import { listInputFiles, listPickedFolder } from "./list-input-files.ts";
import { withParentFolder } from "./with-parent-folder.ts";

/** The files to read again, or what to do without them. */
type Reply = readonly ChosenFile[] | "continue" | "cancel";

/** Asks for the parent folder if it could have a module or a base that the files lack. */
export async function askForParentFolder(
  host: ImportHost,
  files: readonly ChosenFile[],
  outcomes: readonly FileOutcome[],
  onOpen: () => void,
): Promise<Reply> {
  const graph = outcomes.find((outcome) => outcome.type === "graph");
  const missing = graph?.summary.unreadSource ?? outcomes.findLast((outcome) => outcome.type === "error")?.unreadSource;
  const [first] = files;
  if (missing === undefined || first?.path === pastedTextPath) return "continue";
  if (first?.isFromFolder && !isAbove(missing)) return "continue";
  const chosen = files.filter(({ origin }) => origin === undefined);
  onOpen();
  return new Promise((resolve) => {
    const hide = host.show(
      <ParentFolderDialog
        host={host}
        chosen={chosen}
        missing={missing}
        isRetry={chosen.length < files.length}
        canContinue={graph !== undefined}
        onReply={(reply) => {
          hide();
          resolve(reply);
        }}
      />,
    );
  });
}

interface ParentFolderDialogProps {
  readonly host: ImportHost;
  readonly chosen: readonly ChosenFile[];
  readonly missing: string;
  readonly isRetry: boolean;
  readonly canContinue: boolean;
  readonly onReply: (reply: Reply) => void;
}

function ParentFolderDialog({
  host,
  chosen,
  missing,
  isRetry,
  canContinue,
  onReply,
}: ParentFolderDialogProps): ReactElement {
  const [error, setError] = useState(
    isRetry ? `Couldn't read ${missing} from that folder. Choose one further up.` : null,
  );
  const addParent = useCallback(
    async (parent: readonly ChosenFile[]): Promise<void> => {
      const merged = await withParentFolder(chosen, parent).catch(() => null);
      if (merged?.ok) onReply(merged.value);
      else setError(merged?.problem ?? "A file changed or can't be read. Cancel, and import again.");
    },
    [chosen, onReply],
  );
  useEffect(() => {
    const onDrop: ImportHost["mergeIntoPreview"] = async (input) => {
      const { files, notice } = await listInputFiles(input);
      // Part of a module would look like all of it.
      if (notice === null) await addParent(files);
      else setError("That folder is too large to drop. Select it with Choose folder.");
    };
    host.mergeIntoPreview = onDrop;
    return () => {
      if (host.mergeIntoPreview === onDrop) host.mergeIntoPreview = null;
    };
  }, [host, addParent]);
  const name = chosen[0]?.folderName ?? chosen[0]?.path;
  return (
    <Dialog
      open
      onClose={() => onReply("cancel")}
      title="Choose the parent folder"
      footer={
        <>
          <Button onClick={() => onReply("cancel")}>Cancel</Button>
          {canContinue && <Button onClick={() => onReply("continue")}>Continue without it</Button>}
          <Button variant="primary" onClick={() => chooseFolder((files) => void addParent(listPickedFolder(files)))}>
            Choose folder
          </Button>
        </>
      }
    >
      <div className={styles["content"]}>
        <p>
          “{name}” uses {missing}. Choose or drop a folder that contains both, such as the repository root. Plimsoll
          imports only “{name}” and what it uses, and your files stay on this device.
        </p>
        {error !== null && <Banner tone="over">{error}</Banner>}
      </div>
    </Dialog>
  );
}
