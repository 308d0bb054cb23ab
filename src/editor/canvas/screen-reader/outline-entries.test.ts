import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import type { Annotation } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";
import { listOutlineEntries } from "./outline-entries.ts";

test("listOutlineEntries describes every item in reading order, including edge endpoints and labels", () => {
  const { design: base } = applyTextSyntax(
    "fans -> eu-west { api x4 -> pg: reserve }\napi ~> mail worker\nmail worker ..> fans\npg # no seat is sold twice",
  );
  const extraAnnotations: readonly Annotation[] = [
    { id: "map", type: "image", text: "Seat map", position: { x: 0, y: 900 } },
    { id: "free", type: "arrow", text: "later?", ends: [{ at: "map" }, { at: "fans" }], position: { x: 0, y: 950 } },
  ];
  const design = {
    ...base,
    annotations: new Map([...base.annotations, ...extraAnnotations.map((item) => [item.id, item] as const)]),
  };
  const { nodeBoxes, containers, annotations } = sceneOf(design, kindDirectory.isContainer);
  const boxes = new Map([
    ...containers.map(({ id, box }) => [id, box] as const),
    ...nodeBoxes,
    ...annotations.map(({ annotation, box }) => [annotation.id, box] as const),
  ]);
  const descriptions = listOutlineEntries(design, boxes).map((entry) => entry.description);
  expect(descriptions).toHaveLength(design.nodes.size + design.edges.size + design.annotations.size);
  expect(descriptions).toEqual(
    expect.arrayContaining([
      "Fans, client",
      "Fans to API, synchronous",
      "eu-west, region with 2 components",
      "API, service, 4 instances, in eu-west",
      "API to PostgreSQL, synchronous, reserve",
      "API to Mail worker, asynchronous",
      "Mail worker to Fans, display only",
      "Note on PostgreSQL: no seat is sold twice",
      "Image: Seat map",
      "Arrow from image Seat map to Fans: later?",
    ]),
  );
  expect(descriptions.indexOf("Fans to API, synchronous")).toBe(descriptions.indexOf("Fans, client") + 1);
});
