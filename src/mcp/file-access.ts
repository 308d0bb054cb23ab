import {
  chmodSync,
  closeSync,
  constants,
  fstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  type Stats,
  statSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { DesignError, throwInvalidValue } from "#src/api/design-error.ts";
import type { Renderers } from "#src/api/export-design.ts";
import { checksum } from "#src/core/util/checksum.ts";
import { maxOf } from "#src/core/util/collections.ts";
import { formatBytes } from "#src/core/util/format.ts";
import { errorCodeOf } from "#src/core/util/result.ts";
import { isWithin, pathExists, realPath } from "#src/disk/is-within.ts";
import { updateDesignFile } from "#src/disk/update-design-file.ts";
import { maxFileBytes } from "#src/io/import/size-limits.ts";

/** Services that the host program provides to the MCP tools. */
export interface McpEnvironment extends Renderers {
  /** The default base URL of share links. */
  readonly editorUrl: string;
  /** The absolute path of the only folder that the tools can read and write. */
  readonly folder: string;
  /** Writes a file atomically. */
  readonly write: (path: string, content: string | Uint8Array, mayReplace: boolean) => void;
  /** Resolves to null if no PNG renderer is installed. */
  readonly rasterize: (svg: string) => Promise<Uint8Array | null>;
}

/** A path inside the server's folder. Errors use `argument` and `name`, so they never show where a link leads. */
interface FolderPath {
  readonly argument: string;
  /** The path as the caller wrote it. */
  readonly name: string;
  /** The absolute path, with all symbolic links resolved. */
  readonly path: string;
}

const reasonsByErrorCode: Readonly<Record<string, string>> = {
  ENOENT: "it's missing, or a symbolic link in its path is broken",
  ELOOP: "its symbolic links form a loop",
  ENOTDIR: "its path goes through a file",
  EEXIST: "a file is in the way",
  EACCES: "permission is denied",
  EPERM: "permission is denied",
  EROFS: "the file system is read-only",
  ENOSPC: "the disk is full",
  EDQUOT: "the disk is full",
  ENAMETOOLONG: "its name is too long",
  ERR_INVALID_ARG_VALUE: "its name is invalid",
};

function rejectPath({ argument, name }: Omit<FolderPath, "path">, problem: string, expected: string): never {
  return throwInvalidValue(argument, `${JSON.stringify(name)} ${problem}`, expected);
}

/** Runs a file operation, and replaces a system error, whose message has absolute paths, with a plain one. */
function accessPath<Output>(target: Omit<FolderPath, "path">, verb: string, operation: () => Output): Output {
  try {
    return operation();
  } catch (error) {
    if (error instanceof DesignError) throw error;
    // The host's `write` has the code only in its message.
    const [, codeInMessage = "unknown error"] = /\((E[A-Z]+)\)/.exec(String(error)) ?? [];
    const code = errorCodeOf(error) || codeInMessage;
    const reason = reasonsByErrorCode[code];
    return rejectPath(target, `can't be ${verb}${reason ? `, because ${reason}` : ` (${code})`}`, "another path");
  }
}

export function pathWithin(folder: string, argument: string, name: string): FolderPath {
  return accessPath({ argument, name }, "opened", () => {
    const path = realPath(resolve(folder, name));
    return isWithin(folder, path)
      ? { argument, name, path }
      : rejectPath({ argument, name }, "is outside the server's folder", "a path inside it (--folder sets the folder)");
  });
}

export function isFolder(target: FolderPath): boolean {
  return accessPath(target, "opened", () => statSync(target.path, { throwIfNoEntry: false })?.isDirectory() === true);
}

/** Reads a regular file. Rejects a pipe, socket, or device, because reading it could block the server forever. */
export function readRegularFile(target: FolderPath, maxBytes: number = maxFileBytes): Buffer {
  const check = (stats: Stats | undefined): void => {
    if (stats === undefined) rejectPath(target, "doesn't exist", "a path relative to the server's folder");
    if (!stats.isFile())
      rejectPath(target, stats.isDirectory() ? "is a folder" : "is a pipe, socket, or device", "a regular file");
    if (stats.size > maxBytes)
      rejectPath(target, `is too large (${formatBytes(stats.size)})`, `a file of at most ${formatBytes(maxBytes)}`);
  };
  return accessPath(target, "read", () => {
    check(statSync(target.path, { throwIfNoEntry: false }));
    // Another process can replace the file after the check, so open it without blocking and check again.
    const descriptor = openSync(target.path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      check(fstatSync(descriptor));
      return readFileSync(descriptor);
    } finally {
      closeSync(descriptor);
    }
  });
}

export const fingerprintOf = (content: Buffer | string): string => checksum(content.toString()).slice(-8);

/** Checks that the caller can write a design file. Overwriting requires the file's current fingerprint. */
export function checkWritable(target: FolderPath, replaces: string | undefined): { readonly exists: boolean } {
  if (!target.path.endsWith(".plimsoll.json"))
    rejectPath(
      target,
      "isn't a design file name",
      "a name that ends in .plimsoll.json. export_design writes other formats",
    );
  return checkFingerprint(target, replaces);
}

export function checkFingerprint(target: FolderPath, replaces: string | undefined): { readonly exists: boolean } {
  const exists = accessPath(target, "opened", () => pathExists(target.path));
  if (exists && fingerprintOf(readRegularFile(target)) !== replaces)
    throwInvalidValue(
      "replaces",
      "the file exists, and its fingerprint is missing or out of date",
      "the current fingerprint from read_design. To change only some of a design, use edit_design",
    );
  return { exists };
}

export function checkExportable(target: FolderPath, overwrite: boolean): { readonly exists: boolean } {
  if (/(?<!\.plimsoll)\.json$/i.test(target.path))
    rejectPath(target, "isn't a design file name", "a name that ends in .plimsoll.json");
  const exists = accessPath(target, "opened", () => pathExists(target.path));
  if (exists && !overwrite) rejectPath(target, "already exists", 'another path, or "overwrite": true');
  return { exists };
}

/** Returns the relative paths of a file's latest backup and its next one. Imports skip the hidden folder. */
export function findBackups({ argument, path }: FolderPath, folder: string): { latest: string | null; next: string } {
  const parent = pathWithin(folder, argument, join(relative(realpathSync(folder), dirname(path)), ".plimsoll-backups"));
  const nameOf = (number: number): string => `${number}-${basename(path)}`;
  const last = maxOf(
    (isFolder(parent) ? accessPath(parent, "read", () => readdirSync(parent.path)) : []).filter(
      (name) => name === nameOf(Number.parseInt(name, 10) || 0),
    ),
    (name) => Number.parseInt(name, 10),
    0,
  );
  return { latest: last > 0 ? join(parent.name, nameOf(last)) : null, next: join(parent.name, nameOf(last + 1)) };
}

interface Written {
  readonly lines: readonly string[];
  readonly backup?: string;
}

/** Backs up the file if it exists, and writes it. `check` throws if the caller can't write it. */
export function writeWithBackup(
  target: FolderPath,
  content: string | Uint8Array,
  check: () => { readonly exists: boolean },
  { folder, write }: McpEnvironment,
): Written {
  const writeTo = (file: FolderPath, bytes: string | Uint8Array, mayReplace: boolean): void =>
    accessPath(file, "written", () => {
      mkdirSync(dirname(file.path), { recursive: true });
      write(file.path, bytes, mayReplace);
    });
  const backup = check().exists ? findBackups(target, folder).next : undefined;
  if (backup !== undefined) {
    const copy = pathWithin(folder, target.argument, backup);
    writeTo(copy, readRegularFile(target), false);
    accessPath(copy, "written", () => chmodSync(copy.path, statSync(target.path).mode));
    // Backups have what the user has since deleted, so `git add` must skip them.
    const ignoreFile = pathWithin(folder, target.argument, join(dirname(backup), ".gitignore"));
    if (!pathExists(ignoreFile.path)) writeTo(ignoreFile, "*\n", false);
  }
  // Check again, because another process can write during the backup.
  writeTo(target, content, check().exists);
  return backup === undefined ? { lines: [] } : { backup, lines: [`Backup of the previous version: ${backup}`] };
}

/** @param printed the JSON of a design, which gets the file's comments, or else the exact bytes */
export function writeDesignFile(
  target: FolderPath,
  printed: string | Buffer,
  replaces: string | undefined,
  environment: McpEnvironment,
  check = checkWritable,
): Written & { readonly fingerprint: string } {
  const isUpdate = typeof printed === "string" && check(target, replaces).exists;
  const content = isUpdate ? updateDesignFile(readRegularFile(target), printed) : printed;
  const written = writeWithBackup(target, content, () => check(target, replaces), environment);
  const fingerprint = fingerprintOf(content);
  const lines = [`Saved ${target.name}. File fingerprint: ${fingerprint}`, ...written.lines];
  return { ...written, fingerprint, lines };
}
