import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { overlaps } from "#src/core/design/geometry/box.ts";
import { routeEdges } from "#src/core/design/geometry/edge-routing.ts";
import { boundingBoxOf, sceneOf } from "#src/core/design/geometry/scene.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";

const chain = "web -> api -> pg, redis, kafka";

test.each([
  [
    "on new components",
    `${chain}\napi # no seat is sold twice\npg # holds every booking of ten years, and who made it\n# later`,
  ],
  ["that share a component", `${chain}\napi # one\napi # two\napi # three`],
  ["in a group", "eu-west { api, pg }\napi # inside\neu-west # outside"],
])("notes %s overlap nothing", (_name, text) => {
  const { design } = applyTextSyntax(text);
  const { nodeBoxes, annotations } = sceneOf(design, kindDirectory.isContainer);
  const boxes = [...nodeBoxes.values(), ...annotations.map(({ box }) => box)];
  expect(annotations.length).toBeGreaterThan(1);
  expect(boxes.flatMap((box, index) => boxes.slice(index + 1).filter((other) => overlaps(box, other)))).toEqual([]);
});

test("a note on an existing component uses free space and moves no components", () => {
  const before = applyTextSyntax("web -> api\npg").design;
  const { design } = applyTextSyntax("web # 900 a second", { design: before });
  expect([...design.nodes]).toEqual([...before.nodes]);
  const [note] = design.annotations.values();
  expect(note).toMatchObject({ pinnedTo: "web", position: { x: 0 } });
  const { nodeBoxes, annotations } = sceneOf(design, kindDirectory.isContainer);
  expect([...nodeBoxes.values()].filter((box) => annotations.some((placed) => overlaps(placed.box, box)))).toEqual([]);
});

test("a note in a dense diagram overlaps no component or connection", () => {
  const before = applyTextSyntax("web -> api -> pg\nadmin\njobs\napi -> kafka\napi -> redis\nredis -> s3").design;
  for (const { name = "" } of before.nodes.values()) {
    const { design } = applyTextSyntax(`${name} # no seat is sold twice`, { design: before });
    const { nodeBoxes, annotations } = sceneOf(design, kindDirectory.isContainer);
    const note = annotations[0]?.box ?? { x: 0, y: 0, width: 0, height: 0 };
    const lines = [...routeEdges(nodeBoxes, [...design.edges.values()]).values()].flatMap(({ points }) =>
      points
        .slice(1)
        .map((to, index) => boundingBoxOf([points[index] ?? to, to].map((at) => ({ ...at, width: 1, height: 1 })))),
    );
    expect(note.width).toBeGreaterThan(0);
    expect(
      [...nodeBoxes.values(), ...lines].filter((box) => overlaps(box, note)),
      name,
    ).toEqual([]);
  }
});

test("an existing note isn't duplicated", () => {
  const { design } = applyTextSyntax("api # one\n# two");
  expect(applyTextSyntax("api # one\n# two\n# three", { design }).design.annotations.size).toBe(3);
});
