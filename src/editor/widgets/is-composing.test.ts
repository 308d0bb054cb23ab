import { expect, test } from "vitest";
import { isComposing } from "./shortcuts.ts";

/** Fakes only the fields that isComposing reads, because unit tests have no DOM. */
function key(fields: Pick<KeyboardEvent, "isComposing" | "keyCode">): KeyboardEvent {
  return fields as KeyboardEvent;
}

test("isComposing is true during IME composition, including for the Enter that Safari sends afterward", () => {
  expect(isComposing(key({ isComposing: true, keyCode: 13 }))).toBe(true);
  expect(isComposing(key({ isComposing: false, keyCode: 229 }))).toBe(true);
  expect(isComposing(key({ isComposing: false, keyCode: 13 }))).toBe(false);
});

test("isComposing reads the native event of a React event", () => {
  const wrapped = (native: KeyboardEvent) => ({ nativeEvent: native }) as unknown as Parameters<typeof isComposing>[0];
  expect(isComposing(wrapped(key({ isComposing: false, keyCode: 229 })))).toBe(true);
  expect(isComposing(wrapped(key({ isComposing: false, keyCode: 65 })))).toBe(false);
});
