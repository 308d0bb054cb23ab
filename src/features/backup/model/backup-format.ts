import * as v from "valibot";
import type { StoredDesign, StoredVersion } from "#src/core/design/file/stored-design.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { recordingExtension } from "./recording-text.ts";

/** Maximum uncompressed size of a backup, in bytes. Both the reader and the writer enforce it. */
export const maxBackupBytes = 500_000_000;

export const manifestName = "backup.json";
export const designPath = (id: string): string => `designs/${id}.plimsoll.json`;
export const versionPath = (id: string, revision: number): string => `versions/${id}/${revision}.plimsoll.json`;

export const interviewPath = (id: string): string => `interviews/${id}.${recordingExtension}`;

/**
 * Returns the path in the backup of an image that an earlier design version uses. The current version embeds its images
 * instead.
 */
export const imagePath = (id: string, name: string, type: DesignImage["type"]): string =>
  `pictures/${id}/${name.slice(name.indexOf(":") + 1)}.${type === "image/png" ? "png" : "jpg"}`;

/** Returns true if the ID is a valid file name on every platform. */
export function isSafeFileId(id: string): boolean {
  return /^[\w-]{1,64}$/.test(id);
}

/** A timestamp in the manifest. Invalid values become null, because the manifest can be edited by hand. */
const timestampSchema = v.fallback(
  v.nullable(
    v.pipe(
      v.string(),
      v.transform((text) => Date.parse(text)),
      v.finite(),
    ),
  ),
  null,
);
const revision = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

const versionRow = v.object({ revision, saved: timestampSchema, name: v.fallback(v.nullable(v.string()), null) });
const designRow = v.object({
  id: v.pipe(v.string(), v.check(isSafeFileId)),
  name: v.fallback(v.string(), "Untitled design"),
  revision: v.fallback(revision, 1),
  saved: timestampSchema,
  created: timestampSchema,
  /** The time when the design was moved to the trash, or null if it isn't in the trash. */
  trashed: timestampSchema,
  versions: v.fallback(v.array(versionRow), []),
  /** Opaque here. The interview feature validates them. */
  goals: v.fallback(v.array(v.unknown()), []),
});
/** The ID of an unfinished interview's design, and the time on its clock. */
const runningSchema = v.object({ design: v.string(), elapsedMs: v.pipe(v.number(), v.finite(), v.minValue(0)) });
const interviewRow = v.object({
  id: v.pipe(v.string(), v.check(isSafeFileId)),
  name: v.string(),
  /** The participant ID of the user who made the backup. */
  me: v.string(),
  running: v.optional(v.fallback(v.optional(runningSchema), undefined)),
});
const manifest = v.object({
  format: v.literal("plimsoll-backup"),
  version: v.literal(1),
  designs: v.array(v.unknown()),
});

export type DesignRow = v.InferOutput<typeof designRow>;

/** Returns null if the manifest has an unsupported format or version. Skips invalid rows. */
export function readManifest(value: unknown): readonly DesignRow[] | null {
  const parsed = v.safeParse(manifest, value);
  if (!parsed.success) return null;
  return parsed.output.designs.flatMap((row) => {
    const parsedRow = v.safeParse(designRow, row);
    return parsedRow.success ? [parsedRow.output] : [];
  });
}

export type InterviewRow = v.InferOutput<typeof interviewRow>;

/** Returns an empty list for backups that predate the interview feature. */
export function readInterviewRows(value: unknown): readonly InterviewRow[] {
  const parsed = v.safeParse(v.object({ interviews: v.array(v.fallback(v.nullable(interviewRow), null)) }), value);
  return parsed.success ? parsed.output.interviews.filter((row) => row !== null) : [];
}

export type ManifestDesign = Omit<StoredDesign, "text" | "pictures"> & { readonly goals: readonly unknown[] };

export function printManifest(designs: readonly ManifestDesign[], interviews: readonly InterviewRow[]): string {
  const rows = designs.map((design) => ({
    id: design.id,
    name: design.name,
    revision: design.revision,
    saved: printTime(design.savedAtMs),
    created: printTime(design.createdAtMs),
    trashed: printTime(design.trashedAtMs),
    versions: design.versions.map(printVersion),
    ...(design.goals.length > 0 && { goals: design.goals }),
  }));
  return `${JSON.stringify({ format: "plimsoll-backup", version: 1, designs: rows, ...(interviews.length > 0 && { interviews }) }, null, 2)}\n`;
}

function printVersion({ revision, savedAtMs, name }: Omit<StoredVersion, "text">) {
  return { revision, saved: printTime(savedAtMs), name };
}

/** Returns null if the timestamp is missing or invalid, as in a corrupt record. */
function printTime(atMs: number | null): string | null {
  const date = new Date(atMs ?? Number.NaN);
  return Number.isNaN(date.getTime()) ? null : date.toISOString();
}
