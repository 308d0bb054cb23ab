import { deflateSync } from "node:zlib";
import { test } from "vitest";
import type { Box } from "#src/core/design/geometry/box.ts";
import type { EdgeEnds } from "#src/core/design/geometry/edge-ports.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { limits } from "#src/core/design/limits.ts";
import { nodeSize } from "#src/core/design/node-sizes.ts";
import { promptQuestion } from "#src/features/interview/model/questions/prompt-question.ts";
import { guessTraffic } from "#src/features/interview/model/steps/own-journeys.ts";
import { decompress } from "#src/io/png-design.ts";
import { compareCosts } from "./support/ratios.ts";

/** Ten times the input takes 10× as long if the work is linear, and 100× if it's quadratic. */
const belowQuadratic = 50;

function compareWithTenth(title: string, size: number, maxRatio: number, prepare: (size: number) => () => unknown) {
  const large = prepare(size);
  const small = prepare(size / 10);
  const time = (work: () => unknown) => {
    const start = performance.now();
    work();
    return { "time, ms": performance.now() - start };
  };
  small();
  const reference = "a tenth";
  return compareCosts({ title, reference, maxRatio, measure: () => time(large), measureReference: () => time(small) });
}

test("routing time grows less than quadratically with diagram size", () =>
  compareWithTenth("route 2,000 components", 200, belowQuadratic, (columns) => {
    const boxes = new Map<string, Box>();
    const edges: EdgeEnds[] = [];
    const connect = (source: string, target: string) => edges.push({ id: `${source}-${target}`, source, target });
    for (let column = 0; column < columns; column++) {
      for (let row = 0; row < 10; row++) {
        boxes.set(`${column}.${row}`, { x: column * 300, y: row * 110, ...nodeSize });
        if (column > 0) connect(`${column - 1}.${row}`, `${column}.${(row * 7 + column) % 10}`);
        if (column > 1) connect(`${column - 2}.${row}`, `${column}.${(row * 3 + 1) % 10}`);
      }
    }
    return () => routeEdges(boxes, edges);
  }));

test("the time to read a repetitive interview prompt grows less than quadratically", async () => {
  const fill = (unit: string, length: number) => unit.repeat(length / unit.length);
  const units = ["1", "1,", "1 a ", " ", "each ", "p1", "latency ", "design to ", "9 9% uptime ", "1 daily "];
  const sentences = units.map((unit) => `each ${fill(unit, 240)}. `);
  await compareWithTenth("read the longest prompts", limits.textFieldLength, belowQuadratic, (length) => {
    const rates = Array.from({ length: length / 50 }, (_, index) => `Vans send ${index} x${"y".repeat(index % 13)}/s`);
    const repeated = [...units, ...sentences, "5 a/s, "].map((unit) => fill(unit, length));
    const prompts = [...repeated, rates.join(". ")];
    return () => prompts.map((prompt) => guessTraffic(promptQuestion("Lockers", prompt)));
  });
});

test("the time to refuse a decompression bomb doesn't depend on its size", () =>
  compareWithTenth("refuse 200 MB of zeros", 200_000_000, 3, (bytes) => {
    const bomb = deflateSync(Buffer.alloc(bytes));
    return () => decompress(bomb, 1_000_000);
  }));
