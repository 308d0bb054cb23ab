import { kindDirectory } from "#library/catalog.ts";
import { addImage } from "#src/core/design/commands/annotation-commands.ts";
import type { Position } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { readImageHeader } from "#src/core/design/image-header.ts";
import { formatImageSize, totalImageBytes } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import type { Session } from "#src/editor/session/session.ts";
import { editableFiles, generatorBytes, isExportedImage } from "#src/io/embedded-design.ts";
import { checkFileSize } from "#src/io/import/size-limits.ts";
import type { CanvasTools } from "../canvas-context.ts";
import { focusItem } from "../focus.ts";
import { findSpaceForText } from "../placement/drop-positions.ts";
import { positionAnnotation } from "../placement/place-node.ts";
import { revealItems } from "../reveal-items.ts";
import { backWhiteLogo } from "./back-white-logo.ts";
import { type DecodedImage, decodeImage, fitSize, type ScaledImage, scaleImage, shrinkImage } from "./scale-image.ts";

/** Initial length of an image's longest side, in canvas units. This is about two nodes wide. */
const initialLongestSide = 400;
/** An image compressed below this size would be unrecognizable. */
const minBytes = 5_000;
/** Offset between images that are added together. */
const cascadeOffset = 32;

/** Adds dropped, pasted, or selected images as one undo step. If an image is rejected, a notice explains what to do. */
export async function addImages(
  tools: CanvasTools,
  files: readonly File[],
  clientPoint: Position | null,
): Promise<void> {
  const { session } = tools;
  const label = files.length === 1 ? "Add image" : `Add ${files.length} images`;
  const added: string[] = [];
  for (const file of files) {
    const tooLarge = checkFileSize(file.size);
    if (tooLarge !== null) {
      session.notify("problem", `"${file.name}" is too large. Choose ${tooLarge.expected}.`);
      continue;
    }
    const decoded = await decodeImage(file);
    if (decoded === null) {
      session.notify("problem", formatUnsupportedError(file));
      continue;
    }
    await explainExportedImage(session, file);
    const image = backWhiteLogo(decoded, limits.imageSide);
    const { images } = session.getDiagram();
    const shift = added.length * cascadeOffset;
    const position = clientPoint === null ? null : { x: clientPoint.x + shift, y: clientPoint.y + shift };
    const insert = async (scaled: ScaledImage) => {
      const id = await insertImage(tools, image, scaled, position, { label, first: added[0] });
      if (id !== null) added.push(id);
    };
    const remainingBytes = limits.imagesBytes - totalImageBytes(images.values());
    const maxBytes = Math.min(limits.imageBytes, remainingBytes);
    const scaled = await scaleImage(image, limits.imageSide, maxBytes);
    if (scaled.file.size <= maxBytes) await insert(scaled);
    else {
      const addSmaller = async () => {
        await insert(await shrinkImage(image, scaled, maxBytes));
        selectAndReveal(tools, added);
      };
      const resizeAction = { label: "Resize and add", run: () => void addSmaller() };
      session.notify(
        "problem",
        formatTooLargeError(scaled, remainingBytes),
        maxBytes < minBytes ? undefined : resizeAction,
      );
    }
  }
  selectAndReveal(tools, added);
}

/** Someone who drops an exported diagram probably expects to edit it. */
async function explainExportedImage(session: Session, file: File): Promise<void> {
  const start = new Uint8Array(await file.slice(0, generatorBytes).arrayBuffer());
  if (isExportedImage(start))
    session.notify("info", `"${file.name}" is only an image. To edit its diagram, ask for ${editableFiles}.`);
}

export function formatUnsupportedError({ name, type }: File): string {
  if (/hei[cf]/i.test(type) || /\.hei[cf]$/i.test(name)) {
    return `This browser can't display the HEIC photo "${name}". Convert it to JPEG and try again.`;
  }
  const advice = type === "image/svg+xml" ? " If it has another encoding, save it as UTF-8." : "";
  return `This browser can't display "${name}" as an image.${advice}`;
}

function formatTooLargeError({ width, height, file }: ScaledImage, remainingBytes: number): string {
  const size = `This image is ${formatImageSize(file.size)} at ${width} × ${height} pixels`;
  return remainingBytes < limits.imageBytes
    ? `${size}. The design has ${formatImageSize(Math.max(0, remainingBytes))} left of its ${formatImageSize(limits.imagesBytes)} image limit.`
    : `${size}. The limit per image is ${formatImageSize(limits.imageBytes)}.`;
}

/** Adds an image and returns its annotation ID. If the edit is rejected, notifies the user and returns null. */
async function insertImage(
  tools: CanvasTools,
  original: DecodedImage,
  { file }: ScaledImage,
  clientPoint: Position | null,
  { label, first }: { readonly label: string; readonly first: string | undefined },
): Promise<string | null> {
  const { session, view } = tools;
  const data = (await file.bytes()).toBase64();
  const header = readImageHeader(data);
  if (header === null) throw new Error("The browser couldn't encode the image.");
  const design = session.getDiagram();
  const size = fitSize(original, initialLongestSide);
  const center = clientPoint === null ? findSpaceForText(tools, size) : view.toCanvas(clientPoint);
  const image: DesignImage = { id: nextId(design, "img", new Set(design.images.keys())), ...header, data };
  const annotation = positionAnnotation(tools, "image", size, center);
  // Use one merge key so that all images, and alt text from `InlineTextEditor`, share one undo step.
  const gesture = first ?? annotation.id;
  return session.runOrNotify(label, addImage, { image, annotation, kinds: kindDirectory }, gesture)
    ? annotation.id
    : null;
}

/** Selects and reveals the new images. If there's only one, prompts for its alt text. */
function selectAndReveal(tools: CanvasTools, ids: readonly string[]): void {
  const [first, ...others] = ids;
  if (first === undefined) return;
  const { session, canvas } = tools;
  session.select(ids, []);
  canvas.setState({ altTextPromptId: others.length === 0 ? first : null });
  revealItems(tools, ids);
  focusItem(first);
}
