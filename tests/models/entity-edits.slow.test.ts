import { describe, expect, it } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { offeredFixes } from "#src/analysis/advice/offered-fixes.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { rowToJourney } from "#src/analysis/editing/rates/row-to-journey.ts";
import { splitByService } from "#src/analysis/paths/split-by-service.ts";
import { withCheckedRisks } from "#src/analysis/report/full-report.ts";
import { applyFix } from "#src/analysis/risks/apply-fix.ts";
import { setEntityUse, setHolding, setShardKey } from "#src/core/design/commands/holding-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Command, Design } from "#src/core/design/document.ts";
import { journeyName } from "#src/core/design/names.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { applyAnswer } from "#src/io/plan-edit.ts";
import { placementTable } from "#src/io/report/tables/placement-table.ts";
import { shardTable } from "#src/io/report/tables/shard-table.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { markdownOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { solve } from "#tests/support/solved-state.ts";

const social = sketchFrom(`hikers 2000/s -> lb -> api gateway
api gateway -> post service -> posts db (8 shards)
post service -> post cache
api gateway -> feed service -> feed cache
feed service -> posts db
api gateway -> search service -> search index
posts db -> change stream -> indexer -> search index
api gateway -> profile service -> users db (2 replicas)
api gateway -> auth service -> session cache
auth service -> users db
api gateway -> comment service -> comments db (4 shards)
comment service -> notification queue -> notification worker -> email provider
api gateway -> photo service -> photo bucket
hikers -> cdn -> photo bucket
moderators 50/s -> admin api -> posts db`);

function edit<Args>(design: Design, command: Command<Args>, args: Args): Design {
  return finishEdit(design, required(valueOrNull(command(design, args)), "edited design"));
}

function journeyNamed(design: Design, name: string): string {
  const ids = [...splitByService(design).journeys.keys(), ...design.journeys.keys()];
  return required(
    ids.find((id) => journeyName(design, id) === name),
    name,
  );
}

const hold = (design: Design, store: string, name: string) => edit(design, setHolding, { store, entity: { name } });

const usePost = (design: Design, journey: string, by = "") =>
  edit(design, setEntityUse, { journey: journeyNamed(design, journey), entity: { name: "Post" }, by });

const withPosts = hold(social, "posts-db", "Post");
const withReads = usePost(withPosts, "Hikers: reads");
const withIndex = hold(withReads, "search-index", "Post");
const withWrites = usePost(withIndex, "Hikers: writes");

describe("an entity in a client's reads or writes", () => {
  const rates = callRates(social);

  it.each([
    ["it's read", withReads],
    ["an index holds it too", withIndex],
    ["it's written", withWrites],
    ["another service's store holds other data", hold(withWrites, "comments-db", "Comment")],
  ])("changes no rate if %s", (_, design) => {
    expect(callRates(design)).toEqual(rates);
  });

  it("leaves every row its traffic", () => {
    expect(callRates(splitByService(withWrites))).toEqual(callRates(splitByService(social)));
  });

  it.each([
    ["Feed service", [{ entity: "post" }]],
    ["Profile service", undefined],
  ])("stays with the row of %s only if that service can reach it", (service, uses) => {
    const design = edit(withWrites, rowToJourney, { id: journeyNamed(withWrites, `${service} from Hikers: reads`) });
    const added = [...design.journeys.values()].filter(({ id }) => !withWrites.journeys.has(id));
    expect(added.map((journey) => journey.uses)).toEqual([uses]);
    expect(callRates(design)).toEqual(rates);
  });
});

const typed = (design: Design, text: string): Design => required(valueOrNull(applyAnswer(design, text)), text);

function risksOf(design: Design, rule: string) {
  const state = solve(design);
  const report = withCheckedRisks(state.analysis, catalog, state.report);
  const risks = report.risks.filter((risk) => risk.rule === rule);
  return { ...state, report: { ...report, risks } };
}

const postHolders = (design: Design, load = 1) => solve(design, load).report.data.entities?.[0]?.holders ?? [];

it("offers a fix for each cause of a journey's unbounded staleness", () => {
  const state = risksOf(typed(withWrites, "Indexer x1 2s"), "structure.stale-read");
  expect(state.report.risks.map(({ title }) => title).sort()).toEqual([
    "Reads from Hikers can get Post data of any age from Feed cache",
    "Reads from Hikers can get Post data of any age from Search index",
  ]);
  expect(
    Object.values(offeredFixes(state))
      .map((fix) => fix?.title)
      .sort(),
  ).toEqual([
    expect.stringMatching(/^Expire entries of Feed cache/),
    expect.stringMatching(/^Run \d+ instances of Indexer/),
  ]);
});

it("lists the caches that an entity is read from as assumed copies", () => {
  const { data } = solve(withWrites).report;
  const assumed = data.entities?.[0]?.holders.filter(({ isAssumed }) => isAssumed);
  expect(assumed?.map(({ node }) => node).sort()).toEqual(["feed-cache", "post-cache"]);
  expect(markdownOf(placementTable(withWrites, data))).toContain(
    "| Feed cache. Serves reads from Hikers | Post (Assumed) | Cache misses | Until evicted",
  );
});

it("doesn't make an index the source of truth if its database is deleted", () => {
  const design = edit(withWrites, removeItems, { ids: ["posts-db"] });
  expect(postHolders(design)).toMatchObject([
    { node: "search-index", role: "copy", staleness: { cause: "never-filled" } },
  ]);
});

it("gives an overloaded index unbounded staleness, also if it's written directly", () => {
  const design = sketchFrom(`logs (elasticsearch, x1) holds Log
    journey Save: writes Log 100/s { app -> api -> logs }`);
  expect(postHolders(design)).toMatchObject([{ staleness: { type: "about" } }]);
  expect(postHolders(design, 1000)).toMatchObject([{ staleness: { type: "unbounded", cause: "backlog" } }]);
});

it.each([
  ["x4", false],
  ["x4, shardsAsked: 2", true],
])("shows the shards of an index with %s only if it divides its keys", (settings, hasShards) => {
  const { design, report } = solve(sketchFrom(`users 100/s -> api -> logs (elasticsearch, ${settings})`));
  expect(report.data.sharding.map((sharding) => shardTable(design, sharding).length > 0)).toEqual([hasShards]);
});

it("moves a scatter-gather read to the index that already gets the database's changes", () => {
  const keyed = edit(withPosts, setShardKey, { store: "posts-db", entity: { name: "Post" }, key: { field: "id" } });
  const design = usePost(usePost(keyed, "Moderators: reads", "status"), "Hikers: reads");
  const fix = required(risksOf(design, "structure.scatter-gather").report.risks[0]?.fix, "fix");
  expect(fix.title).toMatch(/^Read Post from Search index/);
  const fixed = edit(design, applyFix, { fix, kinds: kindDirectory });
  expect(fixed.nodes.size).toBe(design.nodes.size);
  expect(risksOf(fixed, "structure.scatter-gather").report.risks).toEqual([]);
});
