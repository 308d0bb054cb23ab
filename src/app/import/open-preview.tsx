import { hasTraffic } from "#src/analysis/compile/journey-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { ImportDialog, type UpdateOffer } from "#src/editor/import/import-dialog.tsx";
import { createImportDraft, type ImportDraftOptions } from "#src/editor/import/import-draft.ts";
import { fileNameOf } from "#src/editor/import/import-text.ts";
import type { NoticeAction, Session } from "#src/editor/session/session.ts";
import { startTracing } from "#src/editor/shared/journeys/trace-state.ts";
import { refitDiagram } from "#src/editor/shared/refit-diagram.ts";
import { readHostedRoom } from "../collaboration/hosted-rooms.ts";
import { currentSession } from "../services.ts";
import type { UpdateTarget } from "./find-update-target.ts";
import type { ImportHost } from "./import-host.ts";
import { listInputFiles } from "./list-input-files.ts";

interface PreviewOptions extends Omit<ImportDraftOptions, "openDesign" | "redrawImage"> {
  readonly target: UpdateTarget | null;
}

/** Opens the preview, which then owns the engine. Returns the reason if the files give no design. */
export async function openPreview(host: ImportHost, { target, ...options }: PreviewOptions): Promise<string | null> {
  const draft = createImportDraft({
    ...options,
    openDesign: () => target?.editableDesign() ?? null,
    redrawImage: async (image) =>
      (await import("#src/editor/canvas/images/read-icon-image.ts")).redrawEmbeddedImage(image),
  });
  if ((await draft.finish()) === null) return draft.store.getState().error;

  const canFill = (): boolean => isEmpty(target?.editableDesign() ?? null);
  let isOpen = true;
  function close(): void {
    isOpen = false;
    host.mergeIntoPreview = null;
    removeEventListener("hashchange", close);
    hide();
    draft.close();
  }

  async function confirm(): Promise<void> {
    const built = await draft.finish();
    if (built === null || !isOpen) return;
    const { isUpdate, summary } = draft.store.getState();
    const name = fileNameOf(summary.paths[0] ?? "");
    close();
    if (target === null || !(isUpdate || canFill())) host.onAdd(built.design);
    else if (!applyToOpenDesign(target.session, `${isUpdate ? "Update from" : "Import"} ${name}`, built.design)) return;
    else if (isUpdate) target.session.notify("info", `Updated the design from ${name}.`, undoAction(target.session));
    if (!isUpdate && hasTraffic(built.design)) offerToTrace(host, name);
  }

  const hide = host.show(
    <ImportDialog
      draft={draft}
      offer={target === null || canFill() ? null : offerOf(target)}
      onChooseFiles={host.chooseFiles}
      onConfirm={() => void confirm()}
      onCancel={close}
    />,
  );
  host.mergeIntoPreview = (input) =>
    void listInputFiles(input).then(({ files, notice }) => draft.addFiles(files, notice));
  // The Back button closes the open design.
  if (target !== null) addEventListener("hashchange", close);
  return null;
}

/** A new design's session opens after the toast appears, so the action looks it up. */
function offerToTrace(host: ImportHost, name: string): void {
  host.showToast({
    message: `Imported ${name}. If a route is wrong, trace it.`,
    actionLabel: "Trace path",
    onAction: () => {
      const session = currentSession();
      if (session !== null) startTracing(session);
    },
  });
}

/** An import fills an empty design, which would otherwise be left behind. */
function isEmpty(design: Design | null): boolean {
  if (design === null) return false;
  const { requirements, ...others } = design;
  const hasRecords = Object.values(others).some((value) => value instanceof Map && value.size > 0);
  return !hasRecords && !hasKeys(requirements);
}

function offerOf({ session, refusal }: UpdateTarget): UpdateOffer {
  const { design, designId, saveState } = session.getState();
  return refusal !== null
    ? { refusal }
    : { design, isShared: saveState.state === "lent" || readHostedRoom(designId) !== null };
}

function applyToOpenDesign(session: Session, label: string, design: Design): boolean {
  // The import replaces the stored design, even if a view is open.
  const current = session.getDesign();
  const name = current.name === defaultDesignName ? design.name : current.name;
  // The first rate opens the analysis pane only if metrics aren't hidden.
  if (!hasTraffic(current) && hasTraffic(design)) session.setMetricsVisibility("auto");
  const isApplied = session.runOrNotify(label, () => succeed({ ...current, ...design, name }), null);
  if (isApplied) refitDiagram(session);
  return isApplied;
}

function undoAction(session: Session): NoticeAction {
  const { revision } = session.getState();
  // After another edit, Undo would revert that edit instead.
  return { label: "Undo", run: () => session.getState().revision === revision && session.undo() };
}
