import * as v from "valibot";
import type { Design } from "#src/core/design/document.ts";
import { type ImageDataByRef, resolveImageRefs, resolveImageRefsInText } from "#src/core/design/file/image-refs.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { designName } from "#src/core/design/names.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { DesignStorage, LoadedDesign, SaveExtras, StorageError } from "#src/editor/session/ports.ts";
import type { RecoveredEdits, UnsavedDesign } from "#src/editor/session/storage-health.ts";
import { designMetadata, reserialize, serializeForStorage } from "./design-records.ts";
import { collectImages, StoredImageSet } from "./image-records.ts";
import { jsonItem, type WebStore } from "./json-item.ts";
import { isSameNote, noteSlots, type RecoveryNote } from "./recovery-note-slots.ts";
import { storageFullError } from "./storage-errors.ts";

interface RecoveryNotesOptions {
  readonly store: WebStore | null;
  readonly kinds: KindDirectory;
  /** Reads every image that the database has for a design. */
  readonly readImages: (id: string) => Promise<ImageDataByRef>;
  readonly onRecovered: (edits: RecoveredEdits) => void;
  /** Called at the start, and whenever this page changes the list. */
  readonly onUnsavedDesigns: (designs: readonly UnsavedDesign[]) => void;
}

type Loaded = ReturnType<DesignStorage["load"]>;
type Saved = ReturnType<DesignStorage["save"]>;

/** localStorage holds about 5 million characters per origin. Larger designs rely on the database alone. */
const maxNoteLength = 1_500_000;

/**
 * A closing page can't wait for the database, so it also writes its last edits to a recovery note in `localStorage`,
 * which is synchronous. The next load applies the note if its edits build on the stored revision. If the design has
 * since been saved without those edits, the note becomes a separate design. A note is deleted only after the database
 * has its edits.
 */
