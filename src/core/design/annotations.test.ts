import { describe, expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { addAnnotation } from "./commands/annotation-commands.ts";
import { setParent } from "./commands/group-commands.ts";
import { duplicateItems } from "./commands/insert-copies.ts";
import { removeItems } from "./commands/remove-items.ts";
import type { Annotation, Design } from "./document.ts";
import { printDesignFile } from "./file/print-design-file.ts";
import { readDesignFile } from "./file/read-design-file.ts";
import { copyFragment } from "./fragment.ts";
import { sceneOf } from "./geometry/scene.ts";
import { nextId } from "./ids.ts";
import { absolutePosition } from "./queries.ts";

function withAnnotations(...annotations: readonly Annotation[]): Design {
  return annotations.reduce(
    (before, annotation) => {
      const outcome = addAnnotation(before, { annotation, kinds });
      if (!outcome.ok) throw new Error(outcome.problem.message);
      return outcome.value;
    },
    design("client -> api -> db", "zone: db"),
  );
}

const pinned: Annotation = { id: "n1", type: "note", text: "Once only", pinnedTo: "db", position: { x: 0, y: 89 } };
const arrow: Annotation = { id: "a1", type: "arrow", ends: [{ at: "db" }, { x: 300, y: 40 }], heads: "both" };
const annotated = withAnnotations(pinned, arrow);

function unwrap(outcome: ReturnType<typeof removeItems>): Design {
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

describe("annotation pinned to a component", () => {
  const notePosition = absolutePosition(annotated, "n1");
  const nodePosition = absolutePosition(annotated, "db");

  test("is positioned relative to the component", () => {
    expect(notePosition).toEqual({ x: nodePosition?.x, y: (nodePosition?.y ?? 0) + 89 });
  });

  test("stays in position if the component is removed, and is removed with the component's group", () => {
    const unpinned = unwrap(removeItems(annotated, { ids: ["db"] }));
    expect(unpinned.annotations.get("n1")).not.toHaveProperty("pinnedTo");
    expect(absolutePosition(unpinned, "n1")).toEqual(notePosition);
    expect(unwrap(removeItems(annotated, { ids: ["zone"] })).annotations.has("n1")).toBe(false);
  });

  test("is duplicated with the component, and is unpinned if moved into a group", () => {
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(annotated, prefix, reserved);
    const copied = unwrap(duplicateItems(annotated, { ids: ["db"], newId, offset: { x: 9, y: 9 }, kinds }));
    expect(copied.annotations.get("n1-2")).toMatchObject({ pinnedTo: "db-2", position: { x: 0, y: 89 } });
    const moved = unwrap(setParent(annotated, { ids: ["n1"], parent: "zone", kinds }));
    expect(moved.annotations.get("n1")).toMatchObject({ parent: "zone" });
    expect(moved.annotations.get("n1")).not.toHaveProperty("pinnedTo");
    expect(absolutePosition(moved, "n1")).toEqual(notePosition);
  });
});

describe("arrow annotation", () => {
  const center = () => {
    const box = sceneOf(annotated, (kind) => kinds.isContainer(kind)).nodeBoxes.get("db");
    if (box === undefined) throw new Error("db has no bounding box");
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  };

  test("detaches at the target's center if the target is removed or isn't copied", () => {
    expect(unwrap(removeItems(annotated, { ids: ["db"] })).annotations.get("a1")?.ends).toEqual([
      center(),
      { x: 300, y: 40 },
    ]);
    expect(copyFragment(annotated, ["a1"]).annotations[0]?.ends?.[0]).toEqual(center());
  });

  test("is copied only if both of its targets are", () => {
    const joined = withAnnotations({ id: "a2", type: "arrow", ends: [{ at: "client" }, { at: "api" }] });
    expect(copyFragment(joined, ["client", "api"]).annotations).toMatchObject([
      { id: "a2", ends: [{ at: "client" }, { at: "api" }] },
    ]);
    expect(copyFragment(joined, ["client"]).annotations).toEqual([]);
  });

  test("starts at the edge of its target", () => {
    const box = { x: 0, y: 0, width: 194, height: 76 };
    const scene = sceneOf(withAnnotations(arrow), (kind) => kinds.isContainer(kind));
    const nodeBox = scene.nodeBoxes.get("db") ?? box;
    const [from, to] = scene.annotations[0]?.line ?? [];
    expect(to).toEqual({ x: 300, y: 40 });
    const isOutside =
      from !== undefined &&
      (from.x < nodeBox.x ||
        from.x > nodeBox.x + nodeBox.width ||
        from.y < nodeBox.y ||
        from.y > nodeBox.y + nodeBox.height);
    expect(isOutside).toBe(true);
  });
});

describe("annotations in a design file", () => {
  test("survive a round trip byte for byte", () => {
    const text = printDesignFile(annotated);
    const read = readDesignFile(text, kinds);
    expect(read.ok && printDesignFile(read.value)).toBe(text);
  });

  test.each([
    [{ ...pinned, pinnedTo: "dbb" }, 'Unknown node "dbb".'],
    [{ ...pinned, parent: "zone" }, 'The annotation has both "parent" and "pinnedTo".'],
    [{ ...arrow, ends: [{ at: "a1" }, { at: "db" }] }, 'Unknown node or annotation "a1".'],
    [{ id: "a1", type: "arrow" }, 'The arrow is missing "ends".'],
    [{ ...pinned, ends: arrow.ends }, 'Only arrows can have "ends".'],
    [{ ...arrow, ends: [{ at: "db" }] }, '"ends" is an array.'],
    [{ ...arrow, ends: [{ at: "db" }, { x: 3 }] }, '"y" is missing.'],
  ])("rejects %j", (annotation, message) => {
    const file = JSON.parse(printDesignFile(design("client -> api -> db", "zone: db")));
    const read = readDesignFile(JSON.stringify({ ...file, annotations: [annotation] }), kinds);
    expect(read.ok ? [] : read.problem.map((problem) => problem.message)).toContain(message);
  });
});
