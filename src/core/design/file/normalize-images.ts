import type { DesignImage } from "../image-header.ts";
import { readImageHeader } from "../image-header.ts";
import { checkImageLimits, checkTotalImageLimits } from "../images.ts";
import { isPlainRecord } from "../json-value.ts";
import { isImageRef } from "./image-refs.ts";
import { quote } from "./validation-error.ts";
import type { WarningList } from "./warning-list.ts";

/**
 * Drops images that are corrupt, unsupported, too large, or over the design's total limits, so that the rest of the
 * file still loads. Corrects each image's type and dimensions from its header. Malformed entries are left for the
 * schema to reject.
 */
export function normalizeImages(value: unknown, allowRefs: boolean, warnings: WarningList): unknown {
  if (!Array.isArray(value)) return value;
  const items: readonly unknown[] = value;
  const accepted: DesignImage[] = [];
  const normalized = items.flatMap((item, index): readonly unknown[] => {
    if (!isPlainRecord(item) || typeof item["data"] !== "string") return [item];
    const { id, data } = item;
    if (allowRefs && isImageRef(data)) return [item];
    const skip = (reason: string) => {
      const name = typeof id === "string" ? ` ${quote(id)}` : "";
      warnings.add(["images", index], `Skipped image${name}. ${reason}`);
      return [];
    };
    const header = readImageHeader(data);
    if (header === null) return skip("It's corrupt or isn't a JPEG or PNG.");
    const image = { id: String(id), ...header, data };
    const error = checkImageLimits(image) ?? checkTotalImageLimits([...accepted, image]);
    if (error !== null) return skip(error);
    accepted.push(image);
    const matchesHeader =
      item["type"] === header.type && item["width"] === header.width && item["height"] === header.height;
    if (matchesHeader) return [item];
    const actualFormat = `${header.type}, ${header.width} × ${header.height} pixels`;
    warnings.add(["images", index], `Corrected the image metadata to ${actualFormat}.`);
    return [{ ...item, ...header }];
  });
  const isSame = normalized.length === items.length && normalized.every((item, index) => item === items[index]);
  return isSame ? value : normalized;
}

export function warnAboutMissingImages(annotations: unknown, images: unknown, warnings: WarningList): void {
  if (!Array.isArray(annotations)) return;
  const idOf = (item: unknown): unknown => (isPlainRecord(item) ? item["id"] : undefined);
  const ids = new Set(Array.isArray(images) ? images.map(idOf) : []);
  annotations.forEach((item: unknown, index) => {
    const image = isPlainRecord(item) && Object.hasOwn(item, "image") ? item["image"] : undefined;
    if (typeof image !== "string" || ids.has(image)) return;
    warnings.add(
      ["annotations", index, "image"],
      `Image ${quote(image)} is missing, so its alt text is shown instead.`,
    );
  });
}
