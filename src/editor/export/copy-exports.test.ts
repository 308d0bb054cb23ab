import { afterEach, expect, test, vi } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { writeClipboard } from "#src/editor/shared/write-clipboard.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { exportActions } from "./export-actions.ts";

type Blobs = Readonly<Record<string, Promise<Blob>>>;

afterEach(() => vi.unstubAllGlobals());

/** Like a browser's clipboard, it reports any failure of the data as a denied permission. */
function stubClipboard(isAllowed = true) {
  const texts: string[] = [];
  const write = vi.fn(async (items: readonly { readonly blobs: Blobs }[]) => {
    const denial = new DOMException("Denied", "NotAllowedError");
    if (!isAllowed) throw denial;
    const pending = items.flatMap(({ blobs }) => Object.values(blobs));
    const blobs = await Promise.all(pending).catch(() => Promise.reject(denial));
    for (const blob of blobs) texts.push(await blob.text());
  });
  vi.stubGlobal("navigator", { clipboard: { write } });
  vi.stubGlobal(
    "ClipboardItem",
    class {
      readonly blobs: Blobs;
      constructor(blobs: Blobs) {
        this.blobs = blobs;
      }
    },
  );
  return { write, texts };
}

test("every copy action starts its write during the click", async () => {
  const { write } = stubClipboard();
  const { session, engine, state } = openSession(emptyDesign());
  const copyActions = exportActions(session).filter(({ name }) => name.startsWith("Copy"));
  expect(copyActions).toHaveLength(6);
  for (const [index, { name, run }] of copyActions.entries()) {
    run();
    expect(write, name).toHaveBeenCalledTimes(index + 1);
  }
  engine.listener({ type: "failure", revision: state().modelRevision, load: 1, message: "It stopped." });
  await Promise.allSettled(write.mock.results.map(({ value }) => value));
});

test("writes each type of data that arrives later", async () => {
  const { texts } = stubClipboard();
  await writeClipboard(["text/plain", "text/html"], Promise.resolve({ "text/plain": "a", "text/html": "<b>" }));
  expect(texts).toEqual(["a", "<b>"]);
});

test("leaves the clipboard unchanged if there's nothing to copy", async () => {
  const { texts } = stubClipboard();
  await writeClipboard(["text/plain"], Promise.resolve(null));
  expect(texts).toEqual([]);
});

test("reports the data's error instead of a denied permission", async () => {
  stubClipboard();
  await expect(writeClipboard(["image/png"], Promise.reject(new Error("Too large")))).rejects.toThrow("Too large");
});

test("reports a denied permission", async () => {
  stubClipboard(false);
  await expect(writeClipboard(["text/plain"], Promise.resolve({ "text/plain": "a" }))).rejects.toThrow("Denied");
});
