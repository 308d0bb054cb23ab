import { expect, test } from "vitest";
import { slideCommandOf } from "./slide-keys.ts";

test.each([
  ["next", ["ArrowRight", "ArrowDown", "PageDown", " ", "Enter", "n", "N"]],
  ["previous", ["ArrowLeft", "ArrowUp", "PageUp", "Backspace", "p", "P"]],
  ["first", ["Home"]],
  ["last", ["End"]],
  ["ignore", ["b", "W", "e", "б", ".", ",", "3", "Delete", "F5"]],
  [null, ["x", "k", "/", "?", "=", "Tab", "Escape", "F6"]],
])("the keys for %s are %j", (command, keys) => {
  expect(keys.map(slideCommandOf)).toEqual(keys.map(() => command));
});
