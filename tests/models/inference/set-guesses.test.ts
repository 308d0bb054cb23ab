import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { cardAppearance } from "#src/analysis/appearance/card-appearance.ts";
import { designFactsOf } from "#src/analysis/appearance/card-facts.ts";
import { edgeTextOf } from "#src/analysis/appearance/edge-text.ts";
import { drawnStyleOf } from "#src/analysis/appearance/styled-edges.ts";
import { acceptGuesses, replaceGuess } from "#src/analysis/assumptions/decide-guess.ts";
import { type Guess, guessId } from "#src/analysis/assumptions/guess.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { setChoicesOf } from "#src/analysis/assumptions/set-choices.ts";
import { describeTargetGroups } from "#src/analysis/assumptions/target-guess.ts";
import { formatTrafficWarnings } from "#src/analysis/assumptions/traffic-warnings.ts";
import { prepareAnalysis, reportAt } from "#src/analysis/compile/analyze.ts";
import { findSets } from "#src/analysis/sets/find-sets.ts";
import type { Design, DesignEdge } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import type { AnalysisReport } from "#src/core/results/analysis-report.ts";
import { findById, mapValues } from "#src/core/util/collections.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { present } from "../design-reports.ts";

const sketch = (text: string): Design => sketchFrom(`users 9k/s -> ${text.replaceAll("; ", "\n")}`);
const reportOf = (design: Design): AnalysisReport =>
  reportAt(present(valueOrNull(prepareAnalysis(design, catalog))), 1);
const guessesOf = (design: Design): readonly Guess[] => listGuesses(design, reportOf(design));
const trafficOf = (design: Design): readonly number[] =>
  reportOf(design).edges.map(({ demandPerSecond }) => Math.round(demandPerSecond));

function choose(design: Design, record: string, label: string): Design {
  const { values } = present(setChoicesOf(design, record)?.choices.find((choice) => choice.label === label));
  return present(valueOrNull(replaceGuess(design, { type: "set", record, values })));
}

function labelOf(design: Design, id: string): string {
  const options = { hasMetrics: true, isQuiet: true, hitRatio: null, isCut: false };
  const text = edgeTextOf(design, present(design.edges.get(id)), findById(reportOf(design).edges, id), options);
  return text.label + text.guess;
}

type Stored = Pick<DesignEdge, "settings" | "guessed">;

/** Stores the guesses that release 1.1 made for the connections whose IDs match. */
function withOldGuesses(design: Design, ids: RegExp, stored: Stored): Design {
  const edges = mapValues(design.edges, (edge) => (ids.test(edge.id) ? { ...edge, ...stored } : edge));
  const nodes = mapValues(design.nodes, (node) =>
    node.kind === "shard" ? { ...node, settings: userSettings(node), guessed: { kind: "name" } } : node,
  );
  return { ...design, nodes, edges };
}

const changeStream: Stored = {
  settings: { mode: "asynchronous", condition: "write" },
  guessed: { mode: "change-stream", condition: "change-stream" },
};
const evenSplit: Stored = { settings: { weight: 1 }, guessed: { weight: "split" } };

const shards = sketch("api -> shard 1, shard 2, shard 3");
const balancers = sketch("active lb, passive lb -> api; active lb -> passive lb");
const oldBalancers = withOldGuesses(balancers, /^active-lb-to/, evenSplit);
const backward = sketch("api -> postgres, replica 1, replica 2; replica 1, replica 2 -> postgres");
const oldBackward = withOldGuesses(backward, /^replica-\d-to/, changeStream);
const labeled = sketch("api -> postgres (db.r6g.xlarge) -> shard 1, shard 2, shard 3");
const oldLabeled = withOldGuesses(labeled, /^postgresql-to/, changeStream);
const replicaBalancer = sketch("api -> postgres, lb; lb -> replica 1, replica 2; postgres -> replica 1, replica 2");
const shardReplicas = sketch(
  "api -> shard 1, shard 2, replica 1, replica 2, replica 3; shard 1 -> replica 1, replica 2; shard 2 -> replica 3",
);

