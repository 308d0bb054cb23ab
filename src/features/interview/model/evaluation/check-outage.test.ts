import { expect, test } from "vitest";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { drawSketch } from "#tests/support/interview/sketches.ts";
import { specOf } from "../recording/recording.ts";
import { analyzeRequest } from "./analyze-request.ts";
import { evaluateConditions } from "./conditions.ts";

const started = await startCurrentRecording("payment-on-ramp");

test.each([
  ["postgres", /a replica\. The diagram shows no replica for PostgreSQL$/],
  ["postgres with a standby", /a replica$/],
])("names a database whose standby is only assumed: %s", (database, expected) => {
  const spec = specOf(started);
  const client = [...spec.nodes.values()][0]?.name;
  const design = drawSketch(`"${client}" -> api gateway -> payment service -> ${database}, dynamodb`, spec);
  const { question } = started;
  const conditions = evaluateConditions(analyzeRequest({ design, question, spec }), question, spec, "senior");
  expect(conditions.find(({ id }) => id === "any-one-pay")?.result).toMatchObject({
    holds: true,
    found: expect.stringMatching(expected),
  });
});
