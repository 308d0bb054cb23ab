import { NodeToolbar, Position } from "@xyflow/react";
import type { Annotation } from "#src/core/design/document.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { fromBase64 } from "#src/core/util/base64.ts";
import { useIsReadOnly, useSession } from "#src/editor/ui-store/use-session.ts";
import { useCanvas, useCanvasTools } from "../canvas-context.ts";
import styles from "./canvas-image.module.css";

const objectUrls = new WeakMap<DesignImage, string>();
const urlCleanup = new FinalizationRegistry<string>((url) => URL.revokeObjectURL(url));

/**
 * Returns an object URL that's cached for the image's lifetime, so the browser decodes it once. Returns null if the
 * image data is missing.
 */
function objectUrlOf(image: DesignImage): string | null {
  const cached = objectUrls.get(image);
  if (cached !== undefined) return cached;
  const bytes = fromBase64(image.data);
  if (bytes === null) return null;
  const url = URL.createObjectURL(new Blob([bytes], { type: image.type }));
  objectUrls.set(image, url);
  urlCleanup.register(image, url);
  return url;
}

/** Renders an image annotation, or its alt text if the file doesn't contain the image. */
export function CanvasImage({ record }: { readonly record: Annotation }) {
  const { id, text = "" } = record;
  const image = useSession(({ design }) => design.images.get(record.image ?? ""));
  const url = image === undefined ? null : objectUrlOf(image);
  return (
    <>
      {url === null ? (
        <span className={styles["missing"]}>{text === "" ? "Image not found" : text}</span>
      ) : (
        <img
          className={styles["picture"]}
          src={url}
          alt={text}
          data-type={image?.type}
          data-imported={record.zIndex !== undefined}
          draggable={false}
        />
      )}
      {text === "" ? <AltTextPrompt id={id} /> : null}
    </>
  );
}

/** Prompts for alt text once after an image is added. The prompt disappears when the selection changes. */
function AltTextPrompt({ id }: { readonly id: string }) {
  const { canvas } = useCanvasTools();
  const isPrompting = useCanvas(({ altTextPromptId, renaming }) => altTextPromptId === id && renaming === null);
  const isSelected = useSession(({ selectedNodes }) => selectedNodes.size === 1 && selectedNodes.has(id));
  const isReadOnly = useIsReadOnly();
  if (!isPrompting || !isSelected || isReadOnly) return null;
  return (
    <NodeToolbar nodeId={id} isVisible position={Position.Bottom} offset={16}>
      <button
        type="button"
        className={`nodrag nopan ${styles["question"]}`}
        onClick={() => canvas.setState({ renaming: id, altTextPromptId: null })}
      >
        Add alt text
      </button>
    </NodeToolbar>
  );
}
