import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { groupSubject, journeySubject, neighborsSubject } from "#src/analysis/appearance/views/create-view.ts";
import { diagramOf } from "#src/analysis/appearance/views/view-diagram.ts";
import { withMembers, withoutMembers } from "#src/analysis/appearance/views/view-members.ts";
import { compileDesign } from "#src/analysis/compile/compile-design.ts";
import { diffDesigns, invertChange } from "#src/core/design/change.ts";
import { setCollapsed } from "#src/core/design/collapse/set-collapsed.ts";
import { adjustLine } from "#src/core/design/commands/adjust-line.ts";
import { addAnnotation } from "#src/core/design/commands/annotation-commands.ts";
import { dropItems, groupItems } from "#src/core/design/commands/group-commands.ts";
import { moveNodes } from "#src/core/design/commands/move-nodes.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { resizeAndAdopt } from "#src/core/design/commands/update-containment.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { nextId } from "#src/core/design/ids.ts";
import { needsLayout } from "#src/core/design/queries.ts";
import { visibleSubset } from "#src/core/design/views/view.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import { succeed, valueOrNull } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { openBackup } from "#src/features/backup/model/read-backup.ts";
import { createBackupWriter } from "#src/features/backup/model/write-backup.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { packDesignFile, unpackDesign } from "#src/io/share-link/link.ts";
import { groupedShop } from "#tests/support/design/grouped-shop.ts";
import { pickWith, randomCanvasEdit } from "#tests/support/editor/random-edits.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { addView, billingDesign, parseDesign, storeView } from "#tests/support/editor/views.ts";
import { bySize, range } from "#tests/support/sample-size.ts";

const seeds = range(bySize({ small: 4, full: 60 }));
const [billing, shop] = [billingDesign(), parseDesign(JSON.stringify(groupedShop))];
const { isContainer } = kinds;

function editView(session: Session, random: Random) {
  const pick = pickWith(random);
  const { design, diagram } = session.store.getState();
  const view = diagram.shown?.view;
  const { nodes, edges } = visibleSubset(diagram);
  const [id, anyId] = [pick(nodes.keys()), pick(design.nodes.keys())];
  if (view === undefined || id === undefined || random.below(12) === 0) {
    const group = pick([...design.nodes.values()].filter(({ kind }) => isContainer(kind)));
    const journey = pick(design.journeys.keys());
    const subject = pick([
      undefined,
      group && groupSubject(design, group.id),
      journey && journeySubject(design, journey),
    ]);
    addView(session, subject || neighborsSubject(design, [anyId]));
    return;
  }
  const position = { x: random.below(900), y: random.below(900) };
  const base = { id: nextId(diagram, "note"), position };
  const toggle = { ids: nodes.keys(), isCollapsed: random.below(2) === 0, isContainer };
  pick<() => unknown>([
    () => session.run("Drag", dropItems, { positions: new Map([[id, position]]), ids: [id], kinds }),
    () => session.run("Resize", resizeAndAdopt, { id, size: { width: 200 + position.x, height: 100 }, kinds }),
    () => session.run("Note", addAnnotation, { annotation: { ...base, type: "note", pinnedTo: id }, kinds }),
    () =>
      session.run("Arrow", addAnnotation, {
        annotation: { ...base, type: "arrow", ends: [position, { at: id }] },
        kinds,
      }),
    () => session.run("Bend", adjustLine, { id: pick(edges.keys()) ?? "", changes: { labelAt: 0.25 }, kinds }),
    () => session.run("Collapse", (current) => succeed(setCollapsed(current, toggle)), null),
    () => storeView(session, withMembers(view, [anyId])),
    () => storeView(session, withoutMembers(design, view, [id])),
  ])();
}

function editAnything(session: Session, random: Random) {
  const pick = pickWith(random);
  session.openView(pick([undefined, ...session.getDesign().views.values()]));
  const diagram = session.getDiagram();
  const { label, command } = randomCanvasEdit(diagram, random);
  const ids = range(2).map(() => pick(visibleSubset(diagram).nodes.keys()) ?? "");
  pick<() => unknown>([
    () => editView(session, random),
    () => editView(session, random),
    () => session.run(label, command, null),
    () => session.run(label, command, null),
    () => diagram.nodes.size > 8 && session.run("Delete", removeItems, { ids: ids.slice(1), children: "lift" }),
    () =>
      session.run("Group", groupItems, { ids, container: { id: nextId(diagram, "group"), kind: "boundary" }, kinds }),
    () => pick([session.undo, session.undo, session.redo])(),
  ])();
}

