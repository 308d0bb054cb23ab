import { expect, test } from "vitest";
import { pointBox } from "#src/core/design/geometry/box.ts";
import { boundingBoxOf } from "#src/core/design/geometry/scene.ts";
import { mxModel, mxVertex } from "#tests/support/io/drawing-fixtures.ts";
import { drawShape } from "../drawing/draw-shape.ts";
import type { Shape, Stroke } from "../drawing/drawing.ts";
import { parsePages } from "./parse-pages.ts";
import { readDrawing } from "./read-drawing.ts";

const below = "verticalLabelPosition=bottom;verticalAlign=top;";

function read(style: string, label = "", box = [0, 0, 120, 60]): Shape & { readonly warnings: string } {
  const [drawing] = parsePages(mxModel([mxVertex("a", label, box, style)])).map(readDrawing);
  const shape = drawing?.shapes[0];
  if (shape === undefined) throw new Error("The drawing has no shape.");
  return { ...shape, warnings: drawing?.warnings?.join(" ") ?? "" };
}

function boundsOf(strokes: readonly Stroke[] = []): readonly number[] {
  const { x, y, width, height } = boundingBoxOf(strokes.flatMap(({ points }) => points.map(pointBox)));
  return [x, y, width, height].map((value) => Math.round(value) + 0);
}

test.each(["cube", "component", "module", "folder", "card", "step", "umlActor", "mxgraph.c4.webBrowserContainer2"])(
  "traces a %s over its box, without a warning",
  (name) => {
    const { artwork, warnings } = read(`shape=${name};`);
    expect(boundsOf(artwork)).toEqual([0, 0, 120, 60]);
    expect(warnings).toBe("");
  },
);

test("puts the lid of a sideways cylinder at its end", () => {
  expect(boundsOf(read("shape=cylinder3;size=10;direction=south;").artwork?.slice(1))).toEqual([100, 0, 20, 60]);
});

test("keeps the depth of a cylinder's cap, and the rings of a data store", () => {
  expect(read("shape=cylinder3;size=8;").appearance).toMatchObject({ shape: "cylinder", cornerRadius: 8 });
  expect(read("shape=datastore;").parts?.[0]?.artwork).toHaveLength(2);
});

test("traces a tilted rectangle, without a warning", () => {
  const { artwork, warnings } = read("rotation=45;", "", [0, 0, 100, 100]);
  expect(boundsOf(artwork)).toEqual([-21, -21, 141, 141]);
  expect(warnings).toBe("");
});

test("draws the bars of a process on its rectangle", () => {
  const { artwork, parts } = read("shape=process;");
  expect(artwork).toBeUndefined();
  expect(boundsOf(parts?.[0]?.artwork)).toEqual([12, 0, 96, 60]);
});

test.each([
  ["its URL", "https://example.com/icons/docker-128.png", ""],
  ["its label", "https://example.com/a/1234.png", "Docker"],
])("replaces a linked image with the logo that %s names", (_, url, label) => {
  const { iconId, warnings } = read(`shape=image;${below}image=${url};`, label);
  expect(iconId).toMatch(/docker/);
  expect(warnings).toContain("1 linked image");
});

test.each(["shape=image;image=https://example.com/a/1234.png", "shape=mxgraph.cisco.servers.fileserver"])(
  "fills the box of %s with a glyph",
  (style) => {
    const { artwork, iconId } = read(`${below}${style};`, "Orders");
    expect(iconId).toBeUndefined();
    expect(artwork?.length).toBeGreaterThan(1);
    expect(boundsOf(artwork)).toEqual([0, 0, 120, 60]);
  },
);

test("draws an AWS product icon above the label in its box", () => {
  const style = "shape=mxgraph.aws4.productIcon;prIcon=mxgraph.aws4.fargate;verticalAlign=bottom;";
  const { box, parts, warnings } = read(style, "Tasks", [0, 0, 80, 110]);
  expect(box.height).toBe(110);
  expect(parts).toMatchObject([{ iconId: "aws:AWSFargate", box: { y: 0, width: 80, height: 80 } }]);
  expect(warnings).toBe("");
});

test.each([
  ["shape=mxgraph.aws4.bucket", "aws:AmazonSimpleStorageServiceBucket"],
  ["shape=mxgraph.aws4.container_2", "aws:AmazonElasticContainerServiceContainer2"],
  ["shape=mxgraph.aws4.rds_instance_alt", "aws:AmazonAuroraAmazonRDSInstance"],
  ["shape=mxgraph.aws3.ec2_compute_container", "aws:AmazonElasticContainerServiceContainer1"],
  ["shape=mxgraph.aws4.m5_instance", "aws:AmazonEC2Instance"],
  ["shape=mxgraph.aws4.endpoints", "aws:AmazonVPCEndpoints"],
  ["shape=mxgraph.azure.github_code", "logos:github-icon"],
  ["image;image=img/lib/mscae/Docker.svg", "logos:docker-icon"],
])("shows %s as %s", (style, iconId) => {
  expect(read(`${style};${below}`).iconId).toBe(iconId);
});

test("draws a label shape's image beside its text", () => {
  const svg = '<svg xmlns="http://www.w3.org/2000/svg"><circle r="4.5"/></svg>';
  const { image, parts } = read(`label;image=data:image/svg+xml,${encodeURIComponent(svg)};`, "Jobs");
  expect(image).toBeUndefined();
  expect(parts).toMatchObject([{ image: btoa(svg), box: { x: 7, y: 9, width: 42, height: 42 } }]);
});

test("keeps an AWS group's corners square", () => {
  expect(read("shape=mxgraph.aws4.group;rounded=1;").appearance?.cornerRadius).toBe(0);
});

test("centers the icon of an auto scaling group", () => {
  const style = "shape=mxgraph.aws4.groupCenter;grIcon=mxgraph.aws4.group_auto_scaling_group;";
  const { iconId, parts } = read(style, "Web", [0, 0, 305, 200]);
  expect(iconId).toBeUndefined();
  expect(parts).toMatchObject([{ iconId: "aws:AutoScalinggroup", box: { x: 140, y: 0 } }]);
});

test("keeps the corner icon of a frame that isn't a group", () => {
  const shape = read("shape=mxgraph.aws4.group;grIcon=mxgraph.aws4.group_region;spacingLeft=30;", "", [0, 0, 300, 200]);
  expect(drawShape(shape).extras).toMatchObject([{ iconId: "aws:Region", isIcon: true, box: { width: 25 } }]);
  expect(drawShape(shape, true).extras).toEqual([]);
});

test("gives an availability zone a symbol in its corner", () => {
  const style = "shape=mxgraph.aws4.group;grIcon=mxgraph.aws4.group_availability_zone;";
  expect(boundsOf(read(style, "Zone A", [0, 0, 300, 200]).parts?.[0]?.artwork)).toEqual([0, 0, 25, 25]);
});
