import {
  chmodSync,
  chownSync,
  closeSync,
  existsSync,
  fsyncSync,
  ftruncateSync,
  linkSync,
  lstatSync,
  openSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  type Stats,
  statSync,
  writeFileSync,
  writeSync,
} from "node:fs";
import { basename, dirname, join } from "node:path";
import { isatty } from "node:tty";
import { errorCodeOf } from "#src/core/util/result.ts";
import { InvalidInputError } from "./cli-errors.ts";
import { STDIO_PATH, toTerminalText, writeStandardOutput } from "./standard-streams.ts";

/**
 * Writes a file atomically, or to standard output for `-`. Overwriting requires `force` and preserves the file's
 * permissions and links. A failed write leaves the old content intact.
 */
export function writeOutput(file: string, content: string | Uint8Array, force: boolean): void {
  if (file === STDIO_PATH) {
    writeStandardOutput(content);
    return;
  }
  try {
    const old = statSync(file, { throwIfNoEntry: false });
    // Follow a dangling symlink and create its target.
    if (old === undefined && force && isLink(file)) writeFileSync(file, content);
    else if (old === undefined) writeNew(file, content);
    else if (old.isFile() && !force) throw Object.assign(new Error(), { code: "EEXIST" });
    else if (old.isFile()) replace(realpathSync(file), old, Buffer.from(content));
    else writeToDevice(file, content);
  } catch (error) {
    if (error instanceof InvalidInputError) throw error;
    throw new InvalidInputError([`${file}: $: ${describeWriteError(error)}`]);
  }
}

/** Throws if any of the files exists and `force` is off, so that related files aren't partially written. */
export function assertNoneExist(files: readonly string[], force: boolean): void {
  const [existing] = force ? [] : files.filter((file) => statSync(file, { throwIfNoEntry: false })?.isFile() === true);
  if (existing !== undefined)
    throw new InvalidInputError([
      `${existing}: $: ${describeWriteError(Object.assign(new Error(), { code: "EEXIST" }))}`,
    ]);
}

/** Writes directly to a device or a pipe, which has no data to lose. Writing to a directory throws. */
function writeToDevice(file: string, content: string | Uint8Array): void {
  const fd = openSync(file, "w");
  try {
    writeFileSync(fd, isatty(fd) ? toTerminalText(file, content) : content);
  } finally {
    closeSync(fd);
  }
}

function isLink(file: string): boolean {
  return lstatSync(file, { throwIfNoEntry: false })?.isSymbolicLink() === true;
}

function describeWriteError(error: unknown): string {
  const code = errorCodeOf(error);
  if (code === "EEXIST") return "file already exists; expected a new file name or --force";
  if (code === "ENOSPC" || code === "EDQUOT")
    return `can't write the file because the disk is full (${code}); expected more free space`;
  return `can't write the file (${code || String(error)}); expected a different file name`;
}

/** Creates the file atomically, without overwriting a file that another process created in the meantime. */
function writeNew(file: string, content: string | Uint8Array): void {
  const tempFile = writeTempFile(file, Buffer.from(content), 0o666);
  try {
    try {
      linkSync(tempFile, file);
    } catch (error) {
      // Fall back to a rename, because some file systems don't support hard links.
      if (errorCodeOf(error) === "EEXIST" || existsSync(file)) throw error;
      renameSync(tempFile, file);
    }
  } finally {
    rmSync(tempFile, { force: true });
  }
}

function replace(file: string, old: Stats, content: Uint8Array): void {
  // A rename would leave other hard links pointing at the old content.
  if (old.nlink > 1) {
    overwriteInPlace(file, content);
    return;
  }
  let tempFile: string;
  try {
    tempFile = writeTempFile(file, content, old.mode);
  } catch (error) {
    // If the directory is read-only, overwrite the file in place, because it might still be writable.
    if (!["EACCES", "EPERM", "EROFS"].includes(errorCodeOf(error))) throw error;
    overwriteInPlace(file, content);
    return;
  }
  try {
    chmodSync(tempFile, old.mode);
    preserveOwner(tempFile, old);
    renameSync(tempFile, file);
  } finally {
    rmSync(tempFile, { force: true });
  }
}

/** Preserves the owner if possible. Only an administrator can change a file's owner. */
function preserveOwner(file: string, { uid, gid }: Stats): void {
  try {
    chownSync(file, uid, gid);
  } catch (error) {
    if (errorCodeOf(error) !== "EPERM") throw error;
  }
}

/**
 * Removes the temporary file if the write fails.
 * @returns the path of a temporary file in the same directory
 */
function writeTempFile(file: string, content: Uint8Array, mode: number): string {
  const tempFile = join(dirname(file), `.${basename(file).slice(0, 100)}.${process.pid}.part`);
  const fd = openSync(tempFile, "wx", mode);
  try {
    writeAll(fd, content);
    fsyncSync(fd);
  } catch (error) {
    closeSync(fd);
    rmSync(tempFile, { force: true });
    throw error;
  }
  closeSync(fd);
  return tempFile;
}

/** Overwrites a file in place. If the write fails, restores the old content, whose disk space is still allocated. */
function overwriteInPlace(file: string, content: Uint8Array): void {
  const before = readFileSync(file);
  const fd = openSync(file, "r+");
  try {
    try {
      writeAll(fd, content);
      ftruncateSync(fd, content.length);
      fsyncSync(fd);
    } catch (error) {
      writeAll(fd, before);
      ftruncateSync(fd, before.length);
      throw error;
    }
  } finally {
    closeSync(fd);
  }
}

function writeAll(fd: number, content: Uint8Array): void {
  for (let offset = 0; offset < content.length;)
    offset += writeSync(fd, content, offset, content.length - offset, offset);
}

/**
 * Returns the file's extension, or the first supported one for standard output. Throws if the extension is unsupported.
 */
export function requireExtension<Extension extends string>(file: string, supported: readonly Extension[]): Extension {
  const match = supported.find((extension) => file === STDIO_PATH || file.toLowerCase().endsWith(extension));
  if (match === undefined)
    throw new InvalidInputError([`${file}: $: unsupported file extension; expected ${supported.join(", ")}`]);
  return match;
}
