import { checksum } from "#src/core/util/checksum.ts";
import { indexById, unique } from "#src/core/util/collections.ts";
import type { Design } from "../document.ts";
import type { DesignImage } from "../image-header.ts";

/** Base64 image data by image reference. */
export type ImageDataByRef = ReadonlyMap<string, string>;

/**
 * Storage saves each image once. Designs, versions, and undo steps store a reference with this prefix in place of
 * `data`. Base64 has no colon, so a reference can't be mistaken for image data.
 */
const refPrefix = "picture:";
const refPattern = /"(picture:\d+-[0-9a-f]{8})"/g;
/**
 * Matches image data in JSON text by the JPEG or PNG signature. It can't match inside a string, because quotes there
 * are escaped.
 */
const imageDataPattern = /("data":\s*)"((?:\/9j\/|iVBORw0KGgo)[A-Za-z0-9+/=]+)"/g;

export const isImageRef = (data: string): boolean => data.startsWith(refPrefix);

const refCache = new WeakMap<DesignImage, DesignImage>();

export function toImageRef(image: DesignImage): DesignImage {
  if (isImageRef(image.data)) return image;
  return refCache.getOrInsertComputed(image, () => ({ ...image, data: `${refPrefix}${checksum(image.data)}` }));
}

/** Replaces the data of every image in the design with a reference. */
export function replaceImagesWithRefs(design: Design): Design {
  if (design.images.size === 0) return design;
  return { ...design, images: indexById([...design.images.values()].map(toImageRef)) };
}

/** Maps references to image data. Skips images that contain only a reference. */
export function imageDataByRef(images: Iterable<DesignImage>): ImageDataByRef {
  const loaded = [...images].filter(({ data }) => !isImageRef(data));
  return new Map(loaded.map((image) => [toImageRef(image).data, image.data]));
}

/**
 * Replaces image references with their data. A reference is left as is if its data is missing or fails the checksum.
 */
export function resolveImageRefs(design: Design, dataByRef: ImageDataByRef): Design {
  if (dataByRef.size === 0 || !hasImageRefs(design)) return design;
  const images = [...design.images].map(([id, image]): [string, DesignImage] => {
    const data = dataByRef.get(image.data);
    if (data === undefined || image.data !== `${refPrefix}${checksum(data)}`) return [id, image];
    const resolved = { ...image, data };
    refCache.set(resolved, image);
    return [id, resolved];
  });
  return { ...design, images: new Map(images) };
}

function hasImageRefs({ images }: Design): boolean {
  return [...images.values()].some(({ data }) => isImageRef(data));
}

/** Replaces image data with references in JSON text that contains designs or fragments. */
export function extractImagesFromText(text: string): { readonly text: string; readonly images: ImageDataByRef } {
  const found = new Map<string, string>();
  const short = text.replace(imageDataPattern, (_, key: string, data: string) => {
    const ref = `${refPrefix}${checksum(data)}`;
    found.set(ref, data);
    return `${key}"${ref}"`;
  });
  return { text: short, images: found };
}

export function findImageRefs(text: string): readonly string[] {
  return text.includes(refPrefix) ? unique([...text.matchAll(refPattern)].map(([, ref = ""]) => ref)) : [];
}

/** Replaces image references in JSON text with their data. A reference is left as is if its data is missing. */
export function resolveImageRefsInText(text: string, dataByRef: ImageDataByRef): string {
  if (dataByRef.size === 0 || !text.includes(refPrefix)) return text;
  return text.replace(refPattern, (match, ref: string) => {
    const data = dataByRef.get(ref);
    return data === undefined ? match : `"${data}"`;
  });
}
