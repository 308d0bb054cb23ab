import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { setRate } from "#src/core/design/commands/journey-commands.ts";
import { changeKind } from "#src/core/design/commands/node-commands.ts";
import { setEdgeSetting, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { sceneOf } from "#src/core/design/geometry/scene.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { openFile } from "#tests/support/io/open-one-file.ts";
import { bySize } from "#tests/support/sample-size.ts";

const sketch = "users 100/s -> lb -> api -> redis, postgres\napi -> kafka -> worker -> postgres\nworker -> api";
const cardKinds = [...catalog.keys()].filter((id) => !kinds.isContainer(id));

function geometryOf(design: Design): unknown {
  const { nodeBoxes, containers, annotations } = sceneOf(design, kinds.isContainer);
  const connections = [...design.edges.values()].map(({ id, source, target, name }) => [id, source, target, name]);
  return { nodeBoxes, containers, annotations, connections };
}

test("changing a type, rate, or setting moves nothing", async () => {
  const read = openFile("Shop.line.txt", new TextEncoder().encode(sketch), kinds);
  if (!read.ok) throw new Error("The sketch is invalid.");
  const design = read.value;
  const edit = fc.record({
    type: fc.constantFrom("kind", "rate", "instances", "mode"),
    id: fc.constantFrom(...design.nodes.keys()),
    edgeId: fc.constantFrom(...design.edges.keys()),
    kind: fc.constantFrom(...cardKinds),
    amount: fc.integer({ min: 1, max: 900 }),
  });
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 2, maxLength: 5 }), (edits) => {
      const { session } = openSession(design);
      const before = geometryOf(session.getDesign());
      for (const { type, id, edgeId, kind, amount } of edits) {
        if (type === "kind") session.run("Edit", changeKind, { id, kind, kinds });
        else if (type === "rate") session.run("Edit", setRate, { source: "users", ratePerSecond: 100 * amount });
        else if (type === "instances") session.run("Edit", setSetting, { id, key: type, value: amount, kinds });
        else session.run("Edit", setEdgeSetting, { id: edgeId, key: type, value: "asynchronous" });
        expect(geometryOf(session.getDesign())).toEqual(before);
      }
      fc.pre(session.getState().modelRevision > 0);
    }),
    { seed: 95, numRuns: bySize({ small: 15, full: 200 }) },
  );
});
