import { type ReactNode, useEffect } from "react";
import type { Position } from "#src/core/design/document.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { ChosenFile, FileOutcome, ImportEngine } from "#src/editor/import/import-engine.ts";
import { describeWorkerFailure, fileNameOf, pastedTextPath } from "#src/editor/import/import-text.ts";
import { ProblemsDialog } from "#src/editor/import/problems-dialog.tsx";
import { imageDropHandlerOf, isImageFile } from "#src/editor/shared/import-request.ts";
import { ProblemList } from "#src/editor/shared/problem-list.tsx";
import { showTextPane } from "#src/editor/ui-store/text-pane-state.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { ProgressBar } from "#src/editor/widgets/progress-bar.tsx";
import { createRpcWorker } from "#src/editor/workers/client/rpc-worker.ts";
import { isBackup } from "#src/features/backup/model/read-backup.ts";
import { checkFileSize } from "#src/io/import/size-limits.ts";
import { detectInterviewFormat, scannedBytes } from "#src/io/interview-format.ts";
import { titleIn } from "#src/io/with-wording.ts";
import styles from "../application.module.css";
import { currentSession } from "../services.ts";
import workerUrl from "../workers/import.worker.ts?worker&url";
import { askForParentFolder } from "./ask-for-parent-folder.tsx";
import { findUpdateTarget } from "./find-update-target.ts";
import type { ImportHost, ImportInput } from "./import-host.ts";
import { listInputFiles } from "./list-input-files.ts";

/** A design file opens sooner than this, so its import shows no progress. */
const progressDelayMs = 600;

/**
 * Imports everything that the user provides at one time. Designs, backups, and recordings open directly and never
 * overwrite existing data, and the files of other tools open one preview.
 */
export async function runImport(input: ImportInput, host: ImportHost): Promise<void> {
  const others: File[] = [];
  for (const file of input.files ?? []) if (!(await importArchive(file, host))) others.push(file);
  const name = describeInput({ ...input, files: others });
  if (name === null) return;

  const engine: ImportEngine = createRpcWorker(workerUrl, "import");
  const abort = new AbortController();
  const cancel = (): void => {
    abort.abort();
    engine.dispose();
    hideProgress();
  };
  let hideProgress = (): void => clearTimeout(timer);
  const timer = setTimeout(() => {
    hideProgress = host.show(<ImportProgress text={`Reading ${name}…`} onCancel={cancel} />);
  }, progressDelayMs);
  const showError = (title: string, content: ReactNode): void => {
    if (!abort.signal.aborted) showDialog(host, `Can't import ${title}`, content);
  };

  let isEngineInUse = false;
  try {
    const [listed, target] = await Promise.all([
      listInputFiles({ ...input, files: others }, abort.signal),
      findUpdateTarget(),
    ]);
    if (abort.signal.aborted) return;
    let { files } = listed;
    if (files.length === 0) return showError(name, <p>It has no design, diagram, deployment, or trace files.</p>);
    const readFiles = () => engine.call("read", { files, openDesign: target?.editableDesign() ?? null });
    let read = await readFiles();
    while (read.ok && !abort.signal.aborted) {
      const reply = await askForParentFolder(host, files, read.value, hideProgress);
      if (reply === "cancel") return;
      if (reply === "continue") break;
      files = reply;
      read = await readFiles();
    }
    if (!read.ok) return showError(name, <p>{describeWorkerFailure(read.problem)}</p>);

    if (abort.signal.aborted) return;

    const openedPaths = new Set(read.value.flatMap((outcome) => (outcome.type === "design" ? [outcome.path] : [])));
    for (const outcome of read.value) if (outcome.type === "design") openDesign(outcome, host, input.text);
    const failed = read.value.filter((outcome) => outcome.type === "error");
    const errors = failed.filter(({ isLoadTest }) => isLoadTest !== true);
    const results = files.filter(({ path }) => failed.some((outcome) => outcome.isLoadTest && outcome.path === path));
    if (results.length > 0) {
      const { openLoadTests } = await import("./open-load-tests.tsx");
      const resultFiles = results.map(({ path, file }) =>
        path === pastedTextPath ? new File([file], "pasted text") : file,
      );
      // Opening a design closes the one that the results could have calibrated.
      openLoadTests(resultFiles, input.position, openedPaths.size === 0 ? target : null, host);
    }
    const [error] = addImagesToCanvas(errors, files, input.position);
    if (error !== undefined && !(error.path === pastedTextPath && (await importTextSyntax(input.text ?? "", host))))
      showError(quoteFileName(error.path), <ProblemList problems={error.problems} hasAdvice={error.hasAdvice} />);

    const graph = read.value.find((outcome) => outcome.type === "graph");
    if (graph === undefined) return;
    const { openPreview } = await import("./open-preview.tsx");
    if (abort.signal.aborted) return;
    const problem = await openPreview(host, {
      engine,
      summary: graph.summary,
      files: files.filter(({ path }) => !openedPaths.has(path)),
      notice: listed.notice,
      // Opening a design closes the one that the import could have updated.
      target: openedPaths.size === 0 ? target : null,
    });
    isEngineInUse = problem === null;
    if (problem !== null) showError(name, <p>{problem}</p>);
  } finally {
    hideProgress();
    if (!isEngineInUse) engine.dispose();
  }
}

