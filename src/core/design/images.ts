import { excluding, sumBy } from "#src/core/util/collections.ts";
import { formatCount } from "#src/core/util/format.ts";
import { without } from "./commands/command-result.ts";
import type { Design, Table } from "./document.ts";
import type { ValidationError } from "./file/validation-error.ts";
import { nextId } from "./ids.ts";
import type { DesignImage } from "./image-header.ts";
import { limits } from "./limits.ts";
import type { Proposal } from "./proposals/proposal.ts";
import { allAnnotations } from "./views/view.ts";

function imageBytes({ data }: Pick<DesignImage, "data">): number {
  return (data.length / 4) * 3 - (data.endsWith("==") ? 2 : data.endsWith("=") ? 1 : 0);
}

export function totalImageBytes(images: Iterable<DesignImage>): number {
  return sumBy([...images], imageBytes);
}

/** Formats a size such as "300 kB" or "1.4 MB", rounding up. */
export function formatImageSize(bytes: number): string {
  return bytes < 1_000_000 ? `${Math.ceil(bytes / 1000)} kB` : `${Math.ceil(bytes / 100_000) / 10} MB`;
}

/** Returns an error message if an image exceeds the dimension or file size limit, or null if it doesn't. */
export function checkImageLimits(image: Pick<DesignImage, "width" | "height" | "data">): string | null {
  const side = Math.max(image.width, image.height);
  if (side > limits.imageSide) {
    return `The image's longest side is ${side} pixels, and the limit is ${limits.imageSide}.`;
  }
  const bytes = imageBytes(image);
  if (bytes <= limits.imageBytes) return null;
  return `The image is ${formatImageSize(bytes)}, and the limit is ${formatImageSize(limits.imageBytes)}.`;
}

/** Returns an error message if the images exceed a design's count or total size limit, or null if they don't. */
export function checkTotalImageLimits(images: readonly DesignImage[]): string | null {
  if (images.length > limits.images) return `A design can contain at most ${formatCount(limits.images)} images.`;
  const bytes = totalImageBytes(images);
  if (bytes <= limits.imagesBytes) return null;
  return `Images would total ${formatImageSize(bytes)}, and the limit per design is ${formatImageSize(limits.imagesBytes)}.`;
}

/**
 * Merges images into a design's image table and deduplicates them by content. Returns the table and a map from old to
 * new IDs, or an error if a limit is exceeded.
 */
export function mergeImages(
  design: Design,
  added: readonly DesignImage[],
):
  | { readonly ok: true; readonly images: Table<DesignImage>; readonly ids: ReadonlyMap<string, string> }
  | { readonly ok: false; readonly error: ValidationError } {
  const images = new Map(design.images);
  const ids = new Map<string, string>();
  for (const image of added) {
    const duplicate = [...images.values()].find(({ data }) => data === image.data);
    const id = duplicate?.id ?? (images.has(image.id) ? nextId(design, image.id, new Set(images.keys())) : image.id);
    ids.set(image.id, id);
    if (duplicate === undefined) images.set(id, { ...image, id });
  }
  if (images.size === design.images.size) return { ok: true, images: design.images, ids };
  const message = checkTotalImageLimits([...images.values()]);
  if (message === null) return { ok: true, images, ids };
  return { ok: false, error: { code: "too-large", path: ["images"], message, expected: "fewer or smaller images" } };
}

/** Returns the IDs of the images that an icon or an annotation, in any diagram or proposal, shows. */
export function usedImageIds(design: Design): readonly string[] {
  const current = [...design.nodes.values(), ...allAnnotations(design)].flatMap(({ image }) => image ?? []);
  return [...current, ...[...design.proposals.values()].flatMap(proposedImageIds)];
}

/** Returns the IDs of the images that the records which a proposal adds or changes show. */
function proposedImageIds({ change: { nodes, annotations, views } }: Proposal): readonly string[] {
  const records = [
    ...[...(nodes?.records ?? []), ...(annotations?.records ?? [])].flatMap(({ after }) => after ?? []),
    ...(views?.records ?? []).flatMap(({ after }) => after?.annotations ?? []),
  ];
  return records.flatMap(({ image }) => image ?? []);
}

/** Removes the images whose last use an edit removed. */
export function removeUnusedImages(before: Design, after: Design): Design {
  if (after.images.size === 0) return after;
  const dropped = excluding(usedImageIds(before), usedImageIds(after));
  return dropped.length === 0 ? after : { ...after, images: without(after.images, new Set(dropped)) };
}

const none: Table<never> = new Map<string, never>();

/** Strips images, views, and proposals from a design, because they're large and the analysis doesn't need them. */
export function withoutImages(design: Design): Design {
  const { images, views, proposals } = design;
  if (images.size + views.size + proposals.size === 0) return design;
  return { ...design, images: none, views: none, proposals: none };
}
