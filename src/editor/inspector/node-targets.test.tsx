// @vitest-environment dom
import { act, screen, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { click, expectText, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

test("changes a set from a member's inspector, in one undo step each", async () => {
  const { select, session } = await renderEditor(sketchFrom("users 900/s -> api -> shard 1, shard 2, shard 3"));
  select("Shard 2");
  const inspector = await find("complementary", "Inspector");
  await expectText(inspector, "Shard 1 to 3 are shards. If one is down, its share of the data is unavailable.");
  const group = await find("group", "Shard 1 to 3");
  await click("radio", "Copies", group);
  await expectText(inspector, "Shard 1 to 3 are copies.");
  await userEvent.keyboard("{ArrowRight}");
  await expectText(inspector, "Shard 1 to 3 are separate components.");
  expect(within(group).getByRole("radio", { name: "Separate" })).toHaveFocus();
  await click("radio", "Shards", group);
  await expectText(inspector, "Similar components (guessed)");
  act(() => void session.undo());
  await expectText(inspector, "Shard 1 to 3 are separate components.");
});

test("offers no choice for a primary's replicas", async () => {
  const { select } = await renderEditor(sketchFrom("users 900/s -> api -> postgres -> replica 1, replica 2"));
  select("Replica 1");
  await expectText(await find("complementary", "Inspector"), "Replica 1 and Replica 2 are replicas of PostgreSQL.");
  expect(screen.queryByRole("radio", { name: "Separate" })).toBeNull();
});

test("doesn't offer to confirm a standby's share, and can make a heartbeat a call", async () => {
  const design = sketchFrom("users 900/s -> active lb, passive lb -> api\nactive lb -> passive lb");
  const { selectEdge } = await renderEditor(design);
  selectEdge("Users", "Passive LB");
  await find("group", "Mode");
  expect(screen.queryByRole("button", { name: /^Confirm/ })).toBeNull();
  selectEdge("Active LB", "Passive LB");
  await expectText(await find("complementary", "Inspector"), "Guessed to be a heartbeat");
  await click("switch", "Display only");
  await find("group", "Mode");
});

test("names the database that a shard's setting comes from", async () => {
  const { select } = await renderEditor(sketchFrom("users 900/s -> api -> postgres (600 GB) -> shard 1, shard 2"));
  select("Shard 1");
  await expectText(await find("complementary", "Inspector"), "from PostgreSQL");
});