export function withRecoveryNotes(storage: DesignStorage, options: RecoveryNotesOptions): DesignStorage {
  const { store, kinds } = options;
  if (store === null) return storage;
  const slotsOf = (id: string) => noteSlots(store, id);
  const neverSaved = unsavedDesigns(store, options.onUnsavedDesigns);
  const storedImages = new StoredImageSet();
  /**
   * The recovery note (unsaved edits) that this page owns for each design ID. The page may overwrite or clear only that
   * note.
   */
  const claimed = new Map<string, RecoveryNote>();
  const pendingSaves = new Set<{ readonly id: string; readonly design: Design }>();
  const pendingLoads = new Map<string, Loaded>();

  function writeNote(id: string, design: Design, revision: number, extras: SaveExtras = {}): boolean {
    const { editing, baseRevision = revision - 1 } = extras;
    const text = serializeForStorage(design);
    const pending = [...pendingSaves]
      .filter((save) => save.id === id)
      .map((save) => checksum(serializeForStorage(save.design)));
    const noteWith = (images: ImageDataByRef): RecoveryNote => ({
      revision,
      text,
      checksum: checksum(text),
      base: { revision: baseRevision, pending },
      ...(images.size === 0 ? {} : { pictures: Object.fromEntries(images) }),
    });
    const plain = noteWith(storedImages.filterUnstored(id, collectImages(design)));
    const candidates =
      editing === undefined
        ? [plain]
        : [{ ...noteWith(storedImages.filterUnstored(id, collectImages(design, extras))), editing }, plain];
    const slots = slotsOf(id);
    const previous = slots.latest();
    if (previous !== null && !isSameNote(previous, claimed.get(id)) && !slots.markDiverged(previous)) return false;
    const written = candidates.find((note) => JSON.stringify(note).length <= maxNoteLength && slots.setLatest(note));
    if (written === undefined) return false;
    claimed.set(id, written);
    if (baseRevision === 0) neverSaved.add({ id, name: designName(design) });
    return true;
  }

  /**
   * Runs a save. On success, deletes the recovery note (unsaved edits in localStorage) that this page had when the save
   * started, because the save includes those edits regardless of revision numbers.
   */
  async function trackSave(id: string, design: Design, extras: SaveExtras | undefined, start: () => Saved): Saved {
    const included = claimed.get(id);
    const save = { id, design };
    pendingSaves.add(save);
    try {
      const saved = await start();
      if (!saved.ok) return saved;
      if (included !== undefined) slotsOf(id).remove(included);
      if (claimed.get(id) === included) claimed.delete(id);
      storedImages.add(id, collectImages(design, extras));
      return saved;
    } finally {
      pendingSaves.delete(save);
    }
  }

  async function readNote(id: string, note: RecoveryNote) {
    const read = readStoredDesign(note.text, kinds);
    if (!read.ok) return null;
    const images = new Map([...(await options.readImages(id)), ...Object.entries(note.pictures ?? {})]);
    return { design: resolveImageRefs(read.value, images), images };
  }

  function hasNoteText(design: Design, note: RecoveryNote): boolean {
    return serializeForStorage(design) === reserialize(note.text, kinds);
  }

  /** True if the database already has the recovery note's edits. */
  async function isSaved(id: string, note: RecoveryNote, { design, summary }: LoadedDesign): Promise<boolean> {
    if (hasNoteText(design, note)) return true;
    if (note.revision > summary.revision) return false;
    const version = await storage.loadSnapshot(id, note.revision);
    return version.ok && hasNoteText(version.value, note);
  }

  async function recoverSeparately(id: string, note: RecoveryNote, stored: LoadedDesign): Promise<void> {
    if (await isSaved(id, note, stored)) return slotsOf(id).remove(note);
    const edits = await readNote(id, note);
    if (edits === null) return;
    const name = designName(edits.design);
    const created = await storage.create({ ...edits.design, name: `${name.slice(0, 100)} (recovered)` });
    if (created.ok) slotsOf(id).remove(note);
    options.onRecovered({ id, name: designName(stored.design), savedAs: created.ok ? created.value.name : null });
  }

  async function applyNote(id: string, note: RecoveryNote, stored: LoadedDesign): Loaded {
    const edits = await readNote(id, note);
    if (edits === null) return succeed(stored);
    const { design, images } = edits;
    const { revision } = stored.summary;
    // A recovery note from an older release has no `base`, so it might not be newer than the stored design. Keep that
    // design as a named version.
    if (note.base === undefined) await storage.nameSnapshot(id, revision, await recoveryPointName(id, revision));
    const extras = note.editing === undefined ? {} : { editing: note.editing, images };
    const saved = await storage.save(id, design, revision, extras);
    if (saved.ok) {
      slotsOf(id).remove(note);
      return succeed({ design, summary: saved.value });
    }
    if (saved.problem.code === "conflict") return loadWithNotes(id);
    return succeed({ design, summary: stored.summary, unsaved: unsavedEdits(id, note, images, saved.problem) });
  }

  function unsavedEdits(id: string, note: RecoveryNote, images: ImageDataByRef, { message }: StorageError) {
    const editing = note.editing === undefined ? null : resolveImageRefsInText(note.editing, images);
    return { message, editing, claim: () => void claimed.set(id, note) };
  }

  async function recoveryPointName(id: string, revision: number): Promise<string> {
    const versions = await storage.snapshots(id);
    const version = versions.ok ? versions.value.find((each) => each.revision === revision) : undefined;
    return version?.name ?? "Before unsaved edits were restored";
  }

  function findNeverSavedNote(id: string): RecoveryNote | undefined {
    const slots = slotsOf(id);
    const note = slots.latest() ?? slots.diverged()[0];
    return note?.base?.revision === 0 ? note : undefined;
  }

  /** Opens a design that has no record from its recovery note. The session that claims it creates the record. */
  async function loadNeverSaved(id: string, error: StorageError): Loaded {
    const note = findNeverSavedNote(id);
    const edits = note === undefined ? null : await readNote(id, note);
    if (note === undefined || edits === null) return fail(error);
    const { design, images } = edits;
    const summary = { ...designMetadata(design), id, revision: 0, savedAtMs: 0, createdAtMs: 0, trashedAtMs: null };
    const unsaved = unsavedEdits(id, note, images, error.code === "not-found" ? storageFullError : error);
    return succeed({ design, summary, unsaved });
  }

  async function loadWithNotes(id: string): Loaded {
    const loaded = await storage.load(id);
    if (!loaded.ok) return loadNeverSaved(id, loaded.problem);
    const stored = loaded.value;
    storedImages.add(id, collectImages(stored.design));
    const slots = slotsOf(id);
    for (const note of slots.diverged()) await recoverSeparately(id, note, stored);
    const note = slots.latest();
    if (note === null) return loaded;
    if (includesRecord(note, stored) && !hasNoteText(stored.design, note)) return applyNote(id, note, stored);
    // If this page wrote the note and is still saving, leave the note alone. The save deletes it.
    if (isSameNote(note, claimed.get(id)) && [...pendingSaves].some((save) => save.id === id)) return loaded;
    // The design is saved, but the note has newer field drafts and undo steps.
    if (includesRecord(note, stored) && note.editing !== undefined) return applyNote(id, note, stored);
    await recoverSeparately(id, note, stored);
    return loaded;
  }

  /** Loads of one design run in sequence, so that its unsaved edits are recovered only once. */
  function load(id: string): Loaded {
    const start = () => loadWithNotes(id);
    const loading = (pendingLoads.get(id)?.then(start, start) ?? start()).finally(() => {
      if (pendingLoads.get(id) === loading) pendingLoads.delete(id);
    });
    pendingLoads.set(id, loading);
    return loading;
  }

  async function applyLatestNote(id: string): Promise<void> {
    if (slotsOf(id).latest() !== null) await load(id);
  }

  return {
    ...storage,
    load,
    async create(design, temporaryId) {
      const created = await storage.create(design);
      if (!created.ok || temporaryId === undefined) return created;
      const note = claimed.get(temporaryId);
      if (note !== undefined) slotsOf(temporaryId).remove(note);
      claimed.delete(temporaryId);
      if (findNeverSavedNote(temporaryId) === undefined) neverSaved.remove(temporaryId);
      return created;
    },
    writeRecoveryNote: writeNote,
    saveBeforeUnload(id, design, revision, extras) {
      writeNote(id, design, revision, extras);
      return trackSave(id, design, extras, () => storage.saveBeforeUnload(id, design, revision, extras));
    },
    save: (id, design, expectedRevision, extras) =>
      trackSave(id, design, extras, () => storage.save(id, design, expectedRevision, extras)),
    async rename(id, name, since) {
      await applyLatestNote(id);
      return storage.rename(id, name, since);
    },
    async duplicate(id) {
      await applyLatestNote(id);
      return storage.duplicate(id);
    },
    async trash(id) {
      await applyLatestNote(id);
      return storage.trash(id);
    },
    async remove(id) {
      const removed = await storage.remove(id);
      if (removed.ok) slotsOf(id).clear();
      return removed;
    },
  };
}

