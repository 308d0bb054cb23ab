import { beforeEach, describe, expect, test } from "vitest";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import type { Design } from "#src/core/design/document.ts";
import { fail, succeed } from "#src/core/util/result.ts";
import type { AnalysisEngine, AnalysisRequest, AnalysisResponse, SavedVersion } from "#src/editor/session/ports.ts";
import { designWith, followSession, openSession } from "#tests/support/editor/session.ts";
import { expectStored } from "#tests/support/editor/storage.ts";
import { openStoredSession, storeDesign } from "#tests/support/editor/stored-session.ts";
import { createVersionHistory, type VersionHistory } from "./version-history.ts";

/** Analysis engine that responds only when the test tells it to. */
class ManualEngine implements AnalysisEngine {
  readonly requests: AnalysisRequest[] = [];
  readonly listeners = new Set<(response: AnalysisResponse) => void>();
  analyze(request: AnalysisRequest): void {
    this.requests.push(request);
  }
  changeLoad(): void {}
  onResponse(listener: (response: AnalysisResponse) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
  dispose(): void {}
  /** Reports the last requested design as invalid. */
  respondInvalid(): void {
    const revision = this.requests.at(-1)?.revision ?? -1;
    for (const listener of this.listeners) listener({ type: "problem", revision, load: 1, problems: [] });
  }
}

/** Opens a version history of these designs, given newest first. Null stands for an unreadable version. */
function open(stored: readonly (Design | null)[]) {
  const names = new Map<number, string>();
  const revisionOf = (index: number) => stored.length - index;
  const [now] = stored;
  if (now === null || now === undefined) throw new Error("The current design must be readable");
  const { session: live, state } = openSession(now);
  const { session: follower } = followSession(now, "now");
  const engine = new ManualEngine();
  const reads: number[] = [];
  const versions = createVersionHistory({
    live,
    viewer: follower,
    engine,
    clock: { nowMs: () => 0 },
    storage: {
      snapshots: async () =>
        succeed(
          stored.map((_, index): SavedVersion => {
            const revision = revisionOf(index);
            return { revision, savedAtMs: 0, name: names.get(revision) ?? null };
          }),
        ),
      loadSnapshot: async (_id, revision) => {
        reads.push(revision);
        const design = stored[stored.length - revision];
        return design == null
          ? fail({ code: "unreadable", message: "It was damaged.", text: "", problems: [] })
          : succeed(design);
      },
      nameSnapshot: async (_id, revision, name) => {
        if (name === "refused") return fail({ code: "refused", message: "Too many." });
        names.set(revision, name ?? "");
        return succeed(null);
      },
    },
  });
  return { versions, live, follower, engine, reads, state };
}

const settled = () => new Promise((resolve) => setTimeout(resolve));
const stateOf = (versions: VersionHistory) => versions.store.getState();

describe("version history", () => {
  let history: ReturnType<typeof open>;
  beforeEach(async () => {
    history = open([designWith(), designWith("a", "b"), null, designWith("a")]);
    await settled();
    void history.versions.select(3);
    await settled();
  });

  test("compares the selected version with the current design", () => {
    const { versions, follower } = history;
    expect(stateOf(versions)).toMatchObject({ selectedRevision: 3, side: "both" });
    expect(stateOf(versions).comparison?.headline.summary).toBe("All components removed");
    expect(follower.store.getState().design.nodes.size).toBe(0);
    versions.show("before");
    expect([...follower.store.getState().design.nodes.keys()]).toEqual(["a", "b"]);
    expect(follower.store.getState().saveState).toMatchObject({
      message: expect.stringMatching(/^This is the version from/),
    });
    versions.show("now");
    expect(follower.store.getState().design.nodes.size).toBe(0);
  });

  test("reports an unreadable version and still opens the others", async () => {
    const { versions } = history;
    await versions.select(2);
    expect(stateOf(versions)).toMatchObject({ selectedRevision: 2, earlier: null, comparison: null });
    expect(stateOf(versions).versions?.[2]?.problem).toBe("It was damaged.");
    void versions.select(1);
    await settled();
    expect(stateOf(versions).earlier?.nodes.size).toBe(1);
  });

  test("restores a version and its design name as one undo step", () => {
    const { versions, live, state } = history;
    live.run("Rename", renameDesign, { name: "Another name" });
    expect(versions.restore()).toBe(true);
    expect([...state().design.nodes.keys()]).toEqual(["a", "b"]);
    expect(state()).toMatchObject({
      design: { name: "Design" },
      undoLabel: expect.stringMatching(/^Restore /),
    });
    live.undo();
    expect(state().design.nodes.size).toBe(0);
    live.redo();
    expect(state().design.nodes.size).toBe(2);
  });

  test("restores the current design and its proposals while a proposal is open", () => {
    const { versions, live, state } = history;
    live.keepAsProposal("Plan", designWith("c"));
    const before = state().stored;
    expect(versions.restore()).toBe(true);
    expect([state().proposalId, state().stored.proposals.size]).toEqual([null, 0]);
    expect([...state().stored.nodes.keys()]).toEqual(["a", "b"]);
    live.undo();
    expect(state().stored).toEqual(before);
  });

  test("loads the changes of the visible versions, reading each version once", async () => {
    const { versions, reads } = history;
    expect(stateOf(versions).versions?.map(({ changes }) => changes)).toEqual([null, null, null, null]);
    await versions.loadChanges(1);
    expect(stateOf(versions).versions?.map(({ changes }) => changes?.map(({ text }) => text))).toEqual([
      ["a and b (service, 1 instance)"],
      undefined,
      undefined,
      undefined,
    ]);
    await versions.loadChanges(10);
    expect(stateOf(versions).versions?.every(({ changes }) => changes !== null)).toBe(true);
    expect(reads.filter((revision) => revision === 1)).toHaveLength(1);
  });

  test("analyzes one version at a time and skips versions that are no longer selected", async () => {
    const { versions, engine } = history;
    expect(engine.requests.map(({ design }) => design.nodes.size)).toEqual([0]);
    void versions.select(1);
    await settled();
    void versions.select(3);
    await settled();
    engine.respondInvalid();
    await settled();
    expect(engine.requests.map(({ design }) => design.nodes.size)).toEqual([0, 2]);
    engine.respondInvalid();
    await settled();
    expect(stateOf(versions).versions?.map(({ analysis }) => analysis !== null)).toEqual([true, true, false, false]);
    const cost = stateOf(versions).comparison?.metrics.find(({ id }) => id === "cost");
    expect(cost?.before.unavailableReason).toBe("the design can't be analyzed");
  });

  test("sets and clears a version's name, and reports a rejection", async () => {
    const { versions } = history;
    expect(await versions.name(3, " Before the review ")).toBeNull();
    expect(stateOf(versions).versions?.[1]?.name).toBe("Before the review");
    expect(await versions.name(3, "refused")).toMatchObject({ message: "Too many." });
    expect(await versions.name(3, "")).toBeNull();
    expect(stateOf(versions).versions?.[1]?.name).toBeNull();
  });
});

test("version history shows unsaved edits as the current design, and the last save as a version", async () => {
  const { storage, session: live } = openSession(designWith("a"));
  storage.writeError = { code: "quota", message: "The disk is full." };
  live.select(["a"], []);
  live.removeSelection();
  const versions = createVersionHistory({
    live,
    viewer: followSession(designWith(), "now").session,
    engine: new ManualEngine(),
    clock: { nowMs: () => 0 },
    storage: {
      snapshots: async () => succeed([{ revision: 1, savedAtMs: 0, name: null }]),
      loadSnapshot: async () => succeed(designWith("a")),
      nameSnapshot: async () => succeed(null),
    },
  });
  await settled();
  await settled();
  expect(stateOf(versions).versions).toHaveLength(2);
  expect(await versions.name(null, "For review")).toMatchObject({ message: expect.stringMatching(/isn't saved/) });
  void versions.select(1);
  await settled();
  expect(stateOf(versions)).toMatchObject({
    selectedRevision: 1,
    comparison: { headline: { summary: "All components removed" } },
  });
  live.store.setState({ saveState: { state: "saved", atMs: 0 } });
  storage.writeError = null;
  await live.close();
});

test("version history opens on the current design, and names it with the edits that aren't saved yet", async () => {
  const { storage, id } = await storeDesign(designWith("a"));
  const live = await openStoredSession({ storage, id });
  live.run("Rename", renameDesign, { name: "Before opening" });
  const viewer = followSession(live.getStored(), "now").session;
  const versions = createVersionHistory({
    live,
    viewer,
    storage,
    engine: new ManualEngine(),
    clock: { nowMs: () => 0 },
  });
  await expect.poll(() => stateOf(versions).versions?.length).toBe(2);
  expect(stateOf(versions).selectedRevision).toBeNull();

  live.run("Rename", renameDesign, { name: "After opening" });
  expect(await versions.name(null, "For review")).toBeNull();
  const named = expectStored(await storage.snapshots(id)).filter(({ name }) => name !== null);
  expect(named).toMatchObject([{ revision: 3, name: "For review" }]);
  expect(expectStored(await storage.loadSnapshot(id, 3))).toEqual(viewer.getStored());
  expect(stateOf(versions).versions?.map(({ name }) => name)).toEqual(["For review", null, null]);
  versions.close();
  await live.close();
});

test("version history summarizes consecutive small saves as one group", async () => {
  const names = ["a", "b", "c", "d", "e", "f", "g"];
  const { versions } = open(names.map((_, index) => designWith(...names.slice(index))));
  await settled();
  await versions.loadChanges(20);
  const groupedIds = [...stateOf(versions).groupedChanges.values()].map((changes) =>
    changes.flatMap(({ elementIds }) => elementIds),
  );
  expect(groupedIds).toEqual([["c", "d", "e", "f"]]);
});

test("version history selects nothing if the design has no earlier version", async () => {
  const { versions } = open([designWith("a")]);
  await settled();
  expect(stateOf(versions)).toMatchObject({ selectedRevision: null, problem: null, comparison: null });
  expect(stateOf(versions).versions).toHaveLength(1);
  expect(versions.restore()).toBe(false);
});
