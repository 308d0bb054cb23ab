import type { Design } from "#src/core/design/document.ts";
import { findImageRefs, type ImageDataByRef, imageDataByRef } from "#src/core/design/file/image-refs.ts";
import type { SaveExtras } from "#src/editor/session/ports.ts";
import type { ImageRecord, PlimsollDatabase } from "./database.ts";

/** Tracks the images that are already stored, to avoid writing them again. */
export class StoredImageSet {
  readonly #keys = new Set<string>();

  add(designId: string, images: ImageDataByRef): void {
    for (const name of images.keys()) this.#keys.add(`${designId} ${name}`);
  }

  /** Returns the images that aren't known to be stored. */
  filterUnstored(designId: string, images: ImageDataByRef): ImageDataByRef {
    return new Map([...images].filter(([name]) => !this.#keys.has(`${designId} ${name}`)));
  }

  clear(): void {
    this.#keys.clear();
  }
}

/** Returns the images that a save must store: those in the design, and those that only its undo steps reference. */
export function collectImages(design: Design, extras?: SaveExtras): ImageDataByRef {
  const designImages = imageDataByRef(design.images.values());
  return extras?.images === undefined || extras.images.size === 0
    ? designImages
    : new Map([...designImages, ...extras.images]);
}

export function imageRecords(designId: string, images: ImageDataByRef): readonly ImageRecord[] {
  return [...images].map(([name, text]) => ({ designId, name, text }));
}

const queryImages = (database: PlimsollDatabase, designId: string) =>
  database.images.where("[designId+name]").between([designId, ""], [designId, []]);

const keysOf = (designId: string, names: Iterable<string>) =>
  [...names].map((name): [string, string] => [designId, name]);

/**
 * Stores any images that are missing, and returns their number. Call this in the transaction that saves the records
 * that reference them.
 */
export async function putImages(database: PlimsollDatabase, designId: string, images: ImageDataByRef): Promise<number> {
  if (images.size === 0) return 0;
  const keys = keysOf(designId, images.keys());
  const existingKeys = await database.images.where("[designId+name]").anyOf(keys).primaryKeys();
  const names = new Set(existingKeys.map(([, name]) => name));
  await database.images.bulkAdd(imageRecords(designId, images).filter(({ name }) => !names.has(name)));
  return images.size - names.size;
}

/** Call this in the transaction that deletes the design. */
export async function removeImages(database: PlimsollDatabase, designId: string): Promise<void> {
  await queryImages(database, designId).delete();
}

/** Reads the images that the text references. `text` might not be a string if the record is corrupt. */
export async function readImages(database: PlimsollDatabase, designId: string, text: unknown): Promise<ImageDataByRef> {
  const names = typeof text === "string" ? findImageRefs(text) : [];
  if (names.length === 0) return new Map();
  const records = await database.images.bulkGet(keysOf(designId, names));
  return new Map(records.flatMap((record) => (record === undefined ? [] : [[record.name, record.text] as const])));
}

/** Deletes the images that the design, its undo steps, and its versions no longer reference. */
export async function deleteUnreferencedImages(database: PlimsollDatabase, designId: string): Promise<void> {
  const versions = await database.snapshots
    .where("[designId+revision]")
    .between([designId, -Infinity], [designId, Infinity])
    .toArray();
  const texts = [await database.designs.get(designId), await database.editing.get(designId), ...versions];
  const referenced = new Set(texts.flatMap((record) => findImageRefs(String(record?.text))));
  const keys = await queryImages(database, designId).primaryKeys();
  await database.images.bulkDelete(keys.filter(([, name]) => !referenced.has(name)));
}

/** Returns every stored image of a design, including images that were removed from the canvas. */
export async function readAllImages(database: PlimsollDatabase, designId: string): Promise<ImageDataByRef> {
  const records = await queryImages(database, designId).toArray();
  return new Map(records.map(({ name, text }) => [name, text]));
}
