import { readdirSync, readFileSync } from "node:fs";
import { IDBFactory, IDBKeyRange } from "fake-indexeddb";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { parseEditingState } from "#src/editor/session/editing-state.ts";
import { databaseVersion } from "#src/editor/storage/database.ts";
import { lastDesign } from "#src/features/interview/model/recording/replay.ts";
import { createInterviewStorage } from "#src/features/interview/storage/interview-storage.ts";
import { findRunningInterviewId } from "#src/features/interview/storage/running-interview.ts";
import { testJpeg, testPng } from "#tests/support/design/sample-images.ts";
import { expectStored, openTestStorage } from "#tests/support/editor/storage.ts";
import { type DatabaseDump, dumpDatabase, restoreDatabaseDump } from "./database-dump.ts";

const names = readdirSync(new URL(".", import.meta.url)).filter((name) => /^database-\d+\.json$/.test(name));
const readDump = (name: string): DatabaseDump => JSON.parse(readFileSync(new URL(name, import.meta.url), "utf8"));

async function browserWith(name: string) {
  const factory = new IDBFactory();
  await restoreDatabaseDump(factory, readDump(name));
  return { factory, ...openTestStorage(kindDirectory, factory, IDBKeyRange) };
}

const schemaOf = ({ version, stores }: DatabaseDump) => ({
  version,
  stores: Object.fromEntries(
    Object.entries(stores).map(([name, { keyPath, indexes }]) => [name, { keyPath, indexes }]),
  ),
});

describe("frozen database dumps from every schema version", () => {
  test("there is one dump per version", () => {
    const versions = Array.from({ length: databaseVersion }, (_, index) => `database-${index + 1}.json`);
    expect(names.toSorted()).toEqual(versions);
  });

  test.each(names)(
    "%s loads all designs and versions, accepts writes, and migrates to the current schema",
    async (name) => {
      const { factory, connection, storage } = await browserWith(name);
      const designs = expectStored(await storage.list());
      expect(designs.map((design) => design.name).toSorted()).toEqual([
        "Thrown away",
        "URL shortener, second thoughts",
      ]);
      expect(designs.find((design) => design.name === "Thrown away")?.trashedAtMs).not.toBeNull();
      const [open] = designs.filter((design) => design.trashedAtMs === null);
      if (open === undefined) throw new Error("The dump has no design outside the trash");
      const { design } = expectStored(await storage.load(open.id));
      expect([...design.nodes.keys()]).toEqual(["browser", "zone-a", "api", "cache", "db.primary"]);
      expect(expectStored(await storage.loadSnapshot(open.id, 1)).name).toBe("URL shortener");
      expectStored(await storage.save(open.id, design, open.revision, { editing: "undo" }));
      expectStored(await storage.nameSnapshot(open.id, 1, "First"));
      expect(expectStored(await storage.loadEditingState(open.id))).toBe("undo");
      expect(expectStored(await storage.snapshots(open.id)).map((version) => version.name)).toEqual([
        null,
        null,
        "First",
      ]);
      connection.close();
      const newest = readDump(`database-${databaseVersion}.json`);
      expect(schemaOf(await dumpDatabase(factory))).toEqual(schemaOf(newest));
    },
  );

  test("a version 4 interview loads, and removing it leaves no records", async () => {
    const { connection, factory } = await browserWith("database-4.json");
    const interviews = createInterviewStorage(connection, kindDirectory);
    expect(await findRunningInterviewId(connection, "board")).toBe("first");
    const { recording, elapsedMs } = expectStored(await interviews.load("first"));
    expect([recording.question.title, elapsedMs, lastDesign(recording).name]).toEqual(["Short links", 200_000, "Mine"]);
    expect(recording.events.map(({ type }) => type)).toEqual(["topic", "phase", "design"]);
    expectStored(await interviews.remove("first"));
    connection.close();
    const { stores } = await dumpDatabase(factory);
    expect([stores["interviews"]?.records, stores["interviewEvents"]?.records]).toEqual([[], []]);
  });

  test("version 3 images load in the design, its earlier versions, and its undo history", async () => {
    const { connection, storage } = await browserWith("database-3.json");
    const [open] = expectStored(await storage.list()).filter((design) => design.trashedAtMs === null);
    if (open === undefined) throw new Error("The dump has no design outside the trash");
    const { design } = expectStored(await storage.load(open.id));
    expect([...design.images.values()]).toEqual([testJpeg("img1")]);
    expect(design.annotations.get("i1")).toMatchObject({ image: "img1", text: "Where links are followed" });
    expect(expectStored(await storage.loadSnapshot(open.id, 2)).images).toEqual(design.images);
    const { steps } = parseEditingState(expectStored(await storage.loadEditingState(open.id)), design);
    expect(steps.done.map(({ change }) => change.images?.records)).toEqual([[{ id: "img2", before: testPng("img2") }]]);
    connection.close();
  });

  test("version 2 editing state and version names load", async () => {
    const { storage } = await browserWith("database-2.json");
    const [open] = expectStored(await storage.list()).filter((design) => design.trashedAtMs === null);
    expect(expectStored(await storage.loadEditingState(open?.id ?? ""))).toBe(
      '{"undo":["rename"],"typed":{"name":"URL short"}}',
    );
    const versions = expectStored(await storage.snapshots(open?.id ?? ""));
    expect(versions.map(({ revision, name }) => [revision, name])).toEqual([
      [2, null],
      [1, "Before the review"],
    ]);
  });
});
