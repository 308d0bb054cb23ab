import type { Annotation, DesignEdge, DesignNode } from "../document.ts";
import type { IsContainer } from "../kind-directory.ts";
import { exactBoxKeys, exactIconKeys, exactLineKeys, overridingFields } from "./exact-style.ts";
import { isShapeAnnotation } from "./shape-annotations.ts";
import type { Style, StyleKey } from "./style.ts";

export type StyledItem = DesignNode | DesignEdge | Annotation;

const textKeys: readonly StyleKey[] = ["color", "textSize", "align"];
const shapeKeys: readonly StyleKey[] = [...textKeys, "dash"];
const lineKeys: readonly StyleKey[] = ["color", "line", "dash", "weight", "heads", "textSize"];
const borderKeys: readonly StyleKey[] = ["color", "dash"];

const annotationKeys: Readonly<Record<Annotation["type"], readonly StyleKey[]>> = {
  text: textKeys,
  note: textKeys,
  frame: borderKeys,
  freehand: ["color"],
  arrow: lineKeys,
  image: [],
};

/** Returns the style properties that apply to an item. */
export function styleKeysOf(item: StyledItem, isContainer: IsContainer): readonly StyleKey[] {
  if ("source" in item) return lineKeys;
  if ("type" in item && !isShapeAnnotation(item)) return annotationKeys[item.type];
  if ("type" in item) return (item.icon ?? item.image) === undefined ? shapeKeys : [];
  if (item.shape !== undefined) return shapeKeys;
  if (item.outline !== undefined) return isContainer(item.kind) ? shapeKeys : [...shapeKeys, "cardStyle"];
  return isContainer(item.kind) ? borderKeys : ["color", "cardStyle"];
}

/** Returns the field that stores a style property. The design file names the color differently in each table. */
export function styleField(item: StyledItem, key: StyleKey): string {
  if (key !== "color" || "source" in item) return key;
  return "type" in item ? "colour" : "highlight";
}

/** Returns a style property of an item, or undefined if it has the default. */
export function styleValueOf<Key extends StyleKey>(item: StyledItem, key: Key): Style[Key] {
  return Reflect.get(item, styleField(item, key));
}

/** Returns true if an item has an exact value in place of a style property's named values. */
export function isOverridden(item: StyledItem, key: StyleKey): boolean {
  return overridingFields[key]?.some((field) => field in item) === true;
}

/** Returns the exact fields that apply to an item. A card has none, and a live table's text is always Markdown. */
export function exactKeysOf(item: StyledItem): readonly string[] {
  if ("source" in item || "ends" in item) return exactLineKeys;
  if ("kind" in item && item.cardStyle === "icon") return exactIconKeys;
  if ("kind" in item) return (item.shape ?? item.outline) === undefined ? [] : exactBoxKeys;
  return item.shows === undefined && ["text", "note", "frame"].includes(item.type) ? exactBoxKeys : [];
}
