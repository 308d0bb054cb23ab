import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { indexById } from "#src/core/util/collections.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { jpegBytes, pngBytes, testJpeg, testPng } from "#tests/support/design/sample-images.ts";
import { addImage } from "./commands/annotation-commands.ts";
import { duplicateItems, pasteFragment } from "./commands/insert-copies.ts";
import { removeItems } from "./commands/remove-items.ts";
import type { Design } from "./document.ts";
import { emptyDesign } from "./empty-design.ts";
import {
  extractImagesFromText,
  imageDataByRef,
  replaceImagesWithRefs,
  resolveImageRefsInText,
} from "./file/image-refs.ts";
import { printDesignFile } from "./file/print-design-file.ts";
import { readDesignFile, readStoredDesign } from "./file/read-design-file.ts";
import { copyFragment, printFragment, readFragment } from "./fragment.ts";
import { nextId } from "./ids.ts";
import type { DesignImage } from "./image-header.ts";
import { readImageHeader } from "./image-header.ts";
import { limits } from "./limits.ts";

const unwrap = (outcome: ReturnType<typeof addImage>): Design => {
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
};

const tryAddImage = (design: Design, image: DesignImage, id = `shows-${image.id}`) => {
  const size = { width: 40, height: 30 };
  return addImage(design, {
    image,
    annotation: { id, text: "A map", position: { x: 0, y: 0 }, size },
    kinds: testKinds,
  });
};

const withImages = unwrap(tryAddImage(unwrap(tryAddImage(emptyDesign(), testPng())), testJpeg()));

describe("readImageHeader", () => {
  const side = fc.integer({ min: 1, max: 60 });

  test("returns the type and size of a PNG, or of a JPEG with or without metadata", async () => {
    await fc.assert(
      fc.property(
        side,
        side,
        fc.option(fc.integer({ min: 1, max: 8 }), { nil: undefined }),
        (width, height, orientation) => {
          expect(readImageHeader(pngBytes(width, height).toBase64())).toEqual({ type: "image/png", width, height });
          expect(readImageHeader(jpegBytes(width, height, orientation).toBase64())).toEqual({
            type: "image/jpeg",
            width,
            height,
          });
        },
      ),
      { seed: 3, numRuns: 40 },
    );
  });

  test("never throws, and returns null for a truncated header", async () => {
    const jpeg = jpegBytes(9, 9, 6);
    await fc.assert(
      fc.property(fc.nat(jpeg.length - 1), fc.nat(255), fc.uint8Array({ maxLength: 40 }), (at, byte, tail) => {
        const changed = jpeg.slice();
        changed[at] = byte;
        readImageHeader(changed.toBase64());
        readImageHeader(Uint8Array.from([0xff, 0xd8, ...tail]).toBase64());
        expect(readImageHeader(tail.toBase64())).toBeNull();
      }),
      { seed: 5, numRuns: 300 },
    );
    expect(readImageHeader(jpeg.subarray(0, 40).toBase64())).toBeNull();
    for (const text of ["", "abc", "data:image/png;base64,", '<svg onload="x">', "iVBORw0KGgo"]) {
      expect(readImageHeader(text)).toBeNull();
    }
  });
});

describe("design file with images", () => {
  const file = (images: unknown, annotations: unknown = []) =>
    JSON.stringify({ format: "plimsoll", version: 1, annotations, images });
  const imageAnnotation = (image: string) => ({ id: "a", type: "image", image, text: "A map" });

  test("survives a round trip byte for byte", () => {
    const text = printDesignFile(withImages);
    const read = readDesignFile(text, testKinds);
    expect(read).toEqual({ ok: true, value: withImages });
    expect(printDesignFile(withImages)).toBe(text);
    expect(JSON.parse(text).version).toBe(2);
  });

  test.each([
    ["invalid base64", { ...testPng(), data: "iVBORw0K!" }, "corrupt or isn't"],
    ["an SVG", { ...testPng(), data: new TextEncoder().encode("<svg><script/></svg>").toBase64() }, "isn't a JPEG"],
    ["too many pixels", testJpeg("img1", 1601, 2), "the limit is 1600"],
    ["too many bytes", testPng("img1", 300, 300), "the limit is 300 kB"],
  ])("skips an image with %s, warns, and reads the rest", (_, image, reason) => {
    const read = readDesignFile(file([image, testJpeg()], [imageAnnotation("img1")]), testKinds);
    if (!read.ok) throw new Error(read.problem[0]?.message);
    expect([...read.value.images.keys()]).toEqual(["photo"]);
    expect(read.value.annotations.get("a")).toEqual(imageAnnotation("img1"));
    const notes = read.notes?.map(({ message }) => message) ?? [];
    expect(notes[0]).toContain(reason);
    expect(notes[1]).toContain('Image "img1" is missing');
  });

  test("corrects a wrong type or size from the image header", () => {
    const mislabeled = { ...testJpeg("img1", 20, 10), type: "image/png", width: 5 };
    const read = readDesignFile(file([mislabeled]), testKinds);
    expect(read).toMatchObject({ ok: true, notes: [{ message: expect.stringContaining("20 × 10") }] });
    expect(read.ok && read.value.images.get("img1")).toEqual(testJpeg("img1", 20, 10));
  });

  test("reads only the first images if their total size exceeds the limit", () => {
    const many = Array.from({ length: 60 }, (_, index) => testPng(`p${index}`, 2, 2, index));
    const read = readDesignFile(file(many), testKinds);
    expect(read.ok && read.value.images.size).toBe(many.length);
    const heavy = Array.from({ length: 9 }, (_, index) => testPng(`p${index}`, 250, 250, index));
    const truncated = readDesignFile(file(heavy), testKinds);
    const notes = truncated.ok ? truncated.notes?.map(({ message }) => message) : [];
    expect(notes).toEqual(
      ["p7", "p8"].map((id) => expect.stringMatching(`Skipped image "${id}". .* the limit per design is 2 MB`)),
    );
  });

  test.each([[5], [[5]], [[{ id: "x" }]], [[{ ...testPng(), script: 1 }]], [[testPng(), testPng()]]])(
    "rejects the malformed image list %j and reports its path",
    (images) => {
      const read = readDesignFile(file(images), testKinds);
      if (read.ok) throw new Error("Expected the file to be rejected");
      for (const { path } of read.problem) expect(path).toMatch(/^\$\.images/);
    },
  );

  test("returns a valid design or errors with paths for any image record", async () => {
    const record = fc.record(
      {
        id: fc.constantFrom("img1", "", "b", 5),
        type: fc.constantFrom("image/png", "image/svg+xml", null),
        width: fc.oneof(fc.integer(), fc.constant("4")),
        height: fc.integer({ min: 0, max: 4 }),
        data: fc.oneof(fc.string(), fc.base64String(), fc.constant(testPng().data), fc.constant(null)),
      },
      { requiredKeys: [] },
    );
    await fc.assert(
      fc.property(fc.array(record, { maxLength: 3 }), (images) => {
        const read = readDesignFile(file(images, [imageAnnotation("img1")]), testKinds);
        if (!read.ok) expect(read.problem.every(({ path }) => path.startsWith("$.images"))).toBe(true);
        else
          for (const { data, type, width, height } of read.value.images.values())
            expect(readImageHeader(data)).toEqual({ type, width, height });
      }),
      { seed: 9, numRuns: 300 },
    );
  });
});

