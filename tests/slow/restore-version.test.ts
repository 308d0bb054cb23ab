import { expect, test, vi } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { describeChanges } from "#src/analysis/comparison/compare-designs.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { isObject } from "#src/core/util/collections.ts";
import { type Random, seededRandom } from "#src/core/util/random.ts";
import type { Session } from "#src/editor/session/session.ts";
import { createVersionHistory } from "#src/features/versions/state/version-history.ts";
import { everyKeyDesign } from "#tests/support/design/key-coverage.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { type EditorCommand, editorCommands } from "#tests/support/editor/editor-commands.ts";
import { pickWith } from "#tests/support/editor/random-edits.ts";
import { baseOptions, createFakeEngines, followSession } from "#tests/support/editor/session.ts";
import { expectStored } from "#tests/support/editor/storage.ts";
import { openStoredSession, type StoredDesign, storeDesign } from "#tests/support/editor/stored-session.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const everyKey = readDesignFile(JSON.stringify(everyKeyDesign), kinds);
if (!everyKey.ok) throw new Error("The design with every key is invalid");

const sketch = sketchFrom("web 200/s -> api -> redis\napi -> postgres\napi -> kafka -> mailer\nzone A { api }");
const designs = [withLayout(everyKey.value), proposedShop(), withLayout(sketch)];

const editsPerCommand = bySize({ small: 2, full: 30 });
/** Some commands apply to only a few items of one design. */
const maxAttempts = 40 * editsPerCommand;

/** Makes an earlier edit, and sometimes opens a proposal or a view. */
function prepare(session: Session, random: Random): void {
  const pick = pickWith(random);
  const [, earlierEdit] = pick(editorCommands);
  earlierEdit(session, random);
  if (random.below(4) === 0) session.openProposal(pick(session.getStored().proposals.keys()) ?? null);
  if (random.below(4) === 0) session.openView(pick(session.getDesign().views.values()));
}

async function expectRestorable(live: Session, { storage, id }: StoredDesign, previous: string): Promise<void> {
  const viewer = followSession(live.getStored(), "").session;
  const { engine } = createFakeEngines();
  const history = createVersionHistory({ live, viewer, storage, engine, clock: baseOptions.clock });
  const { getState } = history.store;
  const waitFor = <Value>(read: () => Value | null | undefined): Promise<Value> =>
    vi.waitUntil(read, { interval: 1, timeout: 10_000 });

  const { revision } = await waitFor(() => getState().versions?.[1]);
  expect(await storage.loadSnapshot(id, revision)).not.toHaveProperty("problem.problems");
  void history.select(revision);
  const comparison = await waitFor(() => getState().comparison);
  await history.loadChanges(1);
  expect(comparison.changes, "the bar's changes").not.toEqual([]);
  expect(getState().versions?.[0]?.changes, "the list's changes").not.toEqual([]);
  expect(JSON.stringify(getState().results?.options[0]?.headline)).not.toMatch(/identical|No changes/);
  expect(getState().isDifferent).toBe(true);

  expect(history.restore()).toBe(true);
  history.close();
  await live.flush();
  expect(printDesignFile(live.getStored())).toBe(previous);
  expect(printDesignFile(expectStored(await storage.load(id)).design)).toBe(previous);
  await viewer.close();
}

/** Returns false if the command didn't change the design. */
async function checkCommand(command: EditorCommand, random: Random): Promise<boolean> {
  const stored = await storeDesign(pickWith(random)(designs));
  const live = await openStoredSession(stored);
  prepare(live, random);
  await live.flush();
  const { journeys, edges } = live.getDesign();
  const previous = printDesignFile(live.getStored());
  if (journeys.size > 0 && edges.size > 0) command(live, random);
  const isChanged = printDesignFile(live.getStored()) !== previous;
  if (isChanged) await expectRestorable(live, stored, previous);
  await live.close();
  return isChanged;
}

test.each(editorCommands.map(([name, command], index) => ({ name, command, seed: index + 1 })))(
  "the version before $name can be restored exactly",
  async ({ command, seed }) => {
    const random = seededRandom(seed);
    let editCount = 0;
    for (let attempt = 0; attempt < maxAttempts && editCount < editsPerCommand; attempt += 1) {
      if (await checkCommand(command, random)) editCount += 1;
    }
    expect(editCount).toBe(editsPerCommand);
  },
);

/** Yields a copy of a JSON value for each of its nested keys and items, without that one. */
function* omitEach(value: unknown, path = "$"): Generator<readonly [path: string, copy: unknown]> {
  if (!isObject(value)) return;
  const entries = Object.entries(value);
  const rebuild = (kept: readonly (readonly [string, unknown])[]): unknown =>
    Array.isArray(value) ? kept.map(([, item]) => item) : Object.fromEntries(kept);
  for (const [index, [key, item]] of entries.entries()) {
    yield [`${path}.${key}`, rebuild(entries.toSpliced(index, 1))];
    for (const [innerPath, copy] of omitEach(item, `${path}.${key}`))
      yield [innerPath, rebuild(entries.with(index, [key, copy]))];
  }
}

test("the change list has a line for a difference in any key of the file format", () => {
  const whole = everyKey.value;
  const wholeText = printDesignFile(whole);
  const versionOf = (design: Design) => ({ design, report: null });
  const variants = [...omitEach(everyKeyDesign)].flatMap(([path, value]) => {
    const read = readDesignFile(JSON.stringify(value), kinds);
    return read.ok && printDesignFile(read.value) !== wholeText ? { path, design: read.value } : [];
  });
  const undescribed = variants.filter(({ design }) => {
    const compared = { before: versionOf(design), after: versionOf(whole), catalog, listsDetails: true };
    return describeChanges(compared).length === 0;
  });
  expect(variants.length).toBeGreaterThan(500);
  expect(undescribed.map(({ path }) => path)).toEqual([]);
});
