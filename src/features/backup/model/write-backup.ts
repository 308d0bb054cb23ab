import { Zip, ZipDeflate } from "fflate";
import { findImageRefs, type ImageDataByRef, resolveImageRefsInText } from "#src/core/design/file/image-refs.ts";
import type { StoredDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import { readImageHeader } from "#src/core/design/image-header.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { ascending } from "#src/core/util/collections.ts";
import {
  designPath,
  type InterviewRow,
  imagePath,
  interviewPath,
  isSafeFileId,
  type ManifestDesign,
  manifestName,
  maxBackupBytes,
  printManifest,
  versionPath,
} from "./backup-format.ts";

interface BackupWriter {
  /** Returns false if the design would exceed the backup's size limit. */
  add(design: StoredDesign, goals?: readonly unknown[]): boolean;
  /** Returns false if the recording has an invalid ID or would exceed the size limit. */
  addInterview(row: InterviewRow, text: string): boolean;
  /** Writes the manifest and returns the number of earlier versions that didn't fit. */
  finish(): { readonly skippedVersions: number };
}

const encoder = new TextEncoder();

/**
 * Writes designs one at a time so that only one is in memory. `onBytes` receives the ZIP file in chunks. A design's
 * earlier versions can use one of `shareCount` equal shares of half the size limit.
 */
export function createBackupWriter(
  shareCount: number,
  onBytes: (chunk: Uint8Array) => void,
  maxBytes = maxBackupBytes,
): BackupWriter {
  /** Reserves 10% of the size limit for the manifest. */
  const fileBudget = 0.9 * maxBytes;
  const versionBudget = maxBytes / 2 / shareCount;
  const rows: ManifestDesign[] = [];
  const interviews: InterviewRow[] = [];
  let usedBytes = 0;
  let skippedVersions = 0;
  const zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    onBytes(chunk);
  });

  function addFile(name: string, bytes: Uint8Array, atMs: number | null): void {
    const file = new ZipDeflate(name);
    file.mtime = toZipDate(atMs);
    zip.add(file);
    file.push(bytes, true);
    usedBytes += bytes.length;
  }

  return {
    add(design, goals = []) {
      const id = isSafeFileId(design.id) ? design.id : `design-${rows.length + 1}`;
      const bytes = encoder.encode(resolveImageRefsInText(design.text, design.pictures));
      if (usedBytes + bytes.length > fileBudget) return false;
      addFile(designPath(id), bytes, design.savedAtMs);
      let remainingBytes = versionBudget;
      const written = new Set<string>();
      const versions = sortByPriority(design.versions).filter((version) => {
        const text = encoder.encode(version.text);
        const images = imageFilesOf(version.text, design.pictures, id).filter(({ name }) => !written.has(name));
        const length = images.reduce((sum, { bytes: image }) => sum + image.length, text.length);
        if (length > remainingBytes || usedBytes + length > fileBudget) return false;
        remainingBytes -= length;
        addFile(versionPath(id, version.revision), text, version.savedAtMs);
        for (const { name, bytes: image } of images) {
          written.add(name);
          addFile(name, image, version.savedAtMs);
        }
        return true;
      });
      skippedVersions += design.versions.length - versions.length;
      const { text: _, pictures: __, ...row } = design;
      rows.push({ ...row, id, goals, versions: versions.toSorted(ascending(({ revision }) => revision)) });
      return true;
    },
    addInterview(row, text) {
      const bytes = encoder.encode(text);
      if (!isSafeFileId(row.id) || usedBytes + bytes.length > fileBudget) return false;
      addFile(interviewPath(row.id), bytes, null);
      interviews.push(row);
      return true;
    },
    finish() {
      addFile(manifestName, encoder.encode(printManifest(rows, interviews)), rows[0]?.savedAtMs ?? null);
      zip.end();
      return { skippedVersions };
    },
  };
}

/** Returns the images that a design's text references, as backup files. */
function imageFilesOf(text: string, images: ImageDataByRef, id: string) {
  return findImageRefs(text).flatMap((name) => {
    const data = images.get(name) ?? "";
    const type = readImageHeader(data)?.type;
    const bytes = fromBase64(data);
    return type === undefined || bytes === null ? [] : [{ name: imagePath(id, name, type), bytes }];
  });
}

/** Sorts named versions first, then newest first. */
function sortByPriority(versions: readonly StoredVersion[]): readonly StoredVersion[] {
  const rank = ({ name }: StoredVersion) => (name === null ? 1 : 0);
  return versions.toSorted((left, right) => rank(left) - rank(right) || right.revision - left.revision);
}

/** The ZIP library supports only the years 1980 to 2099. */
function toZipDate(atMs: number | null): Date {
  const date = new Date(atMs ?? Number.NaN);
  const year = date.getFullYear();
  return year > 1980 && year < 2099 ? date : new Date(1981, 0, 1);
}
