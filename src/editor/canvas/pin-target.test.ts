import { expect, test } from "vitest";
import type { Annotation, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { findPinTarget } from "./pin-target.ts";

const nodeBoxes = new Map([["api", { x: 100, y: 100, width: 194, height: 76 }]]);
const onNode = { x: 150, y: 120 };
const designWith = (type: Annotation["type"]): Design => ({
  ...emptyDesign(),
  nodes: new Map([["api", { id: "api", kind: "service" }]]),
  annotations: new Map([["a", { id: "a", type }]]),
});
const box = (width: number) => ({ x: 90, y: 90, width, height: 300 });

test("findPinTarget pins a note or image to the node it's dropped on, unless the image surrounds the node", () => {
  expect(findPinTarget(designWith("note"), nodeBoxes, { id: "a", box: box(400) }, onNode)).toBe("api");
  expect(findPinTarget(designWith("image"), nodeBoxes, { id: "a", box: box(120) }, onNode)).toBe("api");
  expect(findPinTarget(designWith("image"), nodeBoxes, { id: "a", box: box(400) }, onNode)).toBeNull();
  expect(findPinTarget(designWith("text"), nodeBoxes, { id: "a", box: box(120) }, onNode)).toBeNull();
  expect(findPinTarget(designWith("note"), nodeBoxes, { id: "a", box: box(120) }, { x: 0, y: 0 })).toBeNull();
});

test("findPinTarget doesn't pin a note to itself", () => {
  const ownBox = new Map([["a", box(194)]]);
  expect(findPinTarget(designWith("note"), ownBox, { id: "a", box: box(194) }, onNode)).toBeNull();
});
