import type { Locator } from "@playwright/test";

/** Returns the screen position at a fraction of a connection's path. The center of its bounding box can be off the path. */
export function pointOn(connection: Locator, fraction = 0.5): Promise<{ readonly x: number; readonly y: number }> {
  return connection
    .locator("path")
    .first()
    .evaluate((path: SVGPathElement, along) => {
      const { x, y } = path.getPointAtLength(path.getTotalLength() * along);
      const { x: clientX, y: clientY } = new DOMPoint(x, y).matrixTransform(path.getScreenCTM() ?? undefined);
      return { x: clientX, y: clientY };
    }, fraction);
}
