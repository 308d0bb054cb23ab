import type { Locator, Page } from "@playwright/test";
import { boxOf } from "../e2e/support/canvas.ts";
import { expect } from "../e2e/support/test.ts";
import { gifenc, indexColors, readPixels } from "./indexed-colors.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

interface Frame {
  readonly pixels: Uint32Array;
  readonly durationMs: number;
}

const moveFrameMs = 60;
const framesPerMove = 5;
const typedTextMs = 250;
const beforeClickMs = 300;
/** The palette index for unchanged pixels, and the GIF disposal method that keeps a frame under the next frame. */
const [unchangedIndex, doNotDispose] = [127, 1];

/** Records mouse and keyboard input as a GIF. Each frame has a set duration, so the machine's speed has no effect. */
export class Recorder {
  private readonly page: Page;
  private readonly frames: Frame[] = [];
  private pointer: Point;

  constructor(page: Page, pointer: Point) {
    this.page = page;
    this.pointer = pointer;
  }

  get durationMs(): number {
    return this.frames.reduce((sum, { durationMs }) => sum + durationMs, 0);
  }

  /** Waits until the screen stops changing, and shows it for this long. */
  async hold(durationMs: number): Promise<void> {
    let png = await this.screenshot();
    await expect(async () => {
      const previous = png;
      await this.page.waitForTimeout(400);
      png = await this.screenshot();
      expect(png.equals(previous), "the screen is still").toBe(true);
    }).toPass({ timeout: 45_000 });
    await this.addFrame(png, durationMs);
  }

  /** Moves the pointer without adding a frame. */
  async jumpTo(point: Point): Promise<void> {
    this.pointer = point;
    await this.page.mouse.move(point.x, point.y);
  }

  async moveTo(target: Locator | Point): Promise<void> {
    const [from, to] = [this.pointer, "x" in target ? target : await centerOf(target)];
    for (let frame = 1; frame <= framesPerMove; frame++) {
      const eased = (1 - Math.cos((Math.PI * frame) / framesPerMove)) / 2;
      await this.jumpTo({ x: from.x + (to.x - from.x) * eased, y: from.y + (to.y - from.y) * eased });
      await this.addFrame(await this.screenshot(), moveFrameMs);
    }
  }

  async click(target: Locator): Promise<void> {
    await this.moveTo(target);
    // This repeats the last frame, because a new one might have a tooltip.
    this.frames.push(...this.frames.slice(-1).map(({ pixels }) => ({ pixels, durationMs: beforeClickMs })));
    await this.page.mouse.down();
    await this.page.mouse.up();
  }

  async drag(source: Locator, target: Locator | Point): Promise<void> {
    await this.moveTo(source);
    await this.page.mouse.down();
    await this.moveTo(target);
    await this.page.mouse.up();
  }

  /** Types a field's value in one frame, and confirms it. */
  async enter(text: string): Promise<void> {
    await this.page.keyboard.type(text);
    await this.addFrame(await this.screenshot(), typedTextMs);
    await this.page.keyboard.press("Enter");
  }

  /** Returns a looping GIF, in which each frame has only the pixels that changed. */
  toGif(): Uint8Array {
    const { width = 0, height = 0 } = this.page.viewportSize() ?? {};
    const isChanged = (frame: number, at: number): boolean =>
      this.frames[frame]?.pixels[at] !== this.frames[frame - 1]?.pixels[at];
    const changes = this.frames.map(({ pixels }, frame) => pixels.filter((_, at) => isChanged(frame, at)));
    const { palette, indexes } = indexColors(changes, unchangedIndex);
    const gif = gifenc.GIFEncoder();
    for (const [frame, { pixels, durationMs }] of this.frames.entries()) {
      const indexed = new Uint8Array(pixels.length).map((_, at) =>
        isChanged(frame, at) ? (indexes.get(pixels[at] ?? 0) ?? 0) : unchangedIndex,
      );
      gif.writeFrame(indexed, width, height, {
        // The last entry is for unchanged pixels.
        ...(frame === 0 && { palette: [...palette, [0, 0, 0]] }),
        delay: durationMs,
        transparent: true,
        transparentIndex: unchangedIndex,
        dispose: doNotDispose,
      });
    }
    gif.finish();
    return gif.bytes();
  }

  private async screenshot(): Promise<Buffer> {
    await this.page.evaluate(drawPointer, this.pointer);
    return this.page.screenshot({ animations: "disabled", scale: "css" });
  }

  private async addFrame(png: Buffer, durationMs: number): Promise<void> {
    this.frames.push({ pixels: await readPixels(this.page, png), durationMs });
  }
}

export async function centerOf(target: Locator): Promise<Point> {
  const { x, y, width, height } = await boxOf(target);
  return { x: x + width / 2, y: y + height / 2 };
}

/** Draws an arrow, because screenshots omit the real pointer. Runs in the page. */
function drawPointer({ x, y }: Point): void {
  const namespace = "http://www.w3.org/2000/svg";
  const svg = document.querySelector<SVGElement>("#pointer") ?? document.createElementNS(namespace, "svg");
  const arrow = document.createElementNS(namespace, "path");
  arrow.setAttribute("d", "M1 1v22l6-5 4 9 4-2-4-9h8z");
  svg.id = "pointer";
  svg.style.cssText = `position: fixed; left: ${Math.round(x)}px; top: ${Math.round(y)}px; width: 22px; height: 30px;
    z-index: 10000; pointer-events: none; fill: black; stroke: white; stroke-width: 1.5`;
  svg.replaceChildren(arrow);
  document.body.append(svg);
}