describe("image commands", () => {
  test("stores identical images once, and removes the data with the last annotation that uses it", () => {
    const twice = unwrap(tryAddImage(withImages, { ...testPng(), id: "other" }, "again"));
    expect(twice.images).toBe(withImages.images);
    expect(twice.annotations.get("again")?.image).toBe("img1");
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(twice, prefix, reserved);
    const copied = unwrap(duplicateItems(twice, { ids: ["again"], newId, offset: { x: 5, y: 5 }, kinds: testKinds }));
    expect(copied.images).toBe(withImages.images);
    const one = unwrap(removeItems(copied, { ids: ["again", "again-2"] }));
    expect(one.images).toBe(withImages.images);
    expect([...unwrap(removeItems(one, { ids: ["shows-img1"] })).images.keys()]).toEqual(["photo"]);
  });

  test("names the limit that an added image exceeds", () => {
    expect(tryAddImage(withImages, testPng("big", 300, 300))).toMatchObject({
      problem: { message: expect.stringContaining("the limit is 300 kB") },
    });
    expect(tryAddImage(withImages, testJpeg("long", 2000, 2))).toMatchObject({
      problem: { message: expect.stringContaining("the limit is 1600") },
    });
    const fill = (side: number) =>
      Array.from({ length: 9 }, (_, index) => testPng(`p${index}`, side, side, index)).reduce(
        (design, image) => (design.ok ? tryAddImage(design.value, image) : design),
        tryAddImage(emptyDesign(), testJpeg()),
      );
    expect(fill(260)).toMatchObject({ problem: { message: expect.stringContaining("the limit per design is 2 MB") } });
    const many = Array.from({ length: limits.images }, (_, index) => ({ ...testPng(`p${index}`), data: `${index}` }));
    expect(tryAddImage({ ...emptyDesign(), images: indexById(many) }, testJpeg())).toMatchObject({
      problem: { message: expect.stringContaining("at most 1,000 images") },
    });
    expect(tryAddImage(unwrap(fill(2)), testPng("eleventh", 3, 3))).toMatchObject({ ok: true });
    expect(tryAddImage(withImages, { ...testJpeg("lie"), width: 9 })).toMatchObject({ ok: false });
  });

  test("pasting into another design includes the image under an unused ID", () => {
    const text = printFragment(copyFragment(withImages, ["shows-img1"]));
    const fragment = readFragment(text, testKinds);
    if (!fragment.ok) throw new Error(fragment.problem[0]?.message);
    const other = unwrap(tryAddImage(emptyDesign(), testJpeg("img1")));
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(other, prefix, reserved);
    const pasted = unwrap(
      pasteFragment(other, { fragment: fragment.value, newId, offset: { x: 0, y: 0 }, kinds: testKinds }),
    );
    const pastedAnnotation = [...pasted.annotations.values()].at(-1);
    expect(pastedAnnotation?.image).not.toBe("img1");
    expect(pasted.images.get(pastedAnnotation?.image ?? "")?.data).toBe(testPng().data);
  });
});

test("image references resolve to the original data, and only stored designs may contain them", () => {
  const design = replaceImagesWithRefs(withImages);
  const dataByRef = imageDataByRef(withImages.images.values());
  const textWithRefs = printDesignFile(design);
  expect(textWithRefs).not.toContain(testPng().data);
  expect(readDesignFile(resolveImageRefsInText(textWithRefs, dataByRef), testKinds)).toEqual({
    ok: true,
    value: withImages,
  });
  const inText = extractImagesFromText(printDesignFile(withImages));
  expect(inText.images).toEqual(dataByRef);
  expect(readStoredDesign(inText.text, testKinds)).toEqual({ ok: true, value: design });
  expect(readStoredDesign(textWithRefs, testKinds)).toEqual({ ok: true, value: design });
  expect(readDesignFile(textWithRefs, testKinds)).toMatchObject({ ok: true, value: { images: new Map() } });
});