const quoteFileName = (path: string): string => (path === pastedTextPath ? "the pasted text" : `"${fileNameOf(path)}"`);

/** Returns null if there's nothing to import. */
function describeInput({ files = [], folders = [], text }: ImportInput): string | null {
  const [first, ...others] = [...folders, ...files];
  if (first === undefined) return text === undefined ? null : quoteFileName(pastedTextPath);
  return others.length === 0 ? `"${first.name}"` : formatQuantity(others.length + 1, "file");
}

function showDialog(host: ImportHost, title: string, content: ReactNode): void {
  const close = host.show(
    <ProblemsDialog title={title} onClose={() => close()}>
      {content}
    </ProblemsDialog>,
  );
}

/** Imports a backup, an interview recording, or an interview question. Returns false for any other file. */
async function importArchive(file: File, host: ImportHost): Promise<boolean> {
  const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());
  if (isBackup(await bytesOf(file.slice(0, 100)))) {
    await host.onAddBackup(file);
    return true;
  }
  const ends =
    file.size <= 2 * scannedBytes ? file : new Blob([file.slice(0, scannedBytes), file.slice(-scannedBytes)]);
  if (detectInterviewFormat(await bytesOf(ends)) === null) return false;
  const { importInterviewFile } = await import("../interview/import-interview.ts");
  const tooLarge = checkFileSize(file.size);
  const problems = tooLarge === null ? await importInterviewFile(await bytesOf(file)) : [tooLarge];
  if (problems.length > 0) showDialog(host, `Can't import "${file.name}"`, <ProblemList problems={problems} />);
  return true;
}

type OutcomeOf<Type> = Extract<FileOutcome, { readonly type: Type }>;

function openDesign({ path, design, notes }: OutcomeOf<"design">, host: ImportHost, pastedText = ""): void {
  const [firstLine = "", secondLine] = design.text?.lines ?? [];
  // A pasted design file can have wording too, but then it isn't a line of the pasted text.
  const isSketch = pastedText.split("\n").some((line) => line.trim() === firstLine.trim() && line.trim() !== "");
  if (isSketch && secondLine !== undefined) {
    showTextPane();
    // In the text pane, a comment isn't a note.
    host.onAdd({ ...design, name: titleIn(firstLine) || design.name, annotations: new Map() });
  } else host.onAdd(design);
  const [note, ...others] = notes;
  if (note === undefined) return;
  const name = quoteFileName(path);
  host.showToast({
    message: others.length === 0 ? note.message : `Imported ${name} with ${notes.length} notes.`,
    actionLabel: "Show details",
    onAction: () => showDialog(host, `Import notes for ${name}`, <ProblemList problems={notes} />),
  });
}

/** Adds dropped images that contain no design to the open canvas. Returns the errors of the other files. */
function addImagesToCanvas(
  errors: readonly OutcomeOf<"error">[],
  files: readonly ChosenFile[],
  position: Position | undefined,
): readonly OutcomeOf<"error">[] {
  const addImages = imageDropHandlerOf(currentSession());
  if (addImages === null || position === undefined) return errors;
  const images = files.filter(
    ({ path, file, isFromFolder }) =>
      isFromFolder !== true && isImageFile(file) && errors.some((error) => error.path === path),
  );
  if (images.length > 0)
    addImages(
      images.map(({ file }) => file),
      position,
    );
  return errors.filter((error) => !images.some(({ path }) => path === error.path));
}

/** Text syntax has no marker, so it's the last resort for pasted text. Returns false if the text isn't a diagram. */
async function importTextSyntax(pasted: string, host: ImportHost): Promise<boolean> {
  const [{ parsePastedText }, { detectFormat, needsConversion }, { designFromText }, { cleanInput }] =
    await Promise.all([
      import("#src/io/text-syntax/parse-pasted-text.ts"),
      import("#src/io/files/identify-file.ts"),
      import("#src/editor/home/design-from-text.ts"),
      import("#src/io/clean-input.ts"),
    ]);
  const text = cleanInput(pasted);
  if (/^\s*[{[<]/.test(text) || detectFormat(text) !== null || needsConversion(text) || parsePastedText(text) === null)
    return false;
  const read = designFromText(text);
  if (read.ok) openDesign({ type: "design", path: pastedTextPath, design: read.value, notes: [] }, host, text);
  else showDialog(host, "Can't import the pasted text", <ProblemList problems={read.problem} />);
  return true;
}

/** It isn't modal, because the file can turn out to be a design, which opens without a dialog. */
function ImportProgress({ text, onCancel }: { readonly text: string; readonly onCancel: () => void }) {
  useEffect(() => {
    const onKeyDown = ({ key }: KeyboardEvent) => key === "Escape" && onCancel();
    return listen(document, "keydown", onKeyDown);
  }, [onCancel]);
  return (
    <section className={styles["backup"]} aria-label="Import progress">
      <p role="status">{text}</p>
      <ProgressBar label={text} value={null} delayMs={0} />
      <Button size="small" onClick={onCancel}>
        Cancel
      </Button>
    </section>
  );
}
