import { checksum } from "#src/core/util/checksum.ts";
import { keyBy, lookUpAll, unique } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Change } from "../change.ts";
import { mapRecords } from "../commands/command-result.ts";
import type { Design, Table } from "../document.ts";
import { isImageRef } from "../file/image-refs.ts";
import type { DesignImage } from "../image-header.ts";
import { checkTotalImageLimits, mergeImages, removeUnusedImages, usedImageIds } from "../images.ts";
import type { RemovedItems } from "./removed-items.ts";

/** Another image can take the ID of one that left, so removed records refer to that one by its content. */
const contentIdOf = memoize(({ data }: DesignImage): string => `image:${checksum(data)}`);

/** Keeps the images that left the design for as long as a removed record shows them, up to one design's worth. */
export function trackRemovedImages(removed: RemovedItems, change: Change): RemovedItems {
  const { images: earlier = [], ...records } = removed;
  const changed = change.images?.records ?? [];
  if (earlier.length + changed.length === 0) return removed;
  const leaving = changed.flatMap(({ before }) => before ?? []);
  const arriving = changed.flatMap(({ after }) => after ?? []);
  const newIds = new Map([
    ...leaving.map((image) => [image.id, contentIdOf(image)] as const),
    ...arriving.map((image) => [contentIdOf(image), image.id] as const),
  ]);
  const updated = replaceImageIds(records, newIds);
  const json = JSON.stringify(updated);
  const images: DesignImage[] = [];
  for (const [id, image] of keyBy([...leaving, ...earlier], contentIdOf)) {
    const isShown = json.includes(`"${id}"`);
    if (isShown && checkTotalImageLimits([...images, image]) === null) images.push(image);
  }
  return images.length === 0 ? updated : { ...updated, images };
}

/**
 * Gives an edited design the images that its restored records show, and drops those whose last use left. An image stays
 * missing if the design has reached a limit.
 */
export function restoreImages(base: Design, edited: Design, { images = [] }: RemovedItems): Design {
  // A reference is left if storage lost the image's data.
  const loaded = images.filter(({ data }) => !isImageRef(data));
  const removedById = keyBy(loaded, contentIdOf);
  const usedIds = unique(usedImageIds(edited));
  let design = removeUnusedImages(base, edited);
  // A removed line can take an image that a proposal still shows.
  const droppedIds = usedIds.filter((id) => !design.images.has(id));
  for (const image of lookUpAll(base.images, droppedIds))
    design = { ...design, images: new Map(design.images).set(image.id, image) };
  for (const image of lookUpAll(removedById, usedIds)) design = withImage(design, image);
  return design;
}

function withImage(design: Design, image: DesignImage): Design {
  const merged = mergeImages(design, [image]);
  if (!merged.ok) return design;
  const newIds = new Map([[contentIdOf(image), merged.ids.get(image.id) ?? image.id]]);
  const update = <Item extends object>(table: Table<Item>): Table<Item> =>
    mapRecords(table, (record) => replaceImageIds(record, newIds));
  return {
    ...design,
    images: merged.images,
    nodes: update(design.nodes),
    annotations: update(design.annotations),
    views: update(design.views),
    proposals: update(design.proposals),
  };
}

/** Returns the same object if nothing changes. */
function replaceImageIds<Value extends object>(value: Value, newIds: ReadonlyMap<string, string>): Value {
  if (newIds.size === 0) return value;
  const replace = (key: string, field: unknown): unknown =>
    key === "image" && typeof field === "string" ? (newIds.get(field) ?? field) : field;
  const replaced: Value = JSON.parse(JSON.stringify(value), replace);
  return sameJson(replaced, value) ? value : replaced;
}
