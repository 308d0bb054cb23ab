import { type UnzipFileInfo, unzipSync } from "fflate";
import type { Design, Problem } from "#src/core/design/document.ts";
import { extractImagesFromText, findImageRefs, type ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import { suggestsNewerRelease } from "#src/core/design/file/newer-release.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readStoredDesign } from "#src/core/design/file/read-design-file.ts";
import type { ReadableDesign, StoredDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import { imageTypes } from "#src/core/design/image-header.ts";
import type { KindDirectory } from "#src/core/design/kind-directory.ts";
import { limits } from "#src/core/design/limits.ts";
import { designName } from "#src/core/design/names.ts";
import { descending, sumBy } from "#src/core/util/collections.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import {
  type DesignRow,
  designPath,
  type InterviewRow,
  imagePath,
  interviewPath,
  manifestName,
  maxBackupBytes,
  readInterviewRows,
  readManifest,
  versionPath,
} from "./backup-format.ts";
import { isRecoveredList, readRecoveredList } from "./recovery-export.ts";

/** A design in a backup. `read` decompresses it on demand. */
interface BackupEntry {
  readonly name: string;
  readonly goals: readonly unknown[];
  read(): Result<ReadableDesign, readonly Problem[]>;
}

/** The text length limit, in bytes. A UTF-16 code unit takes at most 3 bytes in UTF-8. */
const maxFileBytes = 3 * limits.textLength;

/** Detects a ZIP file or a recovery page export from its first bytes. */
export function isBackup(bytes: Uint8Array): boolean {
  return isZip(bytes) || isRecoveredList(bytes);
}

function isZip(bytes: Uint8Array): boolean {
  return [0x50, 0x4b, 0x03, 0x04].every((byte, index) => bytes[index] === byte);
}

/** Takes a size in bytes, so that a caller can reject a file without reading it. */
export function checkBackupSize(size: number): Result<null, readonly Problem[]> {
  return size > maxBackupBytes ? reject("too-large", "The file is larger than 500 MB.") : succeed(null);
}

export function openBackup(
  bytes: Uint8Array,
  kinds: KindDirectory,
): Result<readonly BackupEntry[], readonly Problem[]> {
  const size = checkBackupSize(bytes.length);
  if (!size.ok) return size;
  if (!isZip(bytes)) {
    const designs = readRecoveredList(bytes);
    if (designs === null) return reject("syntax", "The list of designs is truncated or corrupt.");
    return succeed(
      designs.map((design) => ({ name: design.name, goals: [], read: () => toReadableDesign(design, kinds) })),
    );
  }
  try {
    return openZip(bytes, kinds);
  } catch {
    return reject("syntax", "The file is truncated or corrupt.");
  }
}

function openZip(bytes: Uint8Array, kinds: KindDirectory): Result<readonly BackupEntry[], readonly Problem[]> {
  const files = listZipFiles(bytes);
  const uncompressedBytes = sumBy(files, (file) => file.originalSize);
  if (uncompressedBytes > maxBackupBytes) return reject("too-large", "The uncompressed backup is larger than 500 MB.");
  const { folder, manifest } = findManifest(bytes, files);
  const rows = readManifest(manifest);
  if (rows === null) return reject("shape", "The file isn't a backup that this version of Plimsoll can read.");
  return succeed(
    rows.map((row) => ({
      name: row.name,
      goals: row.goals,
      read() {
        const design = unpackDesign(bytes, folder, row);
        return design === null
          ? reject("syntax", "The design's file is missing or corrupt.")
          : toReadableDesign(design, kinds);
      },
    })),
  );
}

/** Finds the manifest, which can be in a subfolder if the backup was rezipped by hand. */
function findManifest(bytes: Uint8Array, files: readonly UnzipFileInfo[]) {
  const manifestPath = files.find(({ name }) => name === manifestName || name.endsWith(`/${manifestName}`))?.name ?? "";
  return {
    folder: manifestPath.slice(0, -manifestName.length),
    manifest: parseJsonOrNull(readZipText(bytes, manifestPath)),
  };
}

const readZipText = (bytes: Uint8Array, name: string): string => readZipTexts(bytes, new Set([name])).get(name) ?? "";

/** Lists the interviews in a backup that `openBackup` accepted. If a recording's file is missing, its text is empty. */
export function listBackupInterviews(bytes: Uint8Array): readonly (InterviewRow & { text(): string })[] {
  if (!isZip(bytes)) return [];
  const { folder, manifest } = findManifest(bytes, listZipFiles(bytes));
  return readInterviewRows(manifest).map((row) => ({
    ...row,
    text: () => readZipText(bytes, folder + interviewPath(row.id)),
  }));
}

function unpackDesign(bytes: Uint8Array, folder: string, row: DesignRow): StoredDesign | null {
  const fileOf = (revision: number) => folder + versionPath(row.id, revision);
  const main = folder + designPath(row.id);
  const texts = readZipTexts(bytes, new Set([main, ...row.versions.map(({ revision }) => fileOf(revision))]));
  const versions = row.versions.flatMap(({ revision, saved, name }) => {
    const version = texts.get(fileOf(revision));
    return version === undefined ? [] : [{ revision, savedAtMs: saved, name, text: version }];
  });
  const { text, images } = extractImagesFromText(texts.get(main) ?? "");
  if (text === "" && versions.length === 0) return null;
  const { id, name, revision, saved, created, trashed } = row;
  const times = { savedAtMs: saved, createdAtMs: created, trashedAtMs: trashed };
  const all = new Map([...readVersionImages(bytes, folder, id, versions), ...images]);
  return { id, name, revision, ...times, text, versions, pictures: all };
}

/** Reads the image files that earlier versions reference. */
function readVersionImages(
  bytes: Uint8Array,
  folder: string,
  id: string,
  versions: readonly StoredVersion[],
): ImageDataByRef {
  const names = new Map(
    versions.flatMap(({ text }) =>
      findImageRefs(text).flatMap((name) =>
        imageTypes.map((type) => [folder + imagePath(id, name, type), name] as const),
      ),
    ),
  );
  const files = names.size === 0 ? [] : readZipFiles(bytes, new Set(names.keys()));
  return new Map(files.map(([file, content]) => [names.get(file) ?? file, content.toBase64()]));
}

function toReadableDesign(design: StoredDesign, kinds: KindDirectory): Result<ReadableDesign, readonly Problem[]> {
  const read = readStoredDesign(design.text, kinds);
  if (read.ok) {
    // Normalize the text so that it doesn't depend on how the file stored the images.
    const text = read.value.images.size === 0 ? design.text : printDesignFile(read.value);
    return succeed({ ...design, ...summarizeDesign(read.value), text });
  }
  const mayBeNewer = read.problem.some(suggestsNewerRelease);
  for (const { text, savedAtMs } of newestFirst(design.versions)) {
    const earlier = readStoredDesign(text, kinds);
    if (earlier.ok)
      return succeed({ ...design, ...summarizeDesign(earlier.value), text, savedAtMs, isRecovered: true, mayBeNewer });
  }
  return read;
}

function newestFirst(versions: readonly StoredVersion[]): readonly StoredVersion[] {
  return versions.toSorted(descending(({ revision }) => revision));
}

function summarizeDesign({ name, nodes, edges }: Design): Pick<ReadableDesign, "name" | "nodeCount" | "edgeCount"> {
  return { name: designName({ name, nodes }), nodeCount: nodes.size, edgeCount: edges.size };
}

function listZipFiles(bytes: Uint8Array): readonly UnzipFileInfo[] {
  const files: UnzipFileInfo[] = [];
  unzipSync(bytes, {
    filter: (file) => {
      files.push(file);
      return false;
    },
  });
  return files;
}

/** Returns the requested files that are valid UTF-8. */
function readZipTexts(bytes: Uint8Array, paths: ReadonlySet<string>): ReadonlyMap<string, string> {
  const texts = new Map<string, string>();
  for (const [name, content] of readZipFiles(bytes, paths)) {
    try {
      texts.set(name, new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(content));
    } catch {
      // Treat a file with invalid UTF-8 as missing.
    }
  }
  return texts;
}

/**
 * Decompresses each file up to the size declared in the ZIP directory, which the caller has checked. A corrupt file
 * doesn't affect the others.
 */
function readZipFiles(bytes: Uint8Array, paths: ReadonlySet<string>): readonly (readonly [string, Uint8Array])[] {
  try {
    const files = unzipSync(bytes, {
      filter: ({ name, originalSize, compression }) =>
        paths.has(name) && originalSize <= maxFileBytes && (compression === 0 || compression === 8),
    });
    return Object.entries(files);
  } catch {
    return paths.size === 1 ? [] : [...paths].flatMap((name) => readZipFiles(bytes, new Set([name])));
  }
}

function reject(code: Problem["code"], message: string): Result<never, readonly Problem[]> {
  return fail([{ code, path: "$", message, expected: "a .plimsoll-backup.zip file" }]);
}
