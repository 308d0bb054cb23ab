import { expect } from "@playwright/test";
import type { Position } from "#src/core/design/document.ts";
import type { Driver } from "./driver.ts";

/** A CSS selector, and optionally a pattern for the element's label or text. */
export type Target = readonly [selector: string, label?: RegExp];

interface PageLog {
  readonly errors: string[];
  readonly imageWidths: number[];
  pointer: Position | null;
  persistCalls: number;
  printCalls: number;
}

/** Exists in the page after `recordPage`. */
declare const pageLog: PageLog;

/** Operates the editor in any browser. Each action waits for its target, and then sends real input. */
export class User {
  readonly driver: Driver;

  constructor(driver: Driver) {
    this.driver = driver;
  }

  async open(url: string): Promise<void> {
    await this.driver.goto(url);
    await this.driver.run(recordPage);
  }

  async reload(): Promise<void> {
    await this.driver.reload();
    await this.driver.run(recordPage);
  }

  readLog(): Promise<PageLog> {
    return this.driver.run(() => pageLog);
  }

  /** Returns the center of each matching element that is displayed. */
  findAll([selector, label]: Target): Promise<Position[]> {
    return this.driver.run(findCenters, selector, label?.source ?? "");
  }

  async expectCount(target: Target, count: number): Promise<void> {
    await expect.poll(() => this.findAll(target), target.join(" ")).toHaveLength(count);
  }

  /** Waits until the first match stops moving, and returns its center. */
  async find(target: Target): Promise<Position> {
    let center = { x: Number.NaN, y: Number.NaN };
    const isStable = async () => {
      const [now] = await this.findAll(target);
      const before = center;
      center = now ?? before;
      return now?.x === before.x && now.y === before.y;
    };
    await expect.poll(isStable, `${target.join(" ")} is displayed`).toBe(true);
    return center;
  }

  async hover(target: Target | Position): Promise<Position> {
    const position = "x" in target ? target : await this.find(target);
    await this.driver.move(position);
    await expect.poll(async () => (await this.readLog()).pointer, "the page sees the pointer").toEqual(position);
    return position;
  }

  async click(target: Target): Promise<void> {
    await this.hover(target);
    await this.driver.down();
    await this.driver.up();
  }

  async drag(source: Target | Position, to: Position, beforeDrop?: () => Promise<unknown>): Promise<void> {
    const from = await this.hover(source);
    await this.driver.down();
    for (const fraction of [0.1, 0.5, 1])
      await this.hover({
        x: Math.round(from.x + (to.x - from.x) * fraction),
        y: Math.round(from.y + (to.y - from.y) * fraction),
      });
    await beforeDrop?.();
    await this.driver.up();
  }

  /** Types into the field that has or is about to get the focus. */
  async type(text: string): Promise<void> {
    const field = ":is(input, textarea):focus";
    await this.expectCount([field], 1);
    await this.driver.type(text);
    await expect
      .poll(() => this.driver.run((selector) => document.querySelector<HTMLInputElement>(selector)?.value, field))
      .toBe(text);
  }

  async runCommand(name: string): Promise<void> {
    await this.driver.press("Control+k");
    await this.find(["dialog[open] input:focus"]);
    await this.type(name);
    await this.find(["[role=option][aria-selected=true]", new RegExp(`^${name}`)]);
    await this.driver.press("Enter");
  }

  /** This is the only synthetic input, because a real file drop needs a file manager. */
  async dropFile(name: string, text: string): Promise<void> {
    await this.driver.run(dispatchDrop, name, text);
  }
}

function dispatchDrop(name: string, text: string): void {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([text], name));
  document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
}

async function findCenters(selector: string, pattern: string): Promise<Position[]> {
  await new Promise((resolve) => window.requestAnimationFrame(resolve));
  return [...document.querySelectorAll(selector)].flatMap((element) => {
    const labelElement = document.getElementById(element.getAttribute("aria-labelledby") ?? "");
    const labels = [labelElement?.textContent, element.getAttribute("aria-label"), element.textContent];
    if (element.getClientRects().length === 0 || !labels.some((label) => label?.trim().match(pattern))) return [];
    const { x, y, width, height } = element.getBoundingClientRect();
    return [{ x: Math.round(x + width / 2), y: Math.round(y + height / 2) }];
  });
}

/** Runs in the page. It replaces `print`, whose dialog would block the test, and only observes everything else. */
function recordPage(): void {
  const log: PageLog = { errors: [], imageWidths: [], pointer: null, persistCalls: 0, printCalls: 0 };
  Object.assign(window, { pageLog: log, print: () => log.printCalls++ });
  window.addEventListener("error", ({ message }) => log.errors.push(message));
  window.addEventListener("unhandledrejection", ({ reason }) => log.errors.push(String(reason)));
  window.addEventListener("securitypolicyviolation", ({ violatedDirective }) => log.errors.push(violatedDirective));
  window.addEventListener("pointermove", ({ x, y }) => Object.assign(log, { pointer: { x, y } }), true);
  const { createObjectURL } = URL;
  URL.createObjectURL = (source) => {
    if (source instanceof Blob && source.type === "image/png")
      void createImageBitmap(source).then(({ width }) => log.imageWidths.push(width));
    return createObjectURL(source);
  };
  // WebKitGTK has no StorageManager.
  if (typeof StorageManager === "undefined") return;
  const { persist } = StorageManager.prototype;
  StorageManager.prototype.persist = function () {
    log.persistCalls++;
    return persist.call(this);
  };
}
