import { expect, test } from "vitest";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { asRecord } from "../../import/json-source.ts";
import { parseElements } from "./parse-elements.ts";
import { writeExcalidraw } from "./write.ts";

const design = await templateDesign("three-tier-vpc");
const { elements } = parseElements(writeExcalidraw({ design, report: null }));

const byKey = new Map(elements.map((element) => [element.key, element]));

test("an outermost zone is a frame that contains its members, and nothing is grouped", () => {
  const nodes = [...design.nodes.values()];
  const outermostOf = (index: number): number =>
    nodes[index]?.parent === undefined ? index : outermostOf(nodes.findIndex(({ id }) => id === nodes[index]?.parent));
  const members = [...nodes.keys()].filter((index) => outermostOf(index) !== index);
  expect(members.length).toBeGreaterThan(5);
  for (const index of members) {
    expect(byKey.get(`n${index}`)?.fields["frameId"]).toBe(`n${outermostOf(index)}`);
    expect(byKey.get(`n${outermostOf(index)}`)?.type).toBe("frame");
    expect(byKey.get(`n${index}`)?.type).not.toBe("frame");
  }
  expect(elements.flatMap(({ groups }) => groups)).toEqual([]);
});

test("a connection is an elbow arrow whose ends are fixed to its components", () => {
  const arrows = elements.filter(({ type }) => type === "arrow");
  expect(arrows).toHaveLength(design.edges.size);
  for (const { key, points, fields } of arrows) {
    expect(fields["elbowed"]).toBe(true);
    expect(points.slice(1).every(({ x, y }, index) => x === points[index]?.x || y === points[index]?.y)).toBe(true);
    for (const [side, point] of [["startBinding", points[0]] as const, ["endBinding", points.at(-1)] as const]) {
      const { elementId, fixedPoint } = asRecord(fields[side]);
      const [x = Number.NaN, y = Number.NaN] = fixedPoint as readonly number[];
      const shape = byKey.get(String(elementId));
      expect(shape?.fields["boundElements"]).toContainEqual({ id: key, type: "arrow" });
      if (shape === undefined) continue;
      expect(point?.x).toBeCloseTo(shape.box.x + x * shape.box.width, 1);
      expect(point?.y).toBeCloseTo(shape.box.y + y * shape.box.height, 1);
    }
  }
});
