import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { callRates } from "#tests/support/call-rates.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { present } from "../design-reports.ts";

const app = "users reads 900/s writes 100/s -> api";

function setsIn(text: string): string[] {
  const sets = new Set(findSets(sketchFrom(text), catalog).values());
  return [...sets].map(({ sort, members, standbys }) => {
    const names = members.map((id) => (standbys.includes(id) ? `(${id})` : id));
    return `${sort}: ${names.join(" ")}`;
  });
}

describe("findSets", () => {
  it.each([
    ["two databases", `${app} -> orders db, users db`],
    ["two databases' replicas", `${app} -> orders db, users db; orders db -> replica 1; users db -> replica 2`],
    ["services behind a gateway", "users 900/s -> gateway -> orders, billing, catalog"],
    ["services behind a balancer", "users 900/s -> lb -> orders service, billing service, catalog service"],
    ["a reader and a writer", "users reads 900/s writes 100/s -> lb -> read service, write service"],
    ["a numbered reader and writer", "users reads 500/s writes 500/s -> lb; lb -> api 1: reads; lb -> api 2: writes"],
    ["placeholders", `${app} -> service a, service b`],
    ["two named caches", `${app} -> session cache, product cache, postgres`],
    ["cache tiers", `${app} -> l1 cache, l2 cache, postgres`],
    ["a topic's subscribers", "users writes 100/s -> api -> topic -> worker 1, worker 2"],
    ["scatter calls", `${app}; api -> shard 1: scatter; api -> shard 2: scatter`],
    ["different target groups", `${app}; api -> db 1: target group: a; api -> db 2: target group: b`],
    ["regions", "users 1000/s -> eu lb, us lb; eu lb -> eu api; us lb -> us api"],
    ["a replica and its warehouse", `${app} -> postgres -> replica 1 -> warehouse`],
    ["a replica and another database", `${app} -> postgres -> replica 1 -> reports db`],
    ["cells behind a gateway", "users 1000/s -> gateway -> app 1, app 2; app 1 -> db 1; app 2 -> db 2"],
    ["two tiers of balancers", "users 1000/s -> lb 1 -> lb 2 -> api"],
  ])("keeps %s separate", (_, text) => {
    expect(setsIn(text)).toEqual([]);
  });

  it.each([
    [`${app} -> shard 1, shard 2`, "shards: shard-1 shard-2"],
    [`${app} -> db 1, db 2`, "shards: db-1 db-2"],
    [`${app} -> search v1, search v2`, "shards: search-v1 search-v2"],
    [`${app} -> app 1, app 2; app 1 -> db 1; app 2 -> db 2`, "shards: app-1 app-2"],
    [`${app}; api -> shard 1: 70%; api -> shard 2: 30%`, "shards: shard-1 shard-2"],
    [`${app} -> postgres -> shard 1, shard 2`, "shards: shard-1 shard-2"],
    [`${app} -> shard router -> europe db, asia db`, "shards: europe-db asia-db"],
    [`${app} -> shard 1, shard 2; api -> queue -> worker -> shard 2, shard 3`, "shards: shard-1 shard-2 shard-3"],
    [`${app} -> cache 1, cache 2, postgres`, "caches: cache-1 cache-2"],
    [`${app} -> postgres -> replica 1, replica 2`, "replicas: replica-1 replica-2"],
    [`${app} -> postgres; replica 1 -> postgres; replica 2 -> postgres`, "replicas: replica-1 replica-2"],
    [`${app} -> postgres, replica 1, replica 2`, "replicas: replica-1 replica-2"],
    ["users 900/s -> lb -> server 1, server 2", "copies: server-1 server-2"],
    [`${app} -> lb -> db 1, db 2`, "copies: db-1 db-2"],
    [`${app} -> db 1, db 2; db 1 -> db 2`, "copies: db-1 db-2"],
    [`${app}; api -> db 1: target group: a; api -> db 2: target group: a`, "copies: db-1 db-2"],
    ["users 900/s -> active lb, passive lb; active lb -> api; passive lb -> api", "copies: active-lb (passive-lb)"],
    ["users 900/s -> lb -> server 1; lb -> server 2: weight 0", "copies: server-1 (server-2)"],
    ["users 900/s -> lb; lb -> active api: 80%; lb -> standby api: 20%", "copies: active-api standby-api"],
  ])("reads %s as %s", (text, set) => {
    expect(setsIn(text)).toEqual([set]);
  });

  it("finds each of a caller's sets", () => {
    expect(setsIn(`${app} -> orders shard 1, orders shard 2, users shard 1, users shard 2`)).toEqual([
      "shards: orders-shard-1 orders-shard-2",
      "shards: users-shard-1 users-shard-2",
    ]);
  });
});

it.each(["", "; api -> postgres: writes only"])("a balancer before replicas takes only the reads%s", (setting) => {
  const text = `${app} -> postgres, lb; lb -> replica 1, replica 2; postgres -> replica 1, replica 2${setting}`;
  expect(callRates(sketchFrom(text))).toMatchObject({ "api-to-postgresql": 100, "api-to-load-balancer": 900 });
});

describe("a database above its shards", () => {
  const ratesTo = (text: string): number[] => Object.values(callRates(sketchFrom(`${app} -> ${text}`))).slice(2);

  it("sends each shard the percentage that the user set, and the others the rest", () => {
    expect(ratesTo("postgres; postgres -> shard 1: 60%; postgres -> shard 2, shard 3")).toEqual([600, 200, 200]);
  });

  it("spreads a larger shard count over the boxes", () => {
    expect(ratesTo("postgres (8 shards) -> shard 1, shard 2, shard 3")).toEqual([375, 375, 250]);
  });

  it("still sends its writes to a change stream", () => {
    expect(ratesTo("postgres -> shard 1, shard 2, kafka")).toEqual([500, 500, 100]);
  });

  it("follows a connection whose mode the user set", () => {
    expect(ratesTo("postgres; postgres -> shard 1: async; postgres -> shard 2: async")).toEqual([100, 100]);
  });
});

it.each([
  ["with 2 replicas", { standbys: 2 }],
  ["with 2 read replicas", { replicasPerShard: 2, readFrom: "replicas" }],
])("a shard %s has the settings %j", (phrase, settings) => {
  expect(userSettings(present(sketchFrom(`api -> shard ${phrase}`).nodes.get("shard")))).toEqual(settings);
});
