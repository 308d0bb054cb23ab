// @vitest-environment dom
import { act, screen, waitFor } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { dataLineOf } from "#src/analysis/appearance/data-line.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { journeyName } from "#src/core/design/names.ts";
import { required } from "#src/core/util/required.ts";
import { selectJourney } from "#src/editor/shared/journeys/journey-actions.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, enter, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("accepts a suggested entity, and edits its key in place of the store's", async () => {
  const { session, select, node } = await renderEditor(
    sketchFrom("users 1000/s -> api -> orders db (8 shards)\norders db -> read replica"),
  );
  const lineOf = (name: string): string => dataLineOf(session.getDesign(), catalog, node(name).id);
  select("Orders DB");
  await find("textbox", "Shard key");
  expect(session.getDesign().entities.size).toBe(0);

  await click("button", "Add Order");
  await enter("Shard key of Order", "is_active");
  expect(screen.queryByRole("textbox", { name: "Shard key" })).toBeNull();
  expect([lineOf("Orders DB"), lineOf("Read replica")]).toEqual(["Order, by is_active", "Order, by is_active"]);

  expect(screen.getByText("Its name suggests")).toBeVisible();
  await click("button", "Few values?");
  await click("button", "Details of Order");
  await enter("Fields", "total, status");
  await enter("Size of Order", "2");
  expect([...session.getDesign().entities.values()]).toMatchObject([
    { fields: ["total", "status"], sizeBytes: 2000, shardKeys: { "orders-db": { spread: "few", values: 2 } } },
  ]);

  await click("button", "Remove from Orders DB");
  expect(lineOf("Orders DB")).toBe("");
  expect(await find("button", "Add entity")).toHaveFocus();
});

test("says which entity a guessed row reads, and by which key", async () => {
  const shop = sketchFrom("users 1000/s -> gateway -> cart service, order service\norder service -> orders db");
  const { session, select } = await renderEditor(shop);
  select("Orders DB");
  await click("button", "Add entity");
  await userEvent.keyboard("Order: id, email{Enter}");
  await click("button", "Close inspector");

  const rowId = [...splitByService(shop).journeys.keys()].find((id) => /^Order.*reads/.test(journeyName(shop, id)));
  act(() => selectJourney(session, required(rowId, "a row")));
  await click("button", "Add a read or write");
  await click("menuitemcheckbox", "Reads Order");
  await enter(/look up Order by$/, "email");
  const usesOfJourneys = () => [...session.getDesign().journeys.values()].flatMap(({ uses }) => uses ?? []);
  expect(usesOfJourneys()).toEqual([{ entity: "entity-order", by: "email" }]);

  await click("button", "Remove: Reads Order");
  await waitFor(() => expect(usesOfJourneys()).toEqual([]));
});

test("makes a guessed service an index once it holds an entity, whatever its instance count", async () => {
  const { select, node } = await renderEditor(
    sketchFrom("users 100/s -> api -> posts db, post search\nposts db holds Post"),
  );
  expect(node("Post search").kind).toBe("service");
  select("Post search");
  await click("button", "Add Post");
  expect(node("Post search").kind).toBe("search-index");
  await enter("Instances", "3");
  expect(node("Post search")).toMatchObject({ kind: "search-index", settings: { instances: 3 } });
});
