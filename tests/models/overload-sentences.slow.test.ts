import { expect, test } from "vitest";
import { formatLeadWithCaveats } from "#src/analysis/metrics/text/answer-caveats.ts";
import { readDesign, whatIf } from "#src/api/api.ts";
import { solveWithoutRisks } from "#src/api/solved-state.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const text = `design (3 zones)
trackers writes 3000/s -> ingest service -> kafka
kafka -> position worker -> cassandra, redis
kafka -> geofence worker
geofence worker -> alert queue (sqs): 2%
alert queue -> sms worker -> twilio
dispatchers reads 400/s -> map service -> redis, cassandra
drivers 400/s -> driver service -> postgres`;

function outcomeAt(load: number, scale: boolean): string {
  const { design, report } = solveWithoutRisks(sketchFrom(text), { load, scale }, { pathsOf: [], isBrief: true });
  return formatLeadWithCaveats(design, report);
}

test("a backlog names the dependency that causes it", () => {
  expect(outcomeAt(10, true)).toMatch(/backlog for Position worker .*, because Cassandra can't keep up/);
});

test("the verdict names an overload that fails requests before one that delays messages", () => {
  expect(outcomeAt(2.5, false)).toMatch(/^16% of requests fail\. Overloaded: Ingest service, /);
});

test("a zone outage doesn't blame a cache that requests survive", () => {
  const { answer } = whatIf(readDesign(text), { down: "Zone 1", first: 1 });
  expect(answer?.reason).toMatch(/because PostgreSQL is down/);
});

test("a spike blames the quota that holds up a consumer, and not a shorter delay", () => {
  const design = readDesign(text.replace("ingest service", "ingest service x12"));
  expect(whatIf(design, { spike: 3, first: 1 }).answer?.reason).toMatch(/because Twilio is overloaded/);
});
