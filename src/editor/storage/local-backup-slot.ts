import type { ImageDataByRef } from "#src/core/design/file/image-refs.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { isObject } from "#src/core/util/collections.ts";
import { parseJsonOrNull } from "#src/core/util/parse-json.ts";

/** A design's local backup, which is stored outside the database. */
export interface LocalBackup {
  readonly id: string;
  /** The revision of the database record that was backed up. */
  readonly revision: number;
  readonly createdAtMs: number;
  readonly savedAtMs: number;
  readonly trashedAtMs: number | null;
  /**
   * The design file. Null makes this backup a tombstone, which marks all revisions up to this one as permanently
   * deleted.
   */
  readonly text: string | null;
  /** The serialized undo history and field drafts for this revision. */
  readonly editing: string | null;
  /**
   * The referenced images, which are stored in separate files. A write request includes only images that might not be
   * on disk yet.
   */
  readonly pictures?: ImageDataByRef;
}

/**
 * One of a design's two backup files. The newer one has the higher `serial`. Revisions can't order them, because
 * trashing a design doesn't change its revision.
 */
export interface BackupSlot {
  readonly serial: number;
  readonly copy: LocalBackup;
}

const designMarker = "plimsoll-copy 1";
const editingMarker = "plimsoll-editing 1";
const maxHeaderBytes = 100;
const designHeaderPattern = new RegExp(`^${designMarker} (\\d+) (\\S+)$`);
const editingHeaderPattern = new RegExp(`^${editingMarker} (\\d+) (\\d+) (\\S+)$`);

/**
 * Encodes a backup file in two sections:
 * 1. A header line (format marker, byte length, and checksum), a line of JSON metadata, and the design file.
 * 2. Optionally, a header line (marker, serial, byte length, and checksum) and the editing state.
 * Any further bytes are left over from a longer write. Because the sections are separate, older app versions can still
 * read the design, and corrupt editing state doesn't affect it.
 */
export function encodeSlot({ serial, copy }: BackupSlot): Uint8Array<ArrayBuffer> {
  const { text, editing, pictures: _, ...metadata } = copy;
  const body = `${JSON.stringify({ serial, isRemoved: text === null, ...metadata })}\n${text ?? ""}`;
  const design = encodeSection(designMarker, body);
  const rest = editing === null ? new Uint8Array() : encodeSection(`${editingMarker} ${serial}`, editing);
  const slot = new Uint8Array(design.length + rest.length);
  slot.set(design);
  slot.set(rest, design.length);
  return slot;
}

function encodeSection(headerPrefix: string, text: string): Uint8Array {
  const encoder = new TextEncoder();
  const bytes = encoder.encode(text);
  const header = encoder.encode(`${headerPrefix} ${bytes.length} ${checksum(text)}\n`);
  const all = new Uint8Array(header.length + bytes.length);
  all.set(header);
  all.set(bytes, header.length);
  return all;
}

/** Returns null if the design section is truncated or corrupt. */
export function decodeSlot(bytes: Uint8Array<ArrayBuffer>): BackupSlot | null {
  const section = decodeSection(bytes, designHeaderPattern);
  if (section === null) return null;
  const metadataEnd = section.text.indexOf("\n");
  const slot = parseSlot(parseJsonOrNull(section.text.slice(0, metadataEnd)), section.text.slice(metadataEnd + 1));
  if (slot === null || slot.copy.text === null) return slot;
  const rest = decodeSection(bytes.subarray(section.end), editingHeaderPattern);
  // If the two sections' serial numbers differ, the editing state is left over from an earlier, longer write.
  return rest?.headerFields[0] === String(slot.serial) ? { ...slot, copy: { ...slot.copy, editing: rest.text } } : slot;
}

/**
 * Reads a section whose header line ends with the length and checksum of its body. Returns null if either doesn't
 * match.
 */
function decodeSection(
  bytes: Uint8Array<ArrayBuffer>,
  headerPattern: RegExp,
): { readonly headerFields: readonly string[]; readonly text: string; readonly end: number } | null {
  const lineEnd = bytes.subarray(0, maxHeaderBytes).indexOf(10);
  if (lineEnd < 0) return null;
  const headerFields = headerPattern.exec(decode(bytes.subarray(0, lineEnd)) ?? "")?.slice(1) ?? [];
  const [length, expectedChecksum] = headerFields.slice(-2);
  const end = lineEnd + 1 + Number(length);
  if (!(end <= bytes.length)) return null;
  const text = decode(bytes.subarray(lineEnd + 1, end));
  return text === null || checksum(text) !== expectedChecksum ? null : { headerFields, text, end };
}

/** Returns the newest backup file that isn't corrupt. */
export function newestSlot(slots: readonly (BackupSlot | null)[]): BackupSlot | null {
  return slots.reduce((best, slot) => (slot !== null && slot.serial > (best?.serial ?? -1) ? slot : best), null);
}

/** Returns true if the ID is a valid file name on every platform. IDs that the app generates are hexadecimal. */
export function isLocalBackupId(value: unknown): value is string {
  return typeof value === "string" && /^[\w-]{1,100}$/.test(value);
}

export function isLocalBackup(value: unknown): value is LocalBackup {
  if (!isObject(value)) return false;
  const { id, revision, createdAtMs, savedAtMs, trashedAtMs, text, editing, pictures } = value as Readonly<
    Record<string, unknown>
  >;
  return (
    isLocalBackupId(id) &&
    isCount(revision) &&
    Number.isFinite(createdAtMs) &&
    Number.isFinite(savedAtMs) &&
    (trashedAtMs === null || Number.isFinite(trashedAtMs)) &&
    (text === null || typeof text === "string") &&
    (editing === null || typeof editing === "string") &&
    (pictures === undefined || pictures instanceof Map)
  );
}

function parseSlot(metadata: unknown, text: string): BackupSlot | null {
  if (!isObject(metadata) || !("serial" in metadata) || !("isRemoved" in metadata)) return null;
  const { serial, isRemoved, ...rest } = metadata;
  const backup: unknown = { ...rest, text: isRemoved === true ? null : text, editing: null };
  return isCount(serial) && isLocalBackup(backup) ? { serial, copy: backup } : null;
}

function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

function decode(bytes: Uint8Array<ArrayBuffer>): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}
