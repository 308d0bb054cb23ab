import { expect, test } from "vitest";
import { runInProcess } from "#tests/support/run-in-process.ts";

const food = "tests/support/realistic/designs/food.plimsoll.json";
const convert = (...flags: readonly string[]) =>
  runInProcess(["convert", food, "-", "--journey", "Checkout", ...flags]);

test("writes a journey as Mermaid by default, or as an image", async () => {
  expect((await convert()).stdout).toContain("sequenceDiagram");
  expect((await convert("--to", "svg")).stdout).toContain(">After the response<");
});

test("rejects a format without sequence diagrams", async () => {
  expect((await convert("--to", "drawio")).stderr).toContain("expected .mmd, .svg, or .png");
});
