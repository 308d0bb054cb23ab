import { describe, expect, it } from "vitest";
import { findFreeCorner, fitViewport, panViewport, revealInViewport, visibleArea, zoomViewport } from "./viewport.ts";

const pane = { width: 800, height: 600 };
const card = (x: number, y: number) => ({ x, y, width: 200, height: 80 });

describe("the preview's viewport", () => {
  it("shrinks a large diagram to fit, but never enlarges a small one", () => {
    expect(fitViewport({ x: 0, y: 0, width: 3200, height: 600 }, pane)).toEqual({ x: 1600, y: 300, zoom: 0.25 });
    expect(fitViewport(card(0, 0), pane).zoom).toBe(1);
  });

  it("keeps the point under the pointer in place while zooming", () => {
    const corner = { x: -pane.width / 2, y: -pane.height / 2 };
    const zoomed = zoomViewport({ x: 400, y: 300, zoom: 1 }, 2, corner);
    expect(visibleArea(zoomed, pane)).toEqual({ x: 0, y: 0, width: 400, height: 300 });
  });

  it("stops panning at the edge of the diagram", () => {
    const panned = panViewport({ x: 100, y: 40, zoom: 0.5 }, { x: 5000, y: -10 }, card(0, 0));
    expect(panned).toEqual({ x: 200, y: 20, zoom: 0.5 });
  });

  it("moves to a selected item only if it's hidden or illegible", () => {
    const viewport = { x: 400, y: 300, zoom: 1 };
    expect(revealInViewport(viewport, card(10, 10), pane)).toBe(viewport);
    expect(revealInViewport(viewport, card(700, 10), pane)).toEqual({ x: 800, y: 50, zoom: 1 });
    expect(revealInViewport({ ...viewport, zoom: 0.2 }, card(10, 10), pane)).toEqual({ x: 110, y: 50, zoom: 0.8 });
  });

  it("covers other cards rather than the selected one", () => {
    const [area, panel] = [
      { x: 0, y: 0, ...pane },
      { width: 300, height: 200 },
    ];
    const crowded = [card(0, 0), card(0, 100), card(600, 0), card(600, 100), card(600, 500), card(600, 410)];
    const cards = [...crowded, card(0, 500)];
    expect(findFreeCorner(area, panel, cards, null)).toBe("bottom-left");
    expect(findFreeCorner(area, panel, cards, card(0, 500))).toBe("bottom-right");
  });
});
