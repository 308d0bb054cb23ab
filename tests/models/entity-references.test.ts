import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { describeChanges } from "#src/analysis/comparison/compare-designs.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { diffDesigns, invertChange } from "#src/core/design/change.ts";
import { setEntityUse, setHolding, setShardKey } from "#src/core/design/commands/holding-commands.ts";
import { pasteFragment } from "#src/core/design/commands/insert-copies.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { copyFragment, withDependents } from "#src/core/design/fragment.ts";
import { nextId } from "#src/core/design/ids.ts";
import { replaceIds } from "#src/core/design/removed/replace-ids.ts";
import { mergeChange } from "#src/features/collaboration/state/merge-change.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const shop = sketchFrom(`app -> api -> orders db, redis, elasticsearch
  orders db holds Order by user_id, Product
  journey Buy: writes Order 100/s`);
const entity = { id: "order" };

function paste(into: Design, ids: readonly string[]): Design {
  const fragment = withDependents(shop, copyFragment(shop, ids));
  const newId = (prefix: string, reserved: ReadonlySet<string>): string => nextId(into, prefix, reserved);
  return applyCommand(into, pasteFragment, { fragment, newId, offset: { x: 0, y: 0 }, kinds });
}

test("cut and paste restores a store's entities and their keys", () => {
  const cut = applyCommand(shop, removeItems, { ids: ["orders-db"] });
  expect(paste(cut, ["orders-db"]).entities).toEqual(shop.entities);
});

test("a pasted journey brings its entities, or uses those with the same name", () => {
  expect([...paste(emptyDesign(), ["app"]).entities.values()]).toEqual([{ id: "order", name: "Order" }]);
  const { entities, journeys } = paste(sketchFrom('mysql holds "Order"@sale'), ["app"]);
  expect([[...entities.keys()], journeys.get("buy")?.uses]).toEqual([["sale"], [{ entity: "sale" }]]);
});

test("concurrent holders, keys, and uses all stay, and undo removes only its own", () => {
  const edit = (store: string, name: string) => {
    const keyed = applyCommand(shop, setShardKey, { entity, store, key: { field: store } });
    return diffDesigns(
      shop,
      applyCommand(keyed, setEntityUse, { journey: "buy", entity: { name }, operation: "read" }),
    );
  };
  const [first, second] = [edit("redis", "Product"), edit("elasticsearch", "Cart")];
  const { design } = mergeChange(mergeChange(shop, first, false, kinds).design, second, false, kinds);
  expect(design.entities.get("order")?.otherStores).toEqual(["redis", "elasticsearch"]);
  expect(Object.keys(design.entities.get("order")?.shardKeys ?? {})).toHaveLength(3);
  expect(design.journeys.get("buy")?.uses?.map((use) => use.entity)).toEqual(["order", "product", "cart"]);
  const undone = mergeChange(design, invertChange(first), true, kinds).design;
  expect(undone.entities.get("order")?.otherStores).toEqual(["elasticsearch"]);
  expect(undone.journeys.get("buy")?.uses?.map((use) => use.entity)).toEqual(["order", "cart"]);
});

test("a holder's new ID also applies to its shard key", () => {
  const held = applyCommand(shop, setShardKey, { entity, store: "redis", key: { field: "id" } });
  const order = replaceIds(held, ["nodes"], new Map([["redis", "old"]])).entities.get("order");
  expect(order).toMatchObject({ otherStores: ["old"], shardKeys: { old: { field: "id" } } });
});

test("inference keeps a guessed write journey once it writes an entity", () => {
  const guessed = sketchFrom("users 100/s -> api -> orders db");
  const used = applyCommand(guessed, setEntityUse, { journey: "users-writes", entity: { name: "Order" } });
  const edited = finishEdit(used, applyCommand(used, removeItems, { ids: ["orders-db"] }));
  expect(edited.journeys.get("users-writes")?.uses).toEqual([{ entity: "order" }]);
});

test("a comparison names a new holder, key, and use", () => {
  const held = applyCommand(shop, setHolding, { entity, store: "redis" });
  const keyed = applyCommand(held, setShardKey, { entity, store: "orders-db", key: { field: "day", spread: "time" } });
  const after = applyCommand(keyed, setEntityUse, { journey: "buy", entity: { id: "product" }, operation: "read" });
  const versions = { before: { design: shop, report: null }, after: { design: after, report: null }, catalog };
  expect(describeChanges(versions).map(({ text }) => text)).toEqual([
    "Buy: writes Order → writes Order and reads Product",
    "Entity Order: now in Redis, shard key in Orders DB user_id → day (grows with time)",
  ]);
});
