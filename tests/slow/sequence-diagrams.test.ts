import { describe, expect, it } from "vitest";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { layoutSequence } from "#src/analysis/appearance/sequence/layout-sequence.ts";
import { type SequenceLayout, sequenceFonts } from "#src/analysis/appearance/sequence/sequence-layout.ts";
import { analysisOf } from "#src/api/results.ts";
import type { Box } from "#src/core/design/geometry/box.ts";
import { sumBy } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import { readSvgSize } from "#src/io/image-size.ts";
import { textArea } from "#src/io/report/page-layout.ts";
import { sequenceBlocks } from "#src/io/report/sections/sequences.ts";
import { drawSequence } from "#src/io/svg/sequence/draw-sequence.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { generatedDesigns, realisticDesigns } from "../support/realistic/realistic-designs.ts";

const overlap = (a: Box, b: Box): boolean =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const toNumber = (text: string | null): number => Number(text?.replaceAll(",", ""));

function misplaced({ participants, rows, frames, response, after, note, latencyX, height }: SequenceLayout) {
  const items = [
    ...participants,
    ...rows.flatMap(({ labelBlock, chips, arrow: { fromX, toX, y } }) => [
      labelBlock,
      ...chips,
      { box: { x: Math.min(fromX, toX), y: y - 4, width: Math.abs(toX - fromX), height: 8 } },
    ]),
    ...frames.flatMap(({ titles }) => titles),
    ...[response?.labelBlock, after?.title, note].flatMap((block) => block ?? []),
  ];
  const isInside = (box: Box) => box.x >= 0 && box.x + box.width <= latencyX && box.y + box.height <= height;
  return items.filter(
    ({ box }) => !isInside(box) || items.some((other) => other.box !== box && overlap(box, other.box)),
  );
}

describe.each([...realisticDesigns, ...generatedDesigns(bySize({ small: 2, full: 5 }))])(
  "sequence diagrams of $id",
  ({ open }) => {
    const report = once(() => analysisOf(open(), {}, { withFlows: true }));
    const sequences = once(() => report().journeys.flatMap(({ flow }) => flow?.sequence ?? []));

    it("have no overlaps, and rows that add up to the mean", () => {
      expect(sequences()).not.toEqual([]);
      for (const sequence of sequences()) {
        const { rows } = layoutSequence(open(), sequence, { showMetrics: true, showAsyncCalls: true });
        const expanded = new Set(rows.flatMap(({ chips }) => chips.flatMap(({ toggle }) => toggle ?? [])));
        for (const options of [
          { showAsyncCalls: true },
          { width: 400, isInteractive: true },
          { width: 1000, expanded },
          { maxDepth: 2 },
        ]) {
          const layout = layoutSequence(open(), sequence, { showMetrics: true, ...options });
          expect(misplaced(layout)).toEqual([]);
          if (sequence.meanMs === null || layout.response === null) continue;
          const shownMs = sumBy(layout.rows, ({ latency }) => (latency?.isInTotal ? toNumber(latency.text) : 0));
          expect(shownMs).toBeCloseTo(toNumber(layout.total), 6);
          // Rounding moves a mean such as 1,751.5 ms by exactly half of the last digit.
          expect(Math.abs(shownMs - sequence.meanMs)).toBeLessThanOrEqual(sequence.meanMs < 1000 ? 0.05 : 0.5);
        }
      }
    });

    it("use the overload color only for overloads", () => {
      for (const sequence of sequences().filter(({ items }) => items.length > 0))
        for (const state of ["ok", "overloaded"] as const) {
          const nodes = report().nodes.map((node) => ({ ...node, state }));
          const layout = layoutSequence(open(), sequence, { showMetrics: true, nodes });
          const { body } = drawSequence(open(), layout, { theme: "light" });
          expect(body.includes(palettes.light.overText)).toBe(state === "overloaded");
        }
    });

    it("fit a page at a legible size, with the slowest call in the summary and every call in the full report", () => {
      for (const sequence of sequences()) {
        const imagesOf = (height: number | null) =>
          sequenceBlocks({ design: open(), report: report() }, sequence, height, []).flatMap((block) =>
            block.type === "chart" ? block.image : [],
          );
        for (const limit of [270, null])
          for (const { svg, height } of imagesOf(limit)) {
            expect(height).toBeLessThanOrEqual(limit ?? textArea.height);
            expect((sequenceFonts.chip.size * textArea.width) / readSvgSize(svg).width).toBeGreaterThanOrEqual(7);
          }
        const { rows } = layoutSequence(open(), sequence, { showMetrics: true, showAsyncCalls: true });
        const slowest = rows.find(({ latency }) => latency?.isSlowest);
        if (slowest !== undefined) expect(imagesOf(270)[0]?.svg).toContain(`Step ${slowest.number}:`);
        expect(imagesOf(null).flatMap(({ svg }) => svg.match(/Step [\d.–]+:/g) ?? [])).toEqual(
          rows.map(({ number }) => `Step ${number}:`),
        );
      }
    });
  },
);
