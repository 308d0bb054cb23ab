import { expect, test } from "vitest";
import { addNode } from "#src/core/design/commands/node-commands.ts";
import { testKinds } from "#tests/support/design/sample-designs.ts";
import { designWith, node, openSession } from "#tests/support/editor/session.ts";

async function openWithReport() {
  const { session, engine, state } = openSession(designWith("a"));
  await Promise.resolve();
  const emitReport = (pending = 0) => {
    const { modelRevision: revision, load } = state();
    const report = {
      load,
      nodes: [],
      risks: [],
      loadLimit: null,
      breakingLoads: [],
      maxLoad: engine.requests.length,
    } as never;
    engine.listener({ type: "details", revision, load, report, pending });
  };
  const add = (id: string) => session.run("Add", addNode, { node: node(id), kinds: testKinds });
  const sizes = () => {
    const { lastChange } = state();
    return lastChange && [lastChange.before.design.nodes.size, lastChange.after.design.nodes.size];
  };
  emitReport();
  return { session, state, emitReport, add, sizes };
}

test("lastChange is set only after all findings for the new design are computed", async () => {
  const { emitReport, add, sizes } = await openWithReport();
  add("b");
  emitReport(2);
  expect(sizes()).toBeNull();
  emitReport();
  expect(sizes()).toEqual([1, 2]);
  add("c");
  emitReport();
  expect(sizes()).toEqual([2, 3]);
});

test("all edits between a field's focus and blur count as one change", async () => {
  const { session, emitReport, add, sizes } = await openWithReport();
  session.enterField("field");
  for (const id of ["b", "c"]) {
    add(id);
    emitReport();
  }
  expect(sizes()).toEqual([1, 3]);
});

test("a what-if scenario counts as a change, and clearing it or changing the load resets lastChange", async () => {
  const { session, state, emitReport, add, sizes } = await openWithReport();
  session.setWhatIfEffects([{ type: "down", target: "a" }]);
  emitReport();
  expect(state().lastChange).toMatchObject({
    before: { whatIfEffects: [] },
    after: { whatIfEffects: [{ target: "a" }] },
  });
  session.setWhatIfEffects([]);
  emitReport();
  expect(sizes()).toBeNull();
  add("b");
  emitReport();
  session.setLoad(2);
  emitReport();
  expect(sizes()).toBeNull();
});
