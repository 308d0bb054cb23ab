import { describe, expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import type { Annotation, Command, Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { absolutePosition, canvasItem } from "#src/core/design/queries.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { resizeItem, setDescription } from "./resize-item.ts";
import { containerTypeOf, setContainerType } from "./set-container-type.ts";

const box = { position: { x: 100, y: 100 }, size: { width: 300, height: 200 } };
const position = { x: 40, y: 50 };
const design: Design = {
  ...emptyDesign(),
  nodes: indexById<DesignNode>([
    { id: "vpc", kind: "network", name: "Prod", highlight: "green", dash: "dotted", ...box },
    { id: "api", kind: "service", parent: "vpc", position },
  ]),
  annotations: indexById<Annotation>([
    { id: "note", type: "note", text: "Hot", pinnedTo: "api", position: { x: 0, y: 90 } },
    { id: "arrow", type: "arrow", ends: [{ at: "vpc" }, { x: 900, y: 0 }] },
  ]),
};

function run<Args>(before: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(before, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  expect(readDesignFile(printDesignFile(outcome.value), kinds).ok).toBe(true);
  return outcome.value;
}

describe("resizeItem", () => {
  test("grows the parent, even if the card's center leaves it, and moves a pinned note along", () => {
    const { nodes, annotations } = run(design, resizeItem, { id: "api", position, size: { width: 194, height: 576 } });
    expect(nodes.get("api")?.parent).toBe("vpc");
    expect(nodes.get("vpc")?.size?.height).toBe(650);
    expect(annotations.get("note")?.position?.y).toBe(590);
  });

  test("stops at the minimum size", () => {
    const { nodes } = run(design, resizeItem, { id: "api", size: { width: 1, height: -5 } });
    expect(nodes.get("api")?.size).toEqual({ width: 120, height: 76 });
  });
});

describe("setDescription", () => {
  test("grows the card around its center, and shrinks it again", () => {
    const grown = run(design, setDescription, { id: "api", text: "a\nb\nc" });
    expect(grown.nodes.get("api")).toMatchObject({ position: { y: 34 }, size: { height: 108 } });
    expect(run(grown, setDescription, { id: "api", text: "" })).toEqual(design);
  });

  test("keeps a height that the user chose", () => {
    const size = { width: 130, height: 300 };
    const tall = run(design, resizeItem, { id: "api", size });
    expect(run(tall, setDescription, { id: "api", text: "a" }).nodes.get("api")?.size).toEqual(size);
  });
});

describe("setContainerType", () => {
  const types = ["frame", "group", "boundary", "region"];
  test.each(types.flatMap((first) => types.map((second) => [first, second])))(
    "loses nothing on the way through %s and %s",
    (...path) => {
      let current = design;
      for (const type of [...path, "network"]) {
        current = run(current, setContainerType, { id: "vpc", type });
        expect(containerTypeOf(required(canvasItem(current, "vpc"), "the container"))).toBe(type);
        expect(absolutePosition(current, "api")).toEqual({ x: 140, y: 150 });
      }
      expect(current).toEqual(design);
    },
  );

  test("rejects a component, and the type of one", () => {
    expect(setContainerType(design, { id: "api", type: "frame" }).ok).toBe(false);
    expect(setContainerType(design, { id: "vpc", type: "service" }).ok).toBe(false);
  });
});