function withViews(seed: number) {
  const { session, state } = openSession(seed % 2 === 0 ? billing : shop);
  const [random, start] = [seededRandom(seed), state()];
  for (const _ of range(30)) editView(session, random);
  return { session, state, random, start };
}

function expectSound(design: Design) {
  for (const view of design.views.values()) {
    const { members = [], excluded = [], nodes = [], edges = [], annotations = [], group, journey } = view;
    const nodeIds = [
      ...members,
      ...excluded,
      group,
      ...nodes.flatMap(({ id, parent }) => [id, parent]),
      ...annotations.flatMap(({ parent, pinnedTo, ends = [] }) => [
        parent,
        pinnedTo,
        ...ends.map((end) => ("at" in end ? end.at : undefined)),
      ]),
    ];
    expect(nodeIds.filter((id) => id !== undefined && !design.nodes.has(id))).toEqual([]);
    expect(edges.filter(({ id }) => !design.edges.has(id))).toEqual([]);
    expect([undefined, ...design.journeys.keys()]).toContain(journey);
    expect(needsLayout(diagramOf(design, view))).toBe(false);
  }
  expect(design.shown).toBeUndefined();
  expect(parseDesign(printDesignFile(design)).views).toEqual(design.views);
}

test.each(seeds)("view operations change neither the model nor the main diagram (seed %i)", (seed) => {
  const { state, start } = withViews(seed);
  expect(Object.keys(diffDesigns(start.design, state().design))).toEqual(["views"]);
  expect(state().modelRevision).toBe(start.modelRevision);
  const [before, after] = [start.design, state().design].map(
    (design) => valueOrNull(compileDesign(design, catalog))?.model,
  );
  expect(before).toBeDefined();
  expect(after).toEqual(before);
});

test.each(seeds)("edits and undo leave no dangling reference (seed %i)", (seed) => {
  const { session, state, random, start } = withViews(seed);
  for (const _ of range(30)) {
    editAnything(session, random);
    expectSound(state().design);
  }
  while (state().canUndo) session.undo();
  expect(diffDesigns(start.design, state().design)).toEqual({});
});

test.each(seeds)("concurrent edits and their undo leave no dangling reference (seed %i)", (seed) => {
  const { state, random } = withViews(seed);
  let { design } = state();
  for (const _ of range(6)) {
    const changes = range(2).map(() => {
      const { session } = openSession(design);
      for (const _ of range(3)) editAnything(session, random);
      return diffDesigns(design, session.getDesign());
    });
    for (const change of changes) design = mergeChange(design, change, false, kinds).design;
    expectSound(design);
    for (const change of changes) expectSound(mergeChange(design, invertChange(change), true, kinds).design);
  }
});

test("two users can rearrange and extend one view at the same time", () => {
  const { session: owner } = openSession(billing);
  const view = addView(owner, { name: "Data", members: ["cache", "queue"] });
  const base = owner.getDesign();
  const position = { x: -500, y: -500 };
  let design = base;
  for (const [moved, added] of Object.entries({ cache: "sendgrid", queue: "clickhouse" })) {
    const { session } = openSession(base);
    storeView(session, withMembers(view, [added]));
    session.run("Move", moveNodes, { positions: new Map([[moved, position]]) });
    design = mergeChange(design, diffDesigns(base, session.getDesign()), false, kinds).design;
  }
  const merged = design.views.get(view.id);
  expect(merged?.members).toEqual(["cache", "queue", "sendgrid", "clickhouse"]);
  expect(merged?.nodes?.slice(0, 2)).toMatchObject([{ position }, { position }]);
});

test.each(seeds)("views survive a share link and a backup (seed %i)", (seed) => {
  const { design } = withViews(seed).state();
  expect(valueOrNull(unpackDesign(packDesignFile(design), kinds))?.views).toEqual(design.views);
  const chunks: Uint8Array[] = [];
  const writer = createBackupWriter(1, (chunk) => chunks.push(chunk));
  const times = { savedAtMs: 0, createdAtMs: 0, trashedAtMs: null };
  writer.add({
    ...times,
    id: "d",
    name: design.name,
    revision: 1,
    text: printDesignFile(design),
    versions: [],
    pictures: new Map(),
  });
  writer.finish();
  const [entry] = valueOrNull(openBackup(Buffer.concat(chunks), kinds)) ?? [];
  expect(parseDesign((entry && valueOrNull(entry.read())?.text) ?? "").views).toEqual(design.views);
});
