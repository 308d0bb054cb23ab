import type { Locator, Page } from "@playwright/test";

/** Sends input to the page and counts it. A character that needs Shift counts as one key, and so does Enter. */
export class InputCounter {
  readonly #page: Page;
  keys = 0;
  clicks = 0;
  drags = 0;
  values = 0;

  constructor(page: Page) {
    this.#page = page;
  }

  /** The number of clicks, drags, and entered values. */
  get actions(): number {
    return this.clicks + this.drags + this.values;
  }

  /** Types a value into the focused field and presses Enter. */
  async enter(value: string): Promise<void> {
    this.values += 1;
    await this.type(value);
    await this.press("Enter");
  }

  async clickOn(target: Locator): Promise<void> {
    this.clicks += 1;
    await target.click();
  }

  async type(text: string): Promise<void> {
    this.keys += text.length;
    await this.#page.keyboard.type(text);
  }

  async press(key: string): Promise<void> {
    this.keys += 1;
    await this.#page.keyboard.press(key);
  }

  async click(x: number, y: number): Promise<void> {
    this.clicks += 1;
    await this.#page.mouse.click(x, y);
  }

  async drag(from: { readonly x: number; readonly y: number }, by: { readonly x: number; readonly y: number }) {
    this.drags += 1;
    await this.#page.mouse.move(from.x, from.y);
    await this.#page.mouse.down();
    await this.#page.mouse.move(from.x + by.x, from.y + by.y, { steps: 6 });
    await this.#page.mouse.up();
  }
}
