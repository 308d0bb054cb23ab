import { expect, test } from "vitest";
import type { Position } from "../document.ts";
import { titleBox } from "./container-title.ts";

const container = { x: 100, y: 0, width: 600, height: 300 };
const placeTitle = (lines: readonly (readonly Position[])[]) =>
  titleBox(container, "Data subnets, both zones", 13, lines);
const verticalLine = (x: number) => [
  { x, y: -50 },
  { x, y: 200 },
];

test("titleBox picks the leftmost position that avoids crossing edges", () => {
  expect(placeTitle([]).x).toBe(114);
  expect(placeTitle([verticalLine(400)]).x).toBe(114);
  expect(placeTitle([verticalLine(180)]).x).toBe(186);
  expect(placeTitle([verticalLine(300), verticalLine(180)]).x).toBe(306);
});

test("titleBox ignores edges above or below the title", () => {
  const above = [
    { x: 180, y: -50 },
    { x: 180, y: -10 },
  ];
  const below = [
    { x: 0, y: 90 },
    { x: 900, y: 90 },
  ];
  expect(placeTitle([above, below]).x).toBe(114);
});

test("titleBox uses the default position if there's no free space", () => {
  expect(placeTitle([200, 330, 460, 590].map(verticalLine)).x).toBe(114);
});

test("titleBox reserves space for the badge if possible, and otherwise for the text only", () => {
  const { x, width } = placeTitle([]);
  const badgeX = x + width + 10;
  expect(placeTitle([verticalLine(badgeX)]).x).toBe(badgeX + 6);
  expect(placeTitle([150, 150 + width + 14, 450, 580].map(verticalLine)).x).toBe(156);
});
