import { findImageRefs, type ImageDataByRef } from "#src/core/design/file/image-refs.ts";

/**
 * Each image in a local backup is written once, to a file named `DESIGN_ID.CHECKSUM.picture`. Design IDs contain no
 * dots, so these names can't be mistaken for a design's backup files. The checksum is verified when the image is
 * displayed.
 */
const extension = ".picture";
const imageFileName = (id: string, name: string): string => `${id}.${name.slice(name.indexOf(":") + 1)}${extension}`;

/** Reads the images that the text references, skipping any that are missing. */
export async function readBackupImages(
  folder: FileSystemDirectoryHandle,
  id: string,
  text: string,
): Promise<ImageDataByRef> {
  const images = new Map<string, string>();
  for (const name of findImageRefs(text)) {
    try {
      images.set(name, await (await (await folder.getFileHandle(imageFileName(id, name))).getFile()).text());
    } catch {
      // The design is still usable without this image.
    }
  }
  return images;
}

/** Returns false if any image couldn't be written. */
export async function writeBackupImages(
  folder: FileSystemDirectoryHandle,
  id: string,
  images: ImageDataByRef,
  write: (file: FileSystemFileHandle, bytes: Uint8Array<ArrayBuffer>) => Promise<void>,
): Promise<boolean> {
  let areWritten = true;
  for (const [name, text] of images) {
    try {
      const file = await folder.getFileHandle(imageFileName(id, name), { create: true });
      // An interrupted write leaves a shorter file, which must be rewritten.
      if ((await file.getFile()).size !== text.length) await write(file, new TextEncoder().encode(text));
    } catch {
      areWritten = false;
    }
  }
  return areWritten;
}

/** Deletes the image files of a permanently deleted design. */
export async function removeBackupImages(folder: FileSystemDirectoryHandle, id: string): Promise<void> {
  for await (const name of folder.keys()) {
    if (name.startsWith(`${id}.`) && name.endsWith(extension)) await folder.removeEntry(name);
  }
}
