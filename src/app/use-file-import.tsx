import { Fragment, type ReactElement, type ReactNode, useCallback, useEffect, useMemo, useState } from "react";
import { kindDirectory } from "#library/catalog.ts";
import { fitRates } from "#src/analysis/editing/rates/fit-rates.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { imageDropHandlerOf, importTextEvent, mainImportFormats } from "#src/editor/shared/import-request.ts";
import { chooseFiles } from "#src/editor/widgets/choose-files.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { decodeFileText } from "#src/io/decode-file-text.ts";
import styles from "./application.module.css";
import type { ImportHost, ImportInput } from "./import/import-host.ts";
import { currentSession } from "./services.ts";

interface FileImport {
  readonly chooseFiles: () => void;
  /** The drop hint and the dialogs of running imports. */
  readonly element: ReactNode;
}

const hasFiles = (event: DragEvent): boolean => event.dataTransfer?.types.includes("Files") === true;

/** The browser clears `items` when the event ends, so this must run in the handler. */
function droppedInput({ dataTransfer, clientX: x, clientY: y }: DragEvent): ImportInput {
  const files: File[] = [];
  const folders: FileSystemDirectoryEntry[] = [];
  for (const item of dataTransfer?.items ?? []) {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory === true) folders.push(entry as FileSystemDirectoryEntry);
    else if (file !== null) files.push(file);
  }
  return { files, folders, position: { x, y } };
}

/** Returns the pasted text, unless it's meant for a text field or a dialog. Several lines never fit in quick add. */
function pastedText({ clipboardData }: ClipboardEvent): string {
  const text = clipboardData?.getData("text/plain").trim() ?? "";
  const field = document.activeElement?.closest("input, textarea, dialog") ?? null;
  return field === null || (field.hasAttribute("data-imports-pasted-files") && text.includes("\n")) ? text : "";
}

function startImport(input: ImportInput, host: ImportHost): void {
  if (host.mergeIntoPreview !== null) host.mergeIntoPreview(input);
  else void importInput(input, host);
}

async function importInput(input: ImportInput, host: ImportHost): Promise<void> {
  const design = await readSmallDesign(input);
  if (design !== null) host.onAdd(design);
  else await (await import("./import/run-import.tsx")).runImport(input, host);
}

/** The page reads a file of this size in less time than the import worker takes to start. */
const maxSmallDesignBytes = 100_000;

/** Returns null unless the input is one small design file without errors or notes. The importer reports those. */
async function readSmallDesign({ files = [], folders = [] }: ImportInput): Promise<Design | null> {
  const [file] = files;
  if (file === undefined || files.length + folders.length > 1) return null;
  if (!/\.plimsoll[^.]*\.json$/.test(file.name) || file.size > maxSmallDesignBytes) return null;
  const bytes = await file.bytes().catch(() => null);
  const read = readDesignFile((bytes && decodeFileText(bytes)) ?? "", kindDirectory);
  return read.ok && (read.notes ?? []).length === 0 ? fitRates(read.value) : null;
}

function describeDrop({ dataTransfer }: DragEvent, host: ImportHost): string {
  if (host.mergeIntoPreview !== null) return "Drop to merge into this import";
  const areImages = [...(dataTransfer?.items ?? [])].every(({ type }) => type.startsWith("image/"));
  return areImages && imageDropHandlerOf(currentSession()) !== null
    ? "Drop to add the image"
    : `Drop to import ${mainImportFormats}, a load test result, or a Plimsoll file`;
}

let overlayCount = 0;

/**
 * Imports the files that the user selects, pastes, or drops on the window, and text that's pasted on the home page.
 * The importer loads on first use.
 */
export function useFileImport(
  onAdd: (design: Design) => void,
  onAddBackup: (file: File) => Promise<void>,
  isHome: boolean,
): FileImport {
  const [overlays, setOverlays] = useState<readonly ReactElement[]>([]);
  const [dropHint, setDropHint] = useState<string | null>(null);
  const showToast = useToast();
  const host = useMemo((): ImportHost => {
    const self: ImportHost = {
      onAdd,
      onAddBackup,
      showToast,
      mergeIntoPreview: null,
      chooseFiles: () => chooseFiles((files) => startImport({ files }, self)),
      show(content) {
        overlayCount += 1;
        const overlay = <Fragment key={overlayCount}>{content}</Fragment>;
        setOverlays((shown) => [...shown, overlay]);
        return () => setOverlays((shown) => shown.filter((other) => other !== overlay));
      },
    };
    return self;
  }, [onAdd, onAddBackup, showToast]);

  useEffect(() => {
    const abort = new AbortController();
    const { signal } = abort;
    let dragDepth = 0;
    const onDrag = (type: `drag${"enter" | "leave" | "over"}` | "drop", listener: (event: DragEvent) => void) =>
      window.addEventListener(type, (event) => hasFiles(event) && listener(event), { signal });
    onDrag("dragenter", (event) => {
      dragDepth += 1;
      setDropHint(describeDrop(event, host));
    });
    onDrag("dragleave", () => {
      dragDepth = Math.max(0, dragDepth - 1);
      if (dragDepth === 0) setDropHint(null);
    });
    // Prevent the browser from navigating to the dropped file.
    onDrag("dragover", (event) => event.preventDefault());
    onDrag("drop", (event) => {
      event.preventDefault();
      dragDepth = 0;
      setDropHint(null);
      startImport(droppedInput(event), host);
    });
    const onPaste = (event: ClipboardEvent) => {
      // The canvas handles images.
      const files = [...(event.clipboardData?.files ?? [])].filter((file) => !file.type.startsWith("image/"));
      const text = isHome ? pastedText(event) : "";
      if (files.length === 0 && text === "") return;
      event.preventDefault();
      startImport(files.length > 0 ? { files } : { text }, host);
    };
    window.addEventListener("paste", onPaste, { signal });
    const onText = (event: Event) => event instanceof CustomEvent && startImport({ text: event.detail }, host);
    window.addEventListener(importTextEvent, onText, { signal });
    return () => abort.abort();
  }, [host, isHome]);

  // A popover appears above an open dialog.
  const showAboveDialogs = useCallback((hint: HTMLElement | null) => hint?.showPopover?.(), []);
  const element = (
    <>
      {overlays}
      {dropHint !== null && (
        <div ref={showAboveDialogs} popover="manual" className={styles["drop"]}>
          {dropHint}
        </div>
      )}
    </>
  );
  return { chooseFiles: host.chooseFiles, element };
}
