import { expect, test } from "vitest";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { specOf } from "../recording/recording.ts";
import { analyzeRequest } from "./analyze-request.ts";
import { evaluateConditions } from "./conditions.ts";

const started = await startCurrentRecording("payment-on-ramp");

test.each([
  ["postgres", false, /PostgreSQL fails, .* is unavailable$/],
  ["postgres with a standby", true, /a replica$/],
  ["cassandra", true, /a replica$/],
])("a replicated store elsewhere gives a database no standby: %s", (database, holds, expected) => {
  const spec = specOf(started);
  const client = [...spec.nodes.values()][0]?.name;
  const design = drawSketch(`"${client}" -> api gateway -> payment service -> ${database}, dynamodb`, spec);
  const { question } = started;
  const conditions = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec, "senior");
  expect(conditions.find(({ id }) => id === "any-one-pay")?.result).toMatchObject({
    holds,
    found: expect.stringMatching(expected),
  });
});
