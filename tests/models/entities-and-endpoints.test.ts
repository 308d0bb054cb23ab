import { describe, expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { describeChanges } from "#src/analysis/comparison/compare-designs.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { applyChange, diffDesigns, invertChange } from "#src/core/design/change.ts";
import { changeScopeOf } from "#src/core/design/change-scope.ts";
import {
  removeEndpoint,
  removeEntity,
  setEndpoint,
  setEntity,
} from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import { duplicateItems, pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { designToValue, printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { copyFragment, printFragment, readFragment, withDependents } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import { limits } from "#src/core/design/limits.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { importCanvas } from "#src/io/formats/import-canvas.ts";
import { withoutNotes } from "#src/io/outgoing/without-notes.ts";
import { apiSection, dataModelSection } from "#src/io/report/sections/data-model-and-api.ts";
import { designWithEntities } from "#tests/support/design/design-with-entities.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const links = designWithEntities();
const link = { id: "link", name: "Link", key: "code", fields: ["longUrl", "createdAt"] };
const create = { id: "create", method: "POST", path: "/links", summary: "Returns the code." } as const;
const offset = { x: 0, y: 0 };

/** Also checks that the result is a valid file, and that undo restores the original. */
function run<Args>(before: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(before, args);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  expect(readDesignValue(designToValue(outcome.value), kinds)).toMatchObject({ ok: true });
  const undone = applyChange(outcome.value, invertChange(diffDesigns(before, outcome.value)));
  expect(printDesignFile(undone)).toBe(printDesignFile(before));
  return outcome.value;
}

const copy = (...ids: readonly string[]): string => printFragment(withDependents(links, copyFragment(links, ids)));

function paste(into: Design, text: string): Design {
  const read = readFragment(text, kinds);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(into, prefix, reserved);
  return run(into, pasteFragment, { fragment: read.value, newId, offset, kinds });
}

describe("editing", () => {
  test("an edit of fields or endpoints doesn't start a new analysis", () => {
    const edited = run(run(links, setEntity, { entity: { ...link, store: "db", fields: [] } }), removeEndpoint, {
      id: "create",
    });
    expect(changeScopeOf(diffDesigns(links, edited))).toBe("drawing");
  });

  test("deleting a component, journey, or entity clears only the references to it", () => {
    const withoutOwners = run(links, removeItems, { ids: ["api", "db"] });
    expect(withoutOwners.entities.get("link")).toEqual(link);
    expect(withoutOwners.endpoints.get("create")).toEqual({ ...create, journey: "shorten", entity: "link" });
    const withoutJourney = { ...create, entity: "link", servedBy: "api" };
    expect(run(links, removeJourney, { id: "shorten" }).endpoints.get("create")).toEqual(withoutJourney);
    expect(run(links, removeItems, { ids: ["web"] }).endpoints.get("create")).toEqual(withoutJourney);
    expect(run(links, removeEntity, { id: "link" }).endpoints.get("create")).toEqual({
      ...create,
      journey: "shorten",
      servedBy: "api",
    });
  });

  test("an endpoint stays valid if inference removes its guessed journey", () => {
    const sketch = sketchFrom("users 100/s -> api -> postgres, kafka");
    const journey = [...sketch.journeys.values()].find(({ operation }) => operation === "write")?.id ?? "";
    const linked = run(sketch, setEndpoint, { endpoint: { ...create, journey } });
    const inferred = inferTraffic(run(linked, removeItems, { ids: [...sketch.nodes.keys()].slice(2) }));
    expect(inferred.journeys.has(journey)).toBe(false);
    expect(inferred.endpoints.get("create")).toEqual(create);
  });

  test("rejects an unknown reference, a long name, and one record too many", () => {
    expect(setEndpoint(links, { endpoint: { ...create, servedBy: "apo" } })).toMatchObject({
      problem: { path: "$.endpoints[0].servedBy", expected: 'an existing node ID, such as "api"' },
    });
    expect(setEntity(links, { entity: { id: "new", name: "x".repeat(201) } })).toMatchObject({
      problem: { code: "too-large", path: "$.entities[2].name" },
    });
    const entities = new Map(
      Array.from({ length: limits.entities }, (_, index) => [`e${index}`, { id: `e${index}`, store: "db" }]),
    );
    const atLimit = { ...links, entities, endpoints: new Map() };
    expect(setEntity(atLimit, { entity: link })).toMatchObject({ problem: { code: "too-large" } });
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(atLimit, prefix, reserved);
    const pasted = pasteFragment(atLimit, { fragment: copyFragment(links, ["db"]), newId, offset, kinds });
    expect(pasted).toMatchObject({ problem: { path: "$.entities" } });
  });
});

describe("the clipboard", () => {
  test.each(["db", "api", "web", "web api db"])("cut and paste restores every link: %s", (selection) => {
    const ids = selection.split(" ");
    const pasted = paste(run(links, removeItems, { ids }), copy(...ids));
    expect([pasted.entities, pasted.endpoints]).toEqual([links.entities, links.endpoints]);
  });

  test("a copy of a store holds the same entity, and a copy of a service gets its own endpoints", () => {
    const newId = (prefix: string, reserved: ReadonlySet<string>) => nextId(links, prefix, reserved);
    for (const copied of [
      paste(links, copy("api", "db")),
      run(links, duplicateItems, { ids: ["api", "db"], newId, offset, kinds }),
    ]) {
      expect(copied.entities).toEqual(
        new Map(links.entities).set("link", { ...link, store: "db", otherStores: ["db-2"] }),
      );
      expect([...copied.endpoints.values()]).toEqual([
        ...links.endpoints.values(),
        { ...create, id: "create-2", journey: "shorten", entity: "link", servedBy: "api-2" },
      ]);
    }
  });

  test("pasting into another design drops the links to records that weren't copied", () => {
    expect([...paste(emptyDesign(), copy("api")).endpoints.values()]).toEqual([{ ...create, servedBy: "api" }]);
  });

  test("pasting a design file includes its unassigned records", () => {
    const pasted = paste(emptyDesign(), printDesignFile(links));
    expect([pasted.entities, pasted.endpoints]).toEqual([links.entities, links.endpoints]);
  });
});

describe("files and sharing", () => {
  test("a design without entities or endpoints has neither key, so earlier releases still open it", () => {
    expect(printDesignFile(sketchFrom("users -> api"))).not.toMatch(/entities|endpoints/);
  });

  test.each([
    [{ entities: [{ id: "a", store: "none" }] }, "$.entities[0].store", "missing-reference"],
    [{ entities: [{ id: "a" }, { id: "a" }] }, "$.entities[1].id", "duplicate-id"],
    [{ endpoints: [{ ...create, method: "FETCH" }] }, "$.endpoints[0].method", "bad-value"],
    [{ endpoints: [{ id: "a", method: "GET" }] }, "$.endpoints[0].path", "shape"],
    [{ endpoints: [{ ...create, journey: "none" }] }, "$.endpoints[0].journey", "missing-reference"],
  ])("rejects %j at %s", (tables, path, code) => {
    expect(readDesignValue({ format: "plimsoll", version: 1, ...tables }, kinds)).toMatchObject({
      problem: [{ path, code }],
    });
  });

  test("deleting the components in another diagram editor leaves the records unassigned", () => {
    const empty = { title: "", shapes: [], lines: [], hasOwners: true, warnings: [] };
    const read = importCanvas({ ...empty, rest: designToValue(links) }, kinds);
    expect(read.ok && [read.value.entities.get("link"), read.value.endpoints.get("create")]).toEqual([
      link,
      { ...create, entity: "link" },
    ]);
  });

  test("a link without notes drops only the endpoints' notes", () => {
    const { entities, endpoints } = withoutNotes(links);
    expect(entities).toEqual(links.entities);
    expect(endpoints.get("create")).toEqual({ ...links.endpoints.get("create"), summary: undefined });
  });

  test("concurrent edits to one entity merge, and assigning it to a deleted store is reverted", () => {
    const edit = (fields: object) => run(links, setEntity, { entity: { id: "click", name: "Click", ...fields } });
    const assignment = diffDesigns(links, edit({ store: "db" }));
    expect(mergeChange(edit({ key: "id" }), assignment, false, kinds).design.entities.get("click")).toMatchObject({
      key: "id",
      store: "db",
    });
    expect(mergeChange(run(links, removeItems, { ids: ["db"] }), assignment, false, kinds).says).toContain("deleted");
  });

  test("a comparison names the changed records", () => {
    const after = run(run(links, setEntity, { entity: link }), removeEndpoint, { id: "clicked" });
    const changes = describeChanges({
      before: { design: links, report: null },
      after: { design: after, report: null },
      catalog,
    });
    expect(changes.map(({ changeType, text }) => `${changeType}: ${text}`)).toEqual([
      "changed: Entity Link: no longer in Links DB",
      "gone: Endpoint EVENT link.clicked",
    ]);
  });
});

test("the report lists entities and endpoints by their owners' current names, only if there are any", () => {
  const design = run(links, renameNode, { id: "db", name: "URL store" });
  expect([...dataModelSection({ design }), ...apiSection({ design })]).toMatchObject([
    { text: "Data model" },
    {
      rows: [
        ["Link", "code", "longUrl, createdAt", "URL store"],
        ["Click", "", "", "Unassigned"],
      ],
    },
    { text: "API" },
    {
      rows: [
        ["POST /links", "Shorten a link", "Link", "Link API", "Returns the code."],
        ["EVENT link.clicked", "", "", "Unassigned", ""],
      ],
    },
  ]);
  expect([...dataModelSection({ design: emptyDesign() }), ...apiSection({ design: emptyDesign() })]).toEqual([]);
});
