// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { shareExtrasSlice } from "#src/editor/shared/shared-design.ts";
import { unpackDesign } from "#src/io/share-link/link.ts";
import { proposedShop } from "#tests/support/design/proposed-shop.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { choose, click } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { ShareDialog } from "./share-dialog.tsx";

const children = <ShareDialog initialTab="link" extraTabs={[]} />;
const textOf = (name: string) => screen.getByRole<HTMLTextAreaElement>("textbox", { name }).value;
const notesSwitch = "Include notes, descriptions, and rationale";

function linkedFile(): string {
  const read = unpackDesign(textOf("Share link").replace(/.*#\/shared\//, ""), kindDirectory);
  return read.ok ? printDesignFile(read.value) : expect.unreachable(read.problem);
}

// The Link tab requests the deployment's settings, and the test has no server.
vi.stubGlobal("fetch", async () => new Response(null, { status: 404 }));
afterEach(() => localStorage.clear());

test("a link has the proposals that Share says it has, and a design file has all", async () => {
  await renderEditor(proposedShop(), { children });
  await screen.findByText("No proposals are included.");
  expect(linkedFile()).toContain("Legacy");
  expect(linkedFile()).not.toMatch(/cache|Do nothing/i);

  await choose("Show", "Do nothing");
  await screen.findByText("Includes Current and Do nothing.");
  expect(linkedFile()).toContain("Do nothing");
  expect(linkedFile()).not.toMatch(/cache/i);

  await click("tab", /Design file/);
  expect(textOf("Export preview")).toMatch(/Hot cache.*Do nothing/s);

  await click("tab", /^Link/);
  await click("switch", "Include other proposals");
  await screen.findByText("Includes Current, Add cache, and Do nothing.");
  expect(linkedFile()).toMatch(/Hot cache.*Do nothing/s);
});

test("the notes switch keeps its state in another proposal, after another tab, and when the design opens again", async () => {
  const { session } = await renderEditor(proposedShop(), { children });
  for (const isOn of [true, false]) {
    await click("switch", notesSwitch);
    await choose("Show", "Do nothing");
    await click("tab", /Design file/);
    await click("tab", /^Link/);
    await choose("Show", "Add cache");
    expect(linkedFile().includes("Reads repeat.")).toBe(isOn);
    expect(shareExtrasSlice.createState(session).includes("notes")).toBe(isOn);
  }
});

const withView = () =>
  withLayout(sketchFrom('users 500/s -> api -> ledger\nview Public { users, api }\nproposal "Grow" { api x9 }'));

test("a link to a view has the hidden components only on request", async () => {
  const { session } = await renderEditor(withView(), { children });
  await click("switch", "Include views");
  await choose("View to export", "Public");
  expect(linkedFile()).toContain("API");
  expect(linkedFile()).not.toMatch(/ledger/i);
  await click("switch", "Include hidden components and metrics");
  expect(linkedFile()).toMatch(/ledger/i);
  expect(textOf("Share link")).toMatch(/\/view1$/);
  act(() => session.setMetricsVisibility("hidden"));
  screen.getByRole("switch", { name: "Include hidden components" });
});

test("the chosen view applies in another proposal and in each diagram format", async () => {
  await renderEditor(withView(), { children });
  await choose("View to export", "Public");
  await choose("Show", "Grow");
  expect(linkedFile()).not.toMatch(/ledger/i);

  await click("tab", /Other tools/);
  for (const [tool, start] of Object.entries({ Mermaid: "flowchart", "draw.io": "<mxfile", Excalidraw: "{" })) {
    await click("radio", tool);
    await waitFor(() => expect(textOf("Export preview")).toContain(start), { timeout: 20_000 });
    expect(textOf("Export preview")).toContain("API");
    expect(textOf("Export preview")).not.toMatch(/ledger/i);
  }
  await click("radio", "Docker Compose");
  await screen.findByText(/^This format has every component/);
});