/**
 * True if the recovery note's unsaved edits build on the stored design. Revision numbers alone can't show this, because
 * failed saves also consume numbers.
 */
function includesRecord({ base, revision }: RecoveryNote, { design, summary }: LoadedDesign): boolean {
  if (base === undefined) return revision === summary.revision + 1;
  if (summary.revision <= base.revision) return true;
  return summary.revision < revision && base.pending.includes(checksum(serializeForStorage(design)));
}

const listSchema = v.array(v.object({ id: v.string(), name: v.string() }));

/** Lists the designs that exist only as a recovery note, so that the home page can offer them. */
function unsavedDesigns(store: WebStore, onChange: (designs: readonly UnsavedDesign[]) => void) {
  const item = jsonItem(() => store, "plimsoll.unsaved");

  function read(): readonly UnsavedDesign[] {
    const designs = item.read();
    return v.is(listSchema, designs) ? designs : [];
  }

  function replace(id: string, added: readonly UnsavedDesign[]): void {
    const designs = [...read().filter((design) => design.id !== id), ...added];
    item.write(designs.length === 0 ? null : designs);
    onChange(designs);
  }

  onChange(read());
  return { add: (design: UnsavedDesign) => replace(design.id, [design]), remove: (id: string) => replace(id, []) };
}
