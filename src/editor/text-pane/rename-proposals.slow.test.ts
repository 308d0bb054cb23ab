import { expect, it } from "vitest";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { editText } from "#src/io/live-text/live-text.ts";
import { openText } from "#tests/support/editor/text-sync.ts";

const line = 'shop -> "Acme"';
const block = 'proposal "Add a cache to Acme" {\n  # Hot keys\n  "Acme" -> "Acme cache"\n}';
const text = `users 1k/s -> shop\n${line}\n\n${block}`;
const stored = editText(emptyDesign(), text).design;
const namesIn = (pane: Awaited<ReturnType<typeof openText>>) =>
  [...pane.session.getStored().proposals.values()].map(({ name }) => name);

it("removes a replaced name from a proposal, in the same undo step", async () => {
  const pane = await openText(stored);
  pane.select('shop -> "', "Acme");
  await pane.type("Ledger");
  expect(namesIn(pane)).toEqual(["Add a cache to Ledger"]);
  expect(pane.text()).toContain("Ledger cache");
  expect(pane.text()).toContain("# Hot keys");
  // Only IDs, which are lowercase, keep the first name.
  expect(pane.text() + printDesignFile(pane.session.getStored())).not.toContain("Acme");
  await pane.sync.undo();
  expect(pane.session.getStored()).toEqual(stored);
});

it("keeps a proposal's name if a line is cut and pasted", async () => {
  const pane = await openText(stored);
  pane.select("shop\n", line);
  pane.insert("");
  await pane.sync.endRun();
  pane.insert(line);
  await pane.sync.endRun();
  expect(namesIn(pane)).toEqual(["Add a cache to Acme"]);
});
