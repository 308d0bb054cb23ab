import { expect, test } from "vitest";
import { runCli } from "#tests/support/run-cli.ts";

const food = "tests/support/realistic/designs/food.plimsoll.json";
const convert = (...flags: readonly string[]) => runCli(["convert", food, "-", "--journey", "Checkout", ...flags]);

test("writes a journey as Mermaid by default, or as an image", () => {
  expect(convert().stdout).toContain("sequenceDiagram");
  expect(convert("--to", "svg").stdout).toContain(">After the response<");
});

test("rejects a format without sequence diagrams", () => {
  expect(convert("--to", "drawio").stderr).toContain("expected .mmd, .svg, or .png");
});
