// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { setIcon } from "#src/core/design/commands/set-icon.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { copyFragment } from "#src/core/design/fragment.ts";
import { iconCardSize } from "#src/core/design/node-sizes.ts";
import { indexById } from "#src/core/util/collections.ts";
import { selectedItems, styleSelection } from "#src/editor/session/style-actions.ts";
import { ComponentTile } from "#src/editor/shared/components/component-tile.tsx";
import { useSession } from "#src/editor/ui-store/use-session.ts";
import { outgoingDesign } from "#src/io/outgoing-design.ts";
import { renderSvg } from "#src/io/svg/render-svg.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { sketchFrom } from "#tests/support/sketches.ts";
import { IconMenu } from "./icon-menu.tsx";

function SelectionIconMenu() {
  return <IconMenu selected={selectedItems(useSession((state) => state))} />;
}

async function selectOrders() {
  const editor = await renderEditor(sketchFrom("Web -> Orders"), { children: <SelectionIconMenu /> });
  act(() => editor.session.select([editor.node("Orders").id], []));
  return editor;
}

test("the keyboard finds and sets an icon, and Match name clears it", async () => {
  const { node } = await selectOrders();
  await userEvent.click(screen.getByRole("button", { name: "Icon" }));
  expect(await screen.findByRole("searchbox", { name: "Search icons" }, { timeout: 30_000 })).toHaveFocus();
  await userEvent.keyboard("cloud run{ArrowDown}{ArrowRight}{Delete}{ArrowLeft}");
  const option = screen.getByRole("option", { name: "Cloud Run, Google Cloud" });
  expect(option).toHaveFocus();
  await waitFor(() => expect(option.querySelector("img")).not.toBeNull(), { timeout: 30_000 });
  await userEvent.keyboard("{Enter}");
  expect(node("Orders").icon).toBe("gcp:cloud-run");

  await userEvent.click(screen.getByRole("button", { name: "Icon" }));
  await userEvent.click(await screen.findByRole("button", { name: "Match name" }));
  expect(node("Orders")).not.toHaveProperty("icon");
});

test("an icon card's own image is exported and copied, and leaves with its last use", async () => {
  const { session, node } = await selectOrders();
  const ids = [node("Orders").id];
  const data = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg==";
  const icon = { id: "icon", type: "image/png", width: 1, height: 1, data } as const;
  act(() => styleSelection(session, "cardStyle", "icon"));
  act(() => void session.run("Set icon", setIcon, { ids, icon }));
  expect(node("Orders")).toMatchObject({ cardStyle: "icon", size: iconCardSize, image: "icon" });
  const design = outgoingDesign(session.getDesign());
  expect(renderSvg(design, catalog, null, { theme: "light" })).toContain(data);
  expect(copyFragment(design, ids).images).toEqual([icon]);

  act(() => void session.run("Set icon", setIcon, { ids, icon: null }));
  expect(session.getDesign().images.size).toBe(0);
});

function QueueTile() {
  const queue = useSession(({ diagram }) => diagram.nodes.get("jobs"));
  return <ComponentTile kind="queue" node={queue} size={24} className="queue" />;
}

test("a component's icon follows the name of a container around it", async () => {
  const nodes = indexById<DesignNode>([
    { id: "cloud", kind: "boundary", name: "Production" },
    { id: "network", kind: "network", parent: "cloud" },
    { id: "jobs", kind: "queue", parent: "network" },
  ]);
  const { session } = await renderEditor({ ...emptyDesign(), nodes }, { children: <QueueTile /> });
  const logo = () => document.querySelector(".queue image");
  act(() => void session.run("Rename", renameNode, { id: "cloud", name: "AWS" }));
  await waitFor(() => expect(logo()).not.toBeNull(), { timeout: 30_000 });
  act(() => void session.run("Rename", renameNode, { id: "cloud", name: "Staging" }));
  expect(logo()).toBeNull();
});
