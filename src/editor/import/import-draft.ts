import { createStore, type StoreApi } from "zustand/vanilla";
import type { Question } from "#src/analysis/assumptions/questions/question.ts";
import type { Design } from "#src/core/design/document.ts";
import { definedFields, keyBy } from "#src/core/util/collections.ts";
import type { BuiltImport } from "#src/io/import/build-import.ts";
import type { ImportChoices } from "#src/io/import/import-preview.ts";
import type { ImageToRedraw } from "#src/io/import/original/embedded-images.ts";
import type { ChosenFile, FileOutcome, ImportEngine, SourceSummary } from "./import-engine.ts";
import { describeProblem, describeWorkerFailure, fileNameOf } from "./import-text.ts";

export interface GivenAnswer {
  readonly question: Pick<Question, "id" | "type" | "question">;
  readonly label: string;
  readonly text: string;
}

interface ImportDraftState {
  readonly summary: SourceSummary;
  readonly choices: ImportChoices;
  /** The confirmed answers, whose texts are `choices.statements`. */
  readonly given: readonly GivenAnswer[];
  /** An answer that's selected, but not confirmed. Importing applies it too. */
  readonly selected: GivenAnswer | null;
  /** True if the import updates the open design instead of creating one. */
  readonly isUpdate: boolean;
  /** The latest result. It's behind the choices while `isBusy` is true. */
  readonly built: BuiltImport | null;
  readonly isBusy: boolean;
  /** The reason that the current choices give no design. */
  readonly error: string | null;
  /** The reason that the last added files or selected page changed nothing. */
  readonly notice: string | null;
}

/** An import that the user hasn't confirmed. It stores nothing. */
export interface ImportDraft {
  readonly store: StoreApi<ImportDraftState>;
  readonly engine: ImportEngine;
  answer(rowId: string, value: boolean | string): void;
  setGiven(given: readonly GivenAnswer[]): void;
  /** Null clears the value. */
  setAmount(key: Exclude<keyof ImportChoices, "answers" | "statements">, value: number | null): void;
  setUpdate(isUpdate: boolean): void;
  selectPage(page: number): void;
  /** A file replaces an earlier one with the same path. */
  addFiles(files: readonly ChosenFile[], notice: string | null): void;
  /** Waits for the result of the current choices, applied to the open design as it is now. Null if there is none. */
  finish(): Promise<BuiltImport | null>;
  /** Stops the worker, which discards the files' text. */
  close(): void;
}

export interface ImportDraftOptions {
  /** It must have read `files` already. */
  readonly engine: ImportEngine;
  readonly files: readonly ChosenFile[];
  readonly summary: SourceSummary;
  readonly notice: string | null;
  /** Returns the design that the import can update, or null. Other people can edit it while the preview is open. */
  readonly openDesign: () => Design | null;
  /** Returns a PNG or JPEG in base64, or null if the browser can't display the image. */
  readonly redrawImage: (image: ImageToRedraw) => Promise<string | null>;
}

