import type { Design } from "#src/core/design/document.ts";
import { canvasItems } from "#src/core/design/queries.ts";
import { memoize } from "#src/core/util/memoize.ts";

/** Only the items of a draw.io or Excalidraw drawing have an exact font size. */
export const isImportedDrawing = memoize((design: Design): boolean =>
  canvasItems(design).some(({ fontSize }) => fontSize !== undefined),
);
