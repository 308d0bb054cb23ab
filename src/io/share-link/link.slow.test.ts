import { deflateRawSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { indexById } from "#src/core/util/collections.ts";
import { whiteboardDesign } from "#tests/support/design/styled-designs.ts";
import { exportTestDesigns, manyScriptsDesign } from "#tests/support/io/sample-designs.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { withoutNotes } from "../outgoing/without-notes.ts";
import { linkExtras, outgoingDesign } from "../outgoing-design.ts";
import { isSketchLink, linkedView, linkLimits, packDesignFile, packLink, unpackDesign } from "./link.ts";
import { repairFragment } from "./repair-fragment.ts";

function openLink(data: string): string {
  const read = unpackDesign(data, kindDirectory);
  return read.ok ? printDesignFile(read.value) : read.problem;
}

const linkOf = (text: string) => `d1.${deflateRawSync(text).toString("base64url")}`;
const validLink = packDesignFile(manyScriptsDesign());

test("every design round-trips through a share link that is short enough for chat apps", async () => {
  for (const design of await exportTestDesigns()) {
    expect(openLink(packDesignFile(design))).toBe(printDesignFile(design));
    for (const include of [[], linkExtras]) {
      const data = packLink(design, { include });
      expect(openLink(data)).toBe(printDesignFile(outgoingDesign(design, { type: "link", include })));
      expect(data.length, design.name).toBeLessThan(linkLimits.chats);
    }
  }
});

test("a share link uses plain deflate, and tolerates inserted line breaks and trailing punctuation", () => {
  expect(openLink(linkOf('{"format":"plimsoll","version":1,"name":"Ä"}'))).toContain('"name": "Ä"');
  expect(openLink(`${validLink.slice(0, 70)}%0D%0A${validLink.slice(70)}).`)).toBe(openLink(validLink));
});

test("a share link keeps the zone count and the discount", () => {
  const fields = { requirements: { zones: 3 }, prices: { discount: 0.3 } };
  const link = packLink({ ...manyScriptsDesign(), ...fields });
  expect(unpackDesign(link, kindDirectory)).toMatchObject({ value: fields });
});

const withViews = { ...manyScriptsDesign(), views: indexById([{ id: "reads" }, { id: "写入." }]) };
const viewLink = packLink(withViews, { viewId: "写入.", include: ["views"] });

test("a share link opens on its view, or on the main diagram if it names none that exists", () => {
  expect(openLink(viewLink)).toContain("写入.");
  expect(linkedView(`${viewLink}).`, withViews)?.id).toBe("写入.");
  const plain = packLink(withViews, { include: ["views"] });
  expect(packLink(withViews, { viewId: "deleted", include: ["views"] })).toBe(plain);
  for (const suffix of ["", "/view0", "/view3", "/other"])
    expect(linkedView(plain + suffix, withViews)).toBeUndefined();
});

test("withoutNotes removes the same annotations from a view as from the main diagram", () => {
  const design = whiteboardDesign();
  const view = { id: "copy", annotations: [...design.annotations.values()] };
  const sent = withoutNotes({ ...design, views: indexById([view]) });
  expect(sent.annotations.size).toBeLessThan(design.annotations.size);
  expect(sent.views.get("copy")?.annotations).toEqual([...sent.annotations.values()]);
});

const encodeAll = (text: string) => text.replace(/[^a-z\d]/gi, (char) => `%${char.charCodeAt(0).toString(16)}`);

test.each<[string, (text: string) => string]>([
  ["percent-encoding", encodeAll],
  ["double percent-encoding", (text) => encodeAll(encodeAll(text))],
  ["Markdown escapes", (text) => text.replace(/[-_.]/g, "\\$&")],
  ["encoded Markdown escapes", (text) => encodeAll(text.replaceAll("_", "\\_"))],
  ["invisible line break hints", (text) => encodeURI(text.replace(/.{20}/g, "$&\u200b\u00ad"))],
  ["smart dashes", (text) => encodeURI(text.replaceAll("--", "\u2014"))],
  ["a tracking parameter", (text) => `${text}?utm_source=chat`],
])("a link survives %s", (_, mangle) => {
  expect(openLink(mangle(validLink))).toBe(openLink(validLink));
  expect(linkedView(repairFragment(mangle(`/shared/${viewLink}`)), withViews)?.id).toBe("写入.");
  const invitation = "/together/room--id_0123456789.key-_0123456789/Ada";
  expect(repairFragment(mangle(invitation))).toBe(invitation);
});

test("repairing a link leaves an encoded name intact", () => {
  const invitation = `/together/room.key/${encodeURIComponent("René / 100% & co?")}`;
  expect([invitation, encodeURIComponent(invitation)].map(repairFragment)).toEqual([invitation, invitation]);
});

test("a share link never ends with punctuation", () => {
  const shop = manyScriptsDesign();
  const designs = Array.from({ length: 200 }, (_, index) => ({ ...shop, name: `${index ** 3}` }));
  const padded = designs.filter((design) => /[-_](?:AA)?$/.test(packDesignFile(design)));
  expect(padded.length).toBeGreaterThan(0);
  for (const design of padded) {
    expect(packDesignFile(design)).toMatch(/AA$/);
    expect(openLink(packDesignFile(design))).toBe(printDesignFile(design));
  }
});

test("an invalid share link reports the reason", async () => {
  expect(openLink(linkOf(" ".repeat(6_000_000)))).toContain("larger than 5 MB");
  expect(openLink(validLink.replace("d1.", "d2."))).toContain("newer version");
  expect(openLink(linkOf("[]"))).toContain("has a design that can't be read: The document is an array.");
  const newer = '{"format":"plimsoll","version":1,"name":7,"roadmap":[]}';
  expect(openLink(linkOf(newer))).toContain('Unknown key "roadmap". It may be from a newer release');
  await fc.assert(
    fc.property(fc.nat(validLink.length - 20), fc.string(), (length, rest) =>
      openLink(validLink.slice(0, length) + rest).startsWith("This link "),
    ),
    { seed: 1 },
  );
});

test("a link opens without analysis if it was shared that way, or has no traffic", () => {
  const rated = sketchFrom("users 10/s -> api");
  const plain = sketchFrom("users -> api");
  const link = packLink(rated, { isSketch: true });
  expect(openLink(link)).toBe(printDesignFile(rated));
  expect([isSketchLink(link, rated), isSketchLink(packLink(rated), rated)]).toEqual([true, false]);
  expect(isSketchLink(packLink(plain), plain)).toBe(true);
});
