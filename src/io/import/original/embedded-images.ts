import { type DesignImage, readImageHeader } from "#src/core/design/image-header.ts";
import { checkImageLimits, totalImageBytes } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { ascending, maxOf } from "#src/core/util/collections.ts";
import { clamp } from "#src/core/util/numbers.ts";
import type { ImportedGraph } from "../imported-graph.ts";

/** An embedded image that a design can't store as it is, such as an SVG or a large PNG. */
export interface ImageToRedraw {
  /** The file, in base64. */
  readonly data: string;
  /** The longest side to give it, in pixels. It's sharp at twice the size that the original shows. */
  readonly side: number;
  /** Its share of the bytes that a design has for images. */
  readonly maxBytes: number;
}

/** Returns null if the file's format or size doesn't suit a design. */
export function toDesignImage(data: string): DesignImage | null {
  const header = readImageHeader(data);
  const image = header && { id: "embedded", ...header, data };
  return image && checkImageLimits(image) === null ? image : null;
}

/** A smaller image would be unrecognizable. */
const minRedrawnBytes = 5_000;
const minRedrawnSide = 256;

/** Returns the smallest images, for as long as each takes only its share of the bytes that are left for `count`. */
function keepWithinLimit(images: readonly DesignImage[], count: number): readonly DesignImage[] {
  const kept: DesignImage[] = [];
  let available: number = limits.imagesBytes;
  for (const image of images.toSorted(ascending(({ data }) => data.length))) {
    const bytes = totalImageBytes([image]);
    if (bytes > available / (count - kept.length)) break;
    kept.push(image);
    available -= bytes;
  }
  return kept;
}

/** Returns at most as many images as a design can have. */
export function findImagesToRedraw({ components, decorations = [] }: ImportedGraph): readonly ImageToRedraw[] {
  const items = [
    ...components.flatMap(({ appearance }) => appearance ?? []),
    ...decorations.flatMap((each) => (each.type === "image" ? each : [])),
  ];
  const usesByImage = [...Map.groupBy(items, ({ image }) => image)];
  const storable = usesByImage.flatMap(([data]) => toDesignImage(data ?? "") ?? []);
  const kept = keepWithinLimit(storable, usesByImage.filter(([data]) => data !== undefined).length);
  const storedData = new Set(kept.map(({ data }) => data));
  const found = usesByImage.flatMap(([data, uses]) => {
    if (data === undefined || storedData.has(data)) return [];
    const drawnSide = maxOf(uses, ({ box }) => Math.max(box.width, box.height), 0);
    return { data, side: clamp(Math.round(2 * drawnSide), minRedrawnSide, limits.imageSide) };
  });
  const redrawn = found.slice(0, limits.images);
  const share = Math.floor((limits.imagesBytes - totalImageBytes(kept)) / redrawn.length);
  return redrawn.map((image) => ({ ...image, maxBytes: clamp(share, minRedrawnBytes, limits.imageBytes) }));
}

/** @param redrawn the file to use instead of each embedded one, both in base64 */
export function withRedrawnImages(graph: ImportedGraph, redrawn: ReadonlyMap<string, string>): ImportedGraph {
  if (graph.decorations === undefined || redrawn.size === 0) return graph;
  const replace = <Item extends { readonly image?: string | undefined }>(item: Item): Item => {
    const image = redrawn.get(item.image ?? "");
    return image === undefined ? item : { ...item, image };
  };
  return {
    ...graph,
    components: graph.components.map((each) =>
      each.appearance ? { ...each, appearance: replace(each.appearance) } : each,
    ),
    decorations: graph.decorations.map((each) => (each.type === "image" ? replace(each) : each)),
  };
}
