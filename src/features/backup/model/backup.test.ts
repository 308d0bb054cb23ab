import * as fc from "fast-check";
import { strFromU8, strToU8, unzipSync, zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { imageDataByRef, replaceImagesWithRefs } from "#src/core/design/file/image-refs.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { StoredDesign } from "#src/core/design/file/stored-design.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWithImages, testJpeg, testPng } from "#tests/support/design/sample-images.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { maxBackupBytes } from "./backup-format.ts";
import { isBackup, listBackupInterviews, openBackup } from "./read-backup.ts";
import { createBackupWriter } from "./write-backup.ts";

function backupOf(designs: readonly StoredDesign[]): Uint8Array {
  const chunks: Uint8Array[] = [];
  const writer = createBackupWriter(designs.length, (chunk) => chunks.push(chunk));
  for (const design of designs) expect(writer.add(design)).toBe(true);
  expect(writer.finish().skippedVersions).toBe(0);
  const bytes = new Uint8Array(chunks.reduce((sum, chunk) => sum + chunk.length, 0));
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}

function readAll(bytes: Uint8Array) {
  expect(isBackup(bytes)).toBe(true);
  const opened = openBackup(bytes, testKinds);
  if (!opened.ok) throw new Error(opened.problem[0]?.message);
  return opened.value.map((entry) => ({ name: entry.name, read: entry.read() }));
}

function storedDesign(id: string, name: string): StoredDesign {
  const text = printDesignFile(emptyDesign(name));
  const savedAtMs = Date.UTC(2026, 10, 3);
  return {
    id,
    name,
    revision: 1,
    savedAtMs,
    createdAtMs: savedAtMs,
    trashedAtMs: null,
    text,
    versions: [],
    pictures: new Map(),
  };
}

const timeMs = fc.integer({ min: 0, max: Date.UTC(2100, 0, 1) });
const name = fc.string({ unit: "binary", maxLength: 30 }).filter((title) => !/\p{Surrogate}/u.test(title));
const text = name.map((title) => printDesignFile(emptyDesign(title)));
const version = fc.record({
  revision: fc.integer({ min: 1, max: 10_000 }),
  savedAtMs: fc.option(timeMs),
  name: fc.option(name),
  text,
});
const design = fc
  .record({
    id: fc.stringMatching(/^[\w-]{1,64}$/),
    revision: fc.integer({ min: 1, max: 10_000 }),
    savedAtMs: fc.option(timeMs),
    createdAtMs: fc.option(timeMs),
    trashedAtMs: fc.option(timeMs),
    text,
    versions: fc.uniqueArray(version, { selector: (row) => row.revision, maxLength: 5 }),
  })
  .map((row): StoredDesign => {
    const versions = row.versions.toSorted((left, right) => left.revision - right.revision);
    const read = readDesignFile(row.text, testKinds);
    if (!read.ok) throw new Error(read.problem[0]?.message);
    return { ...row, versions, name: read.value.name, pictures: new Map() };
  });
const designs = fc.uniqueArray(design, { selector: (row) => row.id, maxLength: 6 });

describe("a backup archive", () => {
  test("round-trips any set of designs", async () => {
    await fc.assert(
      fc.property(designs, (all) => {
        const restored = readAll(backupOf(all)).map(({ read }) => read);
        expect(restored).toEqual(all.map((row) => ({ ok: true, value: { ...row, nodeCount: 0, edgeCount: 0 } })));
      }),
      { seed: 7, numRuns: bySize({ small: 15, full: 60 }) },
    );
  });

  test("reports a corrupt design and still reads the others", () => {
    const broken = { ...storedDesign("b", "Broken"), text: '{"format":"plims' };
    const restored = readAll(backupOf([storedDesign("a", "First"), broken, storedDesign("c", "Last")]));
    expect(restored.map(({ name: entryName, read }) => [entryName, read.ok])).toEqual([
      ["First", true],
      ["Broken", false],
      ["Last", true],
    ]);
  });

  test("recovers a corrupt design from its latest valid version", () => {
    const intact = { savedAtMs: Date.UTC(2026, 9, 2), name: "Before the review" };
    const versions = [
      { revision: 1, savedAtMs: null, name: null, text: storedDesign("b", "First state").text },
      { revision: 2, ...intact, text: storedDesign("b", "Second state").text },
      { revision: 3, savedAtMs: null, name: null, text: "{" },
    ];
    for (const text of ["", '{"format":"plims']) {
      const [restored] = readAll(backupOf([{ ...storedDesign("b", "Broken"), revision: 3, text, versions }]));
      expect(restored?.read).toMatchObject({
        ok: true,
        value: {
          name: "Second state",
          isRecovered: true,
          mayBeNewer: false,
          savedAtMs: intact.savedAtMs,
          revision: 3,
          versions,
        },
      });
    }
  });

  test("tells a newer release's design from a corrupt one when it recovers an earlier version", () => {
    const versions = [{ revision: 1, savedAtMs: null, name: null, text: storedDesign("b", "First state").text }];
    const text = '{"format":"plimsoll","version":1,"nodes":[],"roadmap":[]}';
    const [restored] = readAll(backupOf([{ ...storedDesign("b", "Newer"), revision: 2, text, versions }]));
    expect(restored?.read).toMatchObject({ value: { name: "First state", isRecovered: true, mayBeNewer: true } });
  });

  test("embeds images in the design file, and stores the images of earlier versions once", () => {
    const now = designWithImages(testPng());
    const before = designWithImages(testPng(), testJpeg());
    const printWithImageRefs = (source: Design) => printDesignFile(replaceImagesWithRefs(source));
    const versions = [1, 2].map((revision) => ({
      revision,
      savedAtMs: null,
      name: null,
      text: printWithImageRefs(before),
    }));
    const pictures = imageDataByRef(before.images.values());
    const design = {
      ...storedDesign("a", "Design"),
      name: now.name,
      text: printWithImageRefs(now),
      versions,
      pictures,
    };
    const bytes = backupOf([design]);
    const files = unzipSync(bytes);
    const intact = readDesignFile(strFromU8(files["designs/a.plimsoll.json"] ?? new Uint8Array()), testKinds);
    expect(intact).toEqual({ ok: true, value: now });
    const imageFiles = Object.keys(files).filter((name) => name.startsWith("pictures/"));
    expect(imageFiles.map((name) => name.split(".").at(-1))).toEqual(["png", "jpg"]);
    expect(readAll(bytes)).toMatchObject([{ read: { ok: true, value: design } }]);
  });

  test("is readable after being re-zipped inside a folder", () => {
    const row = { id: "a", name: "Packed" };
    const bytes = zipSync({
      "my backup/backup.json": strToU8(JSON.stringify({ format: "plimsoll-backup", version: 1, designs: [row, 7] })),
      "my backup/designs/a.plimsoll.json": strToU8(storedDesign("a", "Packed").text),
    });
    expect(readAll(bytes)).toMatchObject([{ name: "Packed", read: { ok: true, value: { revision: 1 } } }]);
  });

  test.each([{}, { goals: 3, running: { design: "a", elapsedMs: -1 } }])(
    "restores designs and interviews if the optional keys are %j",
    (keys) => {
      const [designs, interviews] = [[{ id: "a", ...keys }], [{ id: "i", name: "Chat", me: "candidate", ...keys }]];
      const bytes = zipSync({
        "backup.json": strToU8(JSON.stringify({ format: "plimsoll-backup", version: 1, designs, interviews })),
      });
      expect(openBackup(bytes, testKinds)).toMatchObject({ ok: true, value: [{ goals: [] }] });
      expect(listBackupInterviews(bytes).map(({ id, running }) => [id, running])).toEqual([["i", undefined]]);
    },
  );

  test("drops earlier versions before designs if it reaches the size limit", () => {
    const text = "x".repeat(1000);
    const versions = [1, 2, 3].map((revision) => ({ revision, savedAtMs: null, name: null, text }));
    const writer = createBackupWriter(2, () => {}, 10_000);
    expect(writer.add({ ...storedDesign("a", "Large"), versions })).toBe(true);
    expect(writer.add({ ...storedDesign("b", "Large"), versions })).toBe(true);
    expect(writer.add({ ...storedDesign("c", "Too much"), text: "x".repeat(9000) })).toBe(false);
    expect(writer.finish()).toEqual({ skippedVersions: 2 });
  });

  test.each([
    ["is truncated", (bytes: Uint8Array) => bytes.subarray(0, bytes.length - 30)],
    ["isn't a backup", () => zipSync({ "word/document.xml": strToU8("<w/>") })],
    ["declares too large a size", withHugeDeclaredSizes],
  ])("is rejected with an error message if the ZIP file %s", (_, change) => {
    const bytes = change(backupOf([storedDesign("a", "First")]));
    expect(isBackup(bytes)).toBe(true);
    expect(openBackup(bytes, testKinds)).toMatchObject({ ok: false, problem: [{ message: expect.any(String) }] });
  });

  test("never throws when it's read with a corrupt byte", async () => {
    const intact = backupOf([storedDesign("a", "First"), storedDesign("b", "Second")]);
    await fc.assert(
      fc.property(fc.nat(intact.length - 1), fc.nat(255), (offset, byte) => {
        const bytes = intact.slice();
        bytes[offset] = byte;
        const opened = openBackup(bytes, testKinds);
        if (opened.ok) for (const entry of opened.value) entry.read();
      }),
      { seed: 11, numRuns: bySize({ small: 100, full: 400 }) },
    );
  });
});

/** Rewrites a small ZIP file's headers to declare huge uncompressed sizes. */
function withHugeDeclaredSizes(bytes: Uint8Array): Uint8Array {
  const large = bytes.slice();
  const view = new DataView(large.buffer);
  for (let at = 0; at + 28 < large.length; at += 1) {
    // In a central directory header, the uncompressed size is at offset 24.
    if (view.getUint32(at, true) === 0x02014b50) view.setUint32(at + 24, maxBackupBytes, true);
  }
  return large;
}

describe("the recovery page's export", () => {
  const text1 = printDesignFile(emptyDesign("One"));
  const text2 = printDesignFile(emptyDesign("Two"));
  const records = [
    { store: "designs", id: "a", revision: 2, name: "Two", savedAtMs: 5, text: text2 },
    { store: "designs", id: "b", revision: 1, name: "Damaged", savedAtMs: null, text: '{\n  "id": "b"\n}' },
    { store: "snapshots", id: "a", revision: 1, name: "a", savedAtMs: 4, text: text1 },
    { store: "versionNames", id: "a", revision: 1, name: "Draft", savedAtMs: null, text: "{}" },
    { store: "second copies", id: "c", revision: 9, name: "Lost", savedAtMs: 6, text: text1 },
    { store: "images", id: "a", revision: null, name: "picture:3-1", savedAtMs: null, text: "abc" },
  ];
  const bytes = strToU8(JSON.stringify(records, null, 2));

  test("is read with its versions and local backups", () => {
    const [two, damaged, fromLocalBackup] = readAll(bytes);
    const versions = [{ revision: 1, savedAtMs: 4, name: "Draft", text: text1 }];
    expect(two?.read).toMatchObject({ ok: true, value: { id: "a", name: "Two", revision: 2, text: text2, versions } });
    expect(two?.read).toMatchObject({ value: { pictures: new Map([["picture:3-1", "abc"]]) } });
    expect(damaged).toMatchObject({ name: "Damaged", read: { ok: false } });
    expect(fromLocalBackup?.read).toMatchObject({ ok: true, value: { id: "c", revision: 9 } });
  });

  test("is rejected if it's truncated", () => {
    const half = bytes.subarray(0, bytes.length / 2);
    expect(isBackup(half)).toBe(true);
    expect(openBackup(half, testKinds).ok).toBe(false);
  });

  test("is distinguished from a design file", () => {
    expect(isBackup(strToU8(text1))).toBe(false);
    expect(isBackup(strToU8("[1, 2]"))).toBe(false);
  });
});