describe("a set's guess", () => {
  it.each([
    [
      "api -> shard 1, shard 2, shard 3",
      "Shard 1 to 3: shards",
      /its share of the data is unavailable/,
      "copies,separate",
    ],
    ["api -> cache 1, cache 2", "Cache 1 and Cache 2: shards", /keys move/, "copies,separate"],
    ["api -> search v1, search v2", "Search v1 and Search v2: traffic split", /its share/, "copies,separate"],
    ["lb -> server 1, server 2, server 3", "Server 1 to 3: copies", /others get its traffic/, "separate"],
    ["active lb, passive lb -> api", "Active LB and Passive LB: copies", /Passive LB takes over/, "separate"],
    ["gateway -> api 1, api 2", "Targets of Gateway: copies", /others get its traffic/, "different services"],
    ["gateway -> api active, api standby", "Targets of Gateway: copies", /standby takes over/, "different services"],
    ["api -> replica 1, replica 2; db -> replica 1, replica 2", "Replica 1 and Replica 2: replicas", /reads/, ""],
  ])("is the only one about the routing of %s", (text, title, effect, answers) => {
    const guesses = guessesOf(sketch(text)).filter(({ type }) => ["set", "targets", "connection"].includes(type));
    expect(guesses.map(({ subject, label }) => `${subject}: ${label}`)).toEqual([title]);
    expect(guesses[0]?.effect).toMatch(effect);
    expect(guesses[0]?.alternatives.map(({ label }) => label).join()).toBe(answers);
  });

  it("can become copies, separate components, and shards again", () => {
    const copies = choose(shards, "shard-2", "copies");
    const separate = choose(copies, "shard-2", "separate");
    const restored = choose(separate, "shard-2", "shards");
    const sorts = [copies, separate, restored].map((design) => findSets(design, catalog).get("shard-1")?.sort);
    expect(sorts).toEqual(["copies", undefined, "shards"]);
    expect(trafficOf(separate)).toEqual([9000, 9000, 9000, 9000]);
    expect(trafficOf(restored)).toEqual(trafficOf(shards));
    expect([...guessesOf(copies), ...guessesOf(separate)].map(({ type }) => type)).not.toContain("set");
  });

  it.each([
    ["api -> ant service: target group x, bee service: target group x", "ant-service"],
    ["api -> shard router -> pgbouncer 1, pgbouncer 2; pgbouncer 1 -> shard 1; pgbouncer 2 -> shard 2", "shard-1"],
  ])("still offers a way back after separating %s", (text, id) => {
    const design = sketch(text);
    const restored = choose(choose(design, id, "separate"), id, present(setChoicesOf(design, id)).label);
    expect(findSets(restored, catalog).get(id)).toEqual(findSets(design, catalog).get(id));
  });

  it("doesn't merge two sets of one caller that both become copies", () => {
    const design = sketch("api -> orders db 1, orders db 2, users db 1, users db 2");
    const changed = choose(choose(design, "orders-db-1", "copies"), "users-db-1", "copies");
    expect(findSets(changed, catalog).get("users-db-1")?.members).toEqual(["users-db-1", "users-db-2"]);
  });

  it("applies a router's choice of targets to its copies", () => {
    const design = sketch("lb -> gateway 1, gateway 2 -> service 1, service 2, service 3, service 4");
    const describeAt = (id: string, shown: Design) =>
      present(describeTargetGroups(shown, present(shown.nodes.get(id))));
    let changed = design;
    for (const { label, values } of describeAt("gateway-1", design).choices) {
      changed = present(valueOrNull(replaceGuess(changed, { type: "targets", record: "gateway-1", values })));
      expect(describeAt("gateway-2", changed).label).toBe(label);
    }
  });

  it("is one guess about the targets of a set of routers", () => {
    const design = sketch("lb -> gateway 1, gateway 2 -> api 1, api 2");
    const targetGuessesOf = (shown: Design) => guessesOf(shown).filter(({ type }) => type === "targets");
    const guesses = targetGuessesOf(design);
    expect(guesses.map(({ subject }) => subject)).toEqual(["Targets of Gateway 1 and Gateway 2"]);
    expect(targetGuessesOf(present(valueOrNull(acceptGuesses(design, { guesses }))))).toEqual([]);
  });

  it("keeps a member's share if the user changes its connection's other guess", () => {
    const design = sketch("api -> redis, shard 1, shard 2");
    let changed = design;
    for (const guess of guessesOf(design).filter(({ type }) => type === "connection"))
      changed = present(valueOrNull(replaceGuess(changed, { ...guess, ...guess.alternatives[0] })));
    expect(trafficOf(changed).slice(-2)).toEqual([4500, 4500]);
  });
});

