import { expect, test } from "vitest";
import { noDecorations } from "#src/core/design/geometry/card-decorations.ts";
import { required } from "#src/core/util/required.ts";
import { bareIconBox } from "./bare-icon-box.ts";
import { visiblePoints } from "./line-appearance.ts";

const size = { width: 140, height: 110 };
const node = { id: "api", kind: "service", cardStyle: "icon", size } as const;
const icon = required(bareIconBox(node), "an icon");
const cards = new Map([
  ["api", { ...size, x: 0, y: 0 }],
  ["db", { ...size, x: 300, y: 0 }],
]);

function endsAt(y: number): number[] {
  const edge = { id: "call", source: "api", target: "db", heads: "none" } as const;
  const decorations = { ...noDecorations, icon };
  const points = [140, 300].map((x) => ({ x, y }));
  return visiblePoints(edge, points, cards, [decorations, decorations]).map(({ x }) => x);
}

test("extends a line to the icons, unless it would run into their names", () => {
  expect(endsAt(55)).toEqual([icon.x + icon.width, 300 + icon.x]);
  expect(endsAt(90)).toEqual([140, 300]);
});

test("ends a line at the card if the card has a color", () => {
  expect(bareIconBox({ ...node, highlight: "red" })).toBeUndefined();
});
