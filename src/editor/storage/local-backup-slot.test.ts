import { describe, expect, test } from "vitest";
import { decodeSlot, encodeSlot, type LocalBackup } from "./local-backup-slot.ts";
import { type SyncFile, writeLocalBackup } from "./write-local-backup.ts";

const backupOf = (revision: number, text: string | null, overrides: Partial<LocalBackup> = {}): LocalBackup => ({
  id: "design-1",
  revision,
  createdAtMs: 1_700_000_000_000,
  savedAtMs: 1_700_000_000_000 + revision,
  trashedAtMs: null,
  text,
  editing: null,
  ...overrides,
});

/** In-memory file that can simulate a crash after a given number of bytes, before or after truncation. */
class MemoryFile implements SyncFile {
  bytes: Uint8Array<ArrayBuffer> = new Uint8Array();
  /** Number of bytes that can be written before the simulated crash. */
  bytesUntilCrash = Number.POSITIVE_INFINITY;
  /** Maximum file size in bytes. */
  capacityBytes = Number.POSITIVE_INFINITY;
  flushes = 0;

  read(into: Uint8Array<ArrayBuffer>, { at }: { readonly at: number }): number {
    const found = this.bytes.subarray(at, at + into.length);
    into.set(found);
    return found.length;
  }

  /** Writes at most seven bytes per call, because browsers can do partial writes. */
  write(bytes: Uint8Array<ArrayBuffer>, { at }: { readonly at: number }): number {
    if (at + bytes.length > this.capacityBytes) throw new DOMException("full", "QuotaExceededError");
    const count = Math.min(bytes.length, 7, this.bytesUntilCrash);
    const grown = new Uint8Array(Math.max(this.bytes.length, at + count));
    grown.set(this.bytes);
    grown.set(bytes.subarray(0, count), at);
    this.bytes = grown;
    this.bytesUntilCrash -= count;
    if (this.bytesUntilCrash === 0) throw new Error("killed");
    return count;
  }

  truncate(size: number): void {
    this.bytes = this.bytes.slice(0, size);
  }

  getSize(): number {
    return this.bytes.length;
  }

  flush(): void {
    this.flushes += 1;
  }
}

type Pair = readonly [MemoryFile, MemoryFile];

const pair = (): Pair => [new MemoryFile(), new MemoryFile()];

/** Returns the backup that the next startup would read. */
function readLatest(files: Pair): LocalBackup | null {
  const slots = files.map((file) => decodeSlot(file.bytes)).filter((slot) => slot !== null);
  return slots.sort((left, right) => right.serial - left.serial)[0]?.copy ?? null;
}

describe("a backup slot", () => {
  test("round-trips any Unicode text", () => {
    for (const text of ['{"name":"Größe 数 🚢\\n"}', "", "two\nlines\n"]) {
      const copy = backupOf(7, text, { trashedAtMs: 1_700_000_000_001 });
      expect(decodeSlot(encodeSlot({ serial: 3, copy }))).toEqual({ serial: 3, copy });
    }
    const removed = backupOf(8, null);
    expect(decodeSlot(encodeSlot({ serial: 4, copy: removed }))).toEqual({ serial: 4, copy: removed });
  });

  test("decodes the first release's format", () => {
    const head =
      '{"serial":3,"isRemoved":false,"id":"a1","revision":7,"createdAtMs":1,"savedAtMs":2,"trashedAtMs":null}';
    const bytes = new TextEncoder().encode(`plimsoll-copy 1 121 119-fc6e92db\n${head}\n{"name":"Größe"}`);
    const copy = { id: "a1", revision: 7, createdAtMs: 1, savedAtMs: 2, trashedAtMs: null, text: '{"name":"Größe"}' };
    expect(decodeSlot(bytes)).toEqual({ serial: 3, copy: { ...copy, editing: null } });
  });

  test("decodes to null if it's truncated or any byte is corrupt", () => {
    const bytes = encodeSlot({ serial: 1, copy: backupOf(1, '{"name":"Größe"}') });
    for (let at = 0; at < bytes.length; at += 1) {
      expect(decodeSlot(bytes.slice(0, at))).toBeNull();
      const changed = bytes.slice();
      changed[at] = (changed[at] ?? 0) ^ 1;
      expect(decodeSlot(changed)).toBeNull();
    }
  });

  test("decodes to null if its header is invalid", () => {
    for (const invalid of [{ id: "../other" }, { revision: -1 }, { createdAtMs: Number.NaN }]) {
      expect(decodeSlot(encodeSlot({ serial: 1, copy: { ...backupOf(1, "{}"), ...invalid } }))).toBeNull();
    }
  });

  test("ignores trailing bytes from a longer, earlier write", () => {
    const long = encodeSlot({ serial: 1, copy: backupOf(1, "x".repeat(500)) });
    const short = encodeSlot({ serial: 2, copy: backupOf(2, "y") });
    long.set(short);
    expect(decodeSlot(long)?.copy.text).toBe("y");
  });
});