describe.each(
  Object.entries({ shards, balancers, oldBalancers, oldBackward, labeled, oldLabeled, replicaBalancer, shardReplicas }),
)("%s", (_, design) => {
  it("keeps its traffic if any guess is confirmed", () => {
    for (const guess of guessesOf(design)) {
      const confirmed = present(valueOrNull(acceptGuesses(design, { guesses: [guess] })));
      expect(trafficOf(confirmed), guessId(guess)).toEqual(trafficOf(design));
      expect(guessesOf(confirmed).map(guessId)).not.toContain(guessId(guess));
    }
  });

  it("has no traffic warning", () => {
    expect(formatTrafficWarnings(design)).toEqual([]);
  });
});

describe("labels and cards", () => {
  it.each([balancers, oldBalancers])("show a standby and a heartbeat without shares", (design) => {
    const ids = ["users-to-active-lb", "users-to-passive-lb", "active-lb-to-api", "active-lb-to-passive-lb"];
    expect(ids.map((id) => labelOf(design, id))).toEqual(["", "standby", "", "no traffic"]);
    expect(drawnStyleOf(design, catalog, "active-lb-to-passive-lb")).toBe("dotted");
  });

  it("show a heartbeat as a call if the user says so", () => {
    const guess = present(guessesOf(balancers).find(({ record }) => record === "active-lb-to-passive-lb"));
    const changed = present(valueOrNull(replaceGuess(balancers, { ...guess, ...guess.alternatives[0] })));
    expect(drawnStyleOf(changed, catalog, guess.record)).toBe("solid");
  });

  it.each([
    ["replica-1-to-postgresql", "double", backward],
    ["replica-1-to-postgresql", "double", oldBackward],
    ["postgresql-to-shard-1", "solid", labeled],
    ["postgresql-to-shard-1", "solid", oldLabeled],
  ])("show %s as %s, and not as a change stream", (id, style, design) => {
    expect(drawnStyleOf(design, catalog, id)).toBe(style);
    expect(labelOf(design, id)).toBe("");
    expect(guessesOf(design).map(({ record }) => record)).not.toContain(id);
  });

  it("show the calls that reach replicas and their primary", () => {
    expect(labelOf(shardReplicas, "api-to-replica-1")).toBe("25% of requests");
    expect(labelOf(shardReplicas, "api-to-replica-3")).toBe("50% of requests");
    expect(labelOf(replicaBalancer, "api-to-postgresql")).toBe("writes only");
  });

  it.each(["shard x3", "postgres (3 shards)"])("count a replica of %s without the full report", (primary) => {
    const design = sketch(`api -> ${primary} -> replica 1`);
    const node = present(design.nodes.get("replica-1"));
    const facts = designFactsOf(design, catalog, node.id);
    const card = cardAppearance(node, present(catalog.get(node.kind)), { facts });
    expect(card).toMatchObject({ subtitle: "1 replica per shard", machineCount: 3 });
  });

  it.each([labeled, oldLabeled])("show only a label's traffic, and its machine on the shards", (design) => {
    const [label, shard] = ["postgresql", "shard-1"].map((id) => {
      const node = present(design.nodes.get(id));
      const inputs = { facts: designFactsOf(design, catalog, id), metrics: findById(reportOf(design).nodes, id) };
      return cardAppearance(node, present(catalog.get(node.kind)), inputs);
    });
    expect(label).toMatchObject({ caption: "3 shards", status: null, bar: null, throughput: { value: "9,000" } });
    expect(shard?.caption).toContain("db.r6g.xlarge");
    const inherited = guessesOf(design).find(({ type, record }) => type === "product" && record === "shard-1");
    expect(inherited?.reason).toBe("Guessed because Shard 1 is a shard of PostgreSQL.");
  });
});
