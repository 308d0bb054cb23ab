import type { Position } from "#src/core/design/document.ts";

export const viewport = { width: 1440, height: 900 };

export interface PageDriver {
  goto(url: string): Promise<unknown>;
  reload(): Promise<unknown>;
  /** Runs a function in the page. Its arguments and result must be JSON values. */
  run<Args extends unknown[], Value>(script: (...args: Args) => Value, ...args: Args): Promise<Awaited<Value>>;
}

export interface InputDriver {
  /** Moves the mouse to a position in client pixels. */
  move(position: Position): Promise<unknown>;
  down(): Promise<unknown>;
  up(): Promise<unknown>;
  /** Presses a key or a shortcut, such as "Control+k". */
  press(keys: string): Promise<unknown>;
  type(text: string): Promise<unknown>;
  screenshot(path: string): Promise<unknown>;
}

export type Driver = PageDriver & InputDriver;

/** Registers a cleanup. Cleanups run in reverse order, even if the test fails. */
export type Defer = (cleanup: () => unknown) => void;
