import { deflateSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { hostileDesign, hostileNames, templateDesign } from "#tests/support/io/sample-designs.ts";
import { embedInSvg } from "./embedded-design.ts";
import { renderSvg } from "./svg/render-svg.ts";

const design = await templateDesign("primary-replicas");
const file = printDesignFile(design);
const options = { theme: "light" } as const;
const utf8 = (text: string) => new TextEncoder().encode(text);
const image = renderSvg(design, catalog, null, options);
const svg = (hasDesign: boolean) => (hasDesign ? embedInSvg(image, file) : image);

const utf16 = (text: string) => new Uint8Array(Buffer.from(text, "utf16le"));
const latin1 = (text: string) => new Uint8Array(Buffer.from(text, "latin1"));
const withName = (name: string) => file.replace(/"name": "[^"]*"/, `"name": "${name}"`);

test.each([
  ["UTF-16", utf16(`\ufeff${file}`)],
  ["UTF-16 without a byte order mark", utf16("web -> api")],
  ["Latin-1", latin1(withName("Größe in Köln"))],
])("openFile says to save a file in %s as UTF-8", (_, bytes) => {
  expect(openFile("x.json", bytes, kindDirectory)).toMatchObject({
    problem: [{ message: `"x.json" isn't UTF-8 text.`, expected: expect.stringContaining("save it as UTF-8") }],
  });
});

describe("openFile detects the format by content, regardless of the file name", () => {
  test.each([
    ["a design file", utf8(file)],
    ["a design file with a byte order mark", utf8(`\ufeff${file}`)],
    ["a design file with CRLF line endings", utf8(file.replaceAll("\n", "\r\n"))],
    ["an exported SVG", utf8(svg(true))],
    ["an exported SVG after an XML declaration", utf8(`<?xml version="1.0"?>\n${svg(true)}`)],
    ["an exported SVG after a comment", utf8(`<!-- passed on -->\n${svg(true)}`)],
  ])("%s", (_, bytes) => {
    expect(openFile("holiday.jpeg", bytes, kindDirectory)).toEqual({ ok: true, value: design });
  });

  test.each([
    ["an SVG without an embedded design", utf8(svg(false)), "syntax", /doesn't contain a design/],
    ["an unrelated HTML page", utf8("<!doctype html><p>Hello"), "syntax", /doesn't contain a design/],
    ["compressed data", new Uint8Array(deflateSync(file)), "syntax", /isn't UTF-8 text/],
    ["an empty file", new Uint8Array(), "syntax", /./],
    ["JSON from another program", utf8('{"type":"other"}'), "shape", /./],
    [
      "a PNG from another program",
      new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]),
      "syntax",
      /doesn't contain a design/,
    ],
  ])("rejects %s with a reason", (_, bytes, code, message) => {
    const opened = openFile("file", bytes, kindDirectory);
    if (opened.ok) throw new Error("opened");
    const [first] = opened.problem;
    expect(first?.code).toBe(code);
    expect(first?.message).toMatch(message);
    expect(first?.expected).not.toBe("");
  });

  test.each([
    ["an SVG", utf8(image)],
    ["a PNG", new Uint8Array([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a])],
    ["a PDF", utf8("%PDF-1.7\n\0\0\x01\x02")],
  ])("says how to get %s that has the design", (_, bytes) => {
    expect(openFile("file", bytes, kindDirectory)).toMatchObject({
      problem: [{ expected: expect.stringMatching(/Include editable design.*--embed-design/) }],
    });
  });

  test("rejects a file over the size limit", () => {
    const opened = openFile("big", new Uint8Array(50_000_001), kindDirectory);
    expect(opened.ok ? null : opened.problem[0]?.code).toBe("too-large");
  });

  test("reports the same errors for an embedded design as for a design file", () => {
    const broken = svg(true).replace(
      /base64">[^<]*/,
      `base64">${Buffer.from('{"format":"plimsoll"}').toString("base64")}`,
    );
    const opened = openFile("drawing.svg", utf8(broken), kindDirectory);
    expect(opened).toEqual(openFile("file.json", utf8('{"format":"plimsoll"}'), kindDirectory));
    expect(opened.ok).toBe(false);
  });
});

test.each(hostileNames)("an SVG with the name %j opens as the same design", (name) => {
  const hostile = hostileDesign(name);
  const opened = openFile(
    "x.svg",
    utf8(embedInSvg(renderSvg(hostile, catalog, null, options), printDesignFile(hostile))),
    kindDirectory,
  );
  expect(opened).toEqual(openFile("x.json", utf8(printDesignFile(hostile)), kindDirectory));
});

test("explains how to restore the designs that the error screen downloads", () => {
  const records = [{ store: "designs", id: "a", revision: 1, name: "Shop", savedAtMs: 0, text: file }];
  expect(openFile("plimsoll-designs.json", utf8(JSON.stringify(records, null, 2)), kindDirectory)).toMatchObject({
    problem: [{ message: expect.stringContaining("is a backup"), expected: expect.stringContaining("home page") }],
  });
});