describe("editing state in a backup slot", () => {
  const editing = '{"done":["Größe"]}';

  test("round-trips, and is appended so that older releases can still read the design", () => {
    const copy = backupOf(3, '{"name":"Größe"}', { editing });
    const bytes = encodeSlot({ serial: 12, copy });
    expect(decodeSlot(bytes)).toEqual({ serial: 12, copy });
    const without = encodeSlot({ serial: 12, copy: { ...copy, editing: null } });
    expect(bytes.subarray(0, without.length)).toEqual(without);
  });

  test("is dropped if it's truncated or corrupt, and the design is still readable", () => {
    const copy = backupOf(3, '{"name":"One"}');
    const start = encodeSlot({ serial: 1, copy }).length;
    const bytes = encodeSlot({ serial: 1, copy: { ...copy, editing } });
    for (let at = start; at < bytes.length; at += 1) {
      expect(decodeSlot(bytes.slice(0, at))?.copy).toEqual(copy);
      const changed = bytes.slice();
      changed[at] = (changed[at] ?? 0) ^ 1;
      expect(decodeSlot(changed)?.copy).toEqual(copy);
    }
  });

  test("is ignored if it's left over from an earlier backup", () => {
    const before = encodeSlot({ serial: 1, copy: backupOf(1, "one", { editing }) });
    before.set(encodeSlot({ serial: 3, copy: backupOf(3, "two") }));
    expect(decodeSlot(before)?.copy).toEqual(backupOf(3, "two"));
  });

  test("is omitted if the disk is full", () => {
    const files = pair();
    writeLocalBackup(files, backupOf(1, "one", { editing }));
    const capacity = encodeSlot({ serial: 2, copy: backupOf(2, "two") }).length;
    for (const file of files) file.capacityBytes = capacity;
    writeLocalBackup(files, backupOf(2, "two", { editing }));
    expect(readLatest(files)).toEqual(backupOf(2, "two"));
  });
});

describe("writeLocalBackup", () => {
  test("alternates between two files and keeps the previous backup", () => {
    const files = pair();
    for (let revision = 1; revision <= 5; revision += 1) {
      writeLocalBackup(files, backupOf(revision, `text ${revision}`));
      expect(readLatest(files)?.text).toBe(`text ${revision}`);
    }
    expect(files.map((file) => decodeSlot(file.bytes)?.copy.revision).sort()).toEqual([4, 5]);
    expect(files.map(({ flushes }) => flushes).sort()).toEqual([2, 3]);
  });

  test.each([
    ["the same length as", "text 3"],
    ["longer than", "a text that is a good deal longer than the others"],
    ["shorter than", "z"],
  ])("is atomic if it crashes at any byte of a text %s the previous ones", (_, text) => {
    const length = encodeSlot({ serial: 4, copy: backupOf(4, text) }).length;
    for (let written = 1; written <= length; written += 1) {
      const files = pair();
      for (const revision of [1, 2, 3]) writeLocalBackup(files, backupOf(revision, `text ${revision}`));
      for (const file of files) file.bytesUntilCrash = written;
      expect(() => writeLocalBackup(files, backupOf(4, text))).toThrow("killed");
      expect(readLatest(files)).toEqual(written < length ? backupOf(3, "text 3") : backupOf(4, text));
      for (const file of files) file.bytesUntilCrash = Number.POSITIVE_INFINITY;
      writeLocalBackup(files, backupOf(5, "after the kill"));
      expect(readLatest(files)?.text).toBe("after the kill");
    }
  });

  test("ignores an older revision, but records a move to the trash at the same revision", () => {
    const files = pair();
    writeLocalBackup(files, backupOf(2, "two"));
    writeLocalBackup(files, backupOf(1, "one"));
    expect(readLatest(files)?.text).toBe("two");
    writeLocalBackup(files, backupOf(2, "two", { trashedAtMs: 5 }));
    expect(readLatest(files)?.trashedAtMs).toBe(5);
  });

  test("erases the text on deletion, and a late write doesn't restore it", () => {
    const files = pair();
    writeLocalBackup(files, backupOf(1, "secret"));
    writeLocalBackup(files, backupOf(2, "secret"));
    writeLocalBackup(files, backupOf(2, null));
    for (const { bytes } of files) expect(new TextDecoder().decode(bytes)).not.toContain("secret");
    writeLocalBackup(files, backupOf(2, "secret"));
    expect(readLatest(files)?.text).toBeNull();
  });

  test("deletes atomically if it crashes at any byte", () => {
    const length = encodeSlot({ serial: 3, copy: backupOf(2, null) }).length;
    for (let written = 1; written <= length; written += 1) {
      const files = pair();
      writeLocalBackup(files, backupOf(1, "one"));
      writeLocalBackup(files, backupOf(2, "two"));
      for (const file of files) file.bytesUntilCrash = written;
      expect(() => writeLocalBackup(files, backupOf(2, null))).toThrow("killed");
      expect(readLatest(files)?.text).toBe(written < length ? "two" : null);
      for (const file of files) file.bytesUntilCrash = Number.POSITIVE_INFINITY;
      writeLocalBackup(files, backupOf(2, null));
      expect(files.map((file) => decodeSlot(file.bytes)?.copy.text)).toEqual([null, null]);
    }
  });
});
