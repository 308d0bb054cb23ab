import { expect, test } from "vitest";
import { questionOf } from "#tests/support/interview/questions.ts";
import { drawSketch, scoreDesign } from "#tests/support/interview/sketches.ts";
import { loadSpec } from "../../questions/question-designs.ts";

test("names the stage that doesn't write to the store, and not the unrelated stores that it uses", async () => {
  const question = await questionOf("notifications");
  const spec = await loadSpec(question);
  const text = `"Other teams", "Support" -> lb -> API -> delivery log cassandra
API -> queue -> Sender worker -> Prefs cache, twilio`;
  expect(scoreDesign(drawSketch(text, spec), question, spec).details).toContain(
    "and nothing sends it the delivery statuses from Sender worker",
  );
});
