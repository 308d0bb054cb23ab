// @vitest-environment dom
import { screen, waitFor } from "@testing-library/react";
import { expect, test } from "vitest";
import { revealedSlice } from "#src/editor/ui-store/canvas-slices.ts";
import { uiStore } from "#src/editor/ui-store/ui-store.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("applies a fix that changes a shard key, and undoes it in one step", async () => {
  const { session, select } = await renderEditor(
    sketchFrom(`app -> api -> orders db (8 shards)
orders db holds Order by user_id
journey Find order: reads Order by email 400/s { app -> api }`),
    { analyses: ["fix"] },
  );
  const keys = () => [...session.getDesign().entities.values()].map(({ shardKeys }) => shardKeys?.["orders-db"]?.field);
  select("Orders DB");
  const risk = await find("article", "“Find order” asks every shard");
  // The fix is never a disabled button without a reason.
  expect(risk.querySelector("button:disabled")).toBeNull();
  await click("button", "Shard Order by email", risk);
  expect(keys()).toEqual(["email"]);
  await waitFor(() => expect(risk).not.toBeInTheDocument());
  await click("button", /^Undo: /);
  expect(keys()).toEqual(["user_id"]);
});

test("says that a read without a field is assumed to be by the shard key", async () => {
  const { select } = await renderEditor(
    sketchFrom(
      "orders db (8 shards) holds Order by user_id\njourney Mine: reads Order 5/s { app -> api -> orders db }",
    ),
    { analyses: ["fix"] },
  );
  select("Orders DB");
  const table = await find("table", "Used by");
  expect(table).toHaveTextContent("assumed to be by the shard key");
  expect(await find("textbox", "“Mine” reads Order by", table)).toHaveAttribute("placeholder", "shard key");
  await enter("“Mine” reads Order by", "user_id");
  expect(table).not.toHaveTextContent("assumed");
});

test("adds a journey in one click, and lists a store's own copy apart from the others", async () => {
  const { select } = await renderEditor(
    sketchFrom(`users 100/s -> api -> posts db, post search, users db; posts db -> kafka -> indexer -> post search
posts db holds Post
post search holds Post`),
    { analyses: ["fix"] },
  );
  select("Posts DB");
  await click("button", "Add “Writes: Post”");
  expect(await find("button", "Add a journey that uses it")).toHaveFocus();
  expect(await find("table", "Used by")).toHaveTextContent("Share of load");
  expect(await find("table", "Copies")).toHaveTextContent("Post search");
  select("Post search");
  expect(await find("table", "This copy")).toHaveTextContent(/About.*Indexer.*refresh/);
  expect(screen.queryByRole("table", { name: /copies/i })).toBeNull();
});

test("reveals the components that a fix adds", async () => {
  const { session, select } = await renderEditor(
    sketchFrom(`users -> api -> posts db, post search
posts db holds Post
post search holds Post
journey Publish: writes Post 100/s { users -> api -> posts db }
journey Search: reads Post by text 50/s { users -> api -> post search }`),
    { analyses: ["fix"] },
  );
  const before = session.getDesign().nodes;
  select("Post search");
  await click("button", /change stream/i);
  const added = [...session.getDesign().nodes.keys()].filter((id) => !before.has(id));
  expect(added).not.toEqual([]);
  expect(uiStore(session).get(revealedSlice)).toEqual(added);
});