export function createImportDraft({ engine, openDesign, redrawImage, ...initial }: ImportDraftOptions): ImportDraft {
  const store = createStore<ImportDraftState>(() => ({
    summary: initial.summary,
    choices: {},
    given: [],
    selected: null,
    isUpdate: initial.summary.matchesOpenDesign,
    built: null,
    isBusy: true,
    error: null,
    notice: initial.notice,
  }));
  const { getState, setState } = store;
  let { files } = initial;
  let builtFrom: (Pick<ImportDraftState, "summary" | "choices"> & { readonly base: Design | null }) | null = null;
  let queue = Promise.resolve();
  let isClosed = false;
  const redrawn = new Map<string, string>();

  /** Runs one task at a time. Each is followed by a build, so a burst of keystrokes needs only two builds. */
  function enqueue(task?: () => Promise<void>): Promise<void> {
    setState({ isBusy: true });
    const done: Promise<void> = queue
      .then(() => (isClosed ? undefined : task?.()))
      .then(buildUntilCurrent)
      .then(() => {
        if (queue === done) setState({ isBusy: false });
      });
    queue = done;
    return done;
  }

  async function buildUntilCurrent(): Promise<void> {
    while (!isClosed) {
      const { summary, choices, isUpdate } = getState();
      const base = isUpdate ? openDesign() : null;
      if (builtFrom?.summary === summary && builtFrom.choices === choices && builtFrom.base === base) return;
      if (builtFrom?.summary !== summary) await redrawImages(summary);
      const response = await engine.call("build", { choices, base, redrawn });
      builtFrom = { summary, choices, base };
      if (!response.ok) setState({ error: describeWorkerFailure(response.problem) });
      else if (!response.value.ok) setState({ error: describeProblem(response.value.problem) });
      else setState({ built: response.value.value, error: null });
    }
  }

  async function redrawImages({ imagesToRedraw = [] }: SourceSummary): Promise<void> {
    redrawn.clear();
    for (const image of imagesToRedraw) {
      const data = await redrawImage(image);
      if (data !== null) redrawn.set(image.data, data);
    }
  }

  async function read(
    added: readonly ChosenFile[],
    page: number | undefined,
    fallbackNotice: string | null,
  ): Promise<void> {
    const merged = [...keyBy([...files, ...added], (file) => file.path).values()];
    const request = { files: merged, openDesign: openDesign(), ...definedFields({ page }) };
    const response = await engine.call("read", request);
    if (!response.ok) return setState({ notice: describeWorkerFailure(response.problem) });
    const [summary] = response.value.flatMap((outcome) => (outcome.type === "graph" ? [outcome.summary] : []));
    const notice = explainUnusedFiles(added, response.value, summary) ?? fallbackNotice;
    if (summary === undefined) return setState({ notice });
    files = merged;
    setState({ summary, notice });
  }

  function update(change: Partial<ImportDraftState>): void {
    setState(change);
    void enqueue();
  }

  function setGiven(given: readonly GivenAnswer[]): void {
    update({ given, selected: null, choices: { ...getState().choices, statements: given.map(({ text }) => text) } });
  }

  return {
    store,
    engine,
    setGiven,
    answer(rowId, value) {
      const { choices } = getState();
      update({ choices: { ...choices, answers: { ...choices.answers, [rowId]: value } } });
    },
    setAmount(key, value) {
      const { [key]: old, ...others } = getState().choices;
      if (value === (old ?? null)) return;
      setState({ choices: value === null ? others : { ...others, [key]: value } });
      // These answers state rates, which would replace the new one.
      setGiven(getState().given.filter(({ question }) => question.type !== "mix" && question.id !== "senders"));
    },
    setUpdate(isUpdate) {
      setState({ isUpdate });
      setGiven([]);
    },
    selectPage(page) {
      void enqueue(() => read([], page, null));
      setGiven([]);
    },
    addFiles: (added, notice) => void enqueue(() => read(added, getState().summary.pages?.selected, notice)),
    async finish() {
      const { given, selected } = getState();
      if (selected !== null) setGiven([...given, selected]);
      await enqueue();
      const { built, error } = getState();
      return error === null && !isClosed ? built : null;
    },
    close() {
      isClosed = true;
      engine.dispose();
    },
  };
}

function explainUnusedFiles(
  added: readonly ChosenFile[],
  outcomes: readonly FileOutcome[],
  summary: SourceSummary | undefined,
): string | null {
  // The graph's error comes last.
  const error = outcomes.findLast((outcome) => outcome.type === "error");
  if (summary === undefined && error?.problems[0] !== undefined) return describeProblem(error.problems[0], error.path);
  const usedNames = new Set(summary?.paths.map(fileNameOf));
  const unused = added.find(({ path, isFromFolder }) => isFromFolder !== true && !usedNames.has(fileNameOf(path)));
  if (unused === undefined) return null;
  const name = `"${fileNameOf(unused.path)}"`;
  return outcomes.some((outcome) => outcome.type === "design" && outcome.path === unused.path)
    ? `${name} is a Plimsoll design, so it can't be merged. Import it on its own.`
    : `${name} wasn't added, because it isn't in a supported format and no other file refers to it.`;
}
