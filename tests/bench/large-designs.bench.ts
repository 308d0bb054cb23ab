import { test } from "vitest";
import { chain, gateway, mesh } from "../support/extreme-designs.ts";
import { compareCommands } from "./support/compare-commands.ts";
import { layeredFile } from "./support/layered-file.ts";
import { linkedSystemsFile } from "./support/linked-systems.ts";
import { shopSketch } from "./support/shop-sketch.ts";

const files = {
  "linked-1000.json": linkedSystemsFile(1000),
  "overloaded-1000.json": layeredFile(1000, 20_000),
  "chain-1000.json": chain(1000),
  "gateway-130.json": gateway(130),
  "mesh-12.json": mesh(12),
};

test.each([
  ...Object.keys(files).map((name) => `analyze ${name}`),
  "analyze linked-1000.json --json",
  "render linked-1000.json --out diagram.svg --force",
  "report linked-1000.json --out report.pdf --force",
])("%s", (line) => compareCommands(line, files));

const sketches = { "300.line.txt": shopSketch(300), "3000.line.txt": shopSketch(3000) };

test("ten times the components take at most 12 times as long", () =>
  compareCommands("analyze 3000.line.txt --json", sketches, { line: "analyze 300.line.txt --json", maxRatio: 12 }));

test("3,000 components fit in 400 MB", () =>
  compareCommands("analyze 3000.line.txt --json", sketches, { budget: { "CPU time, s": 60, "peak memory, MB": 400 } }));
