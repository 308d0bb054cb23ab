import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { listGuesses } from "#src/analysis/assumptions/list-guesses.ts";
import { mergeMemberGuesses } from "#src/analysis/assumptions/questions/member-guesses.ts";
import { equalMembers } from "#src/analysis/sets/equal-members.ts";
import { analyze, readDesign } from "#src/api/api.ts";
import { withAnswer } from "#src/io/plan-edit.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { present } from "../design-reports.ts";
import { app, shards } from "./set-diagrams.ts";

const labeledShards = `${app} -> postgres -> ${shards}`;
const shardIds = ["shard-1", "shard-2", "shard-3"];

const questionsOf = (text: string) => present(analyze(readDesign(text)).questions);
const questionOf = (text: string, id: string) => present(questionsOf(text).find((each) => each.id === id));
const limitsOf = (text: string, id: string): number[] =>
  questionOf(text, id).answers.map(({ result }) => Math.round(Number(result.maxThroughputPerSecond)));

describe("a question about equal members", () => {
  it("names the set, and keeps its members equal after an answer", () => {
    const { question, answers } = questionOf(labeledShards, "capacity:shard-1");
    expect(question).toBe("How many requests can one instance of the three shards handle?");
    const answered = present(withAnswer(sketchFrom(labeledShards), present(answers[1]).text));
    expect(answered.nodes.get("shard-3")?.settings).toHaveProperty("capacityPerSecond");
    expect(equalMembers(answered, catalog, "shard-1")).toEqual(shardIds);
  });

  it("has the counted form's results for a hit ratio", () => {
    const drawn = limitsOf(`${app} -> cache 1, cache 2, cache 3, postgres`, "hit-ratio:cache-1");
    expect(drawn).toEqual(limitsOf(`${app} -> cache x3, postgres`, "hit-ratio:cache"));
  });

  it("leaves out a member that has its own value", () => {
    const text = `${app} -> cache 1 (90% hit rate), cache 2, cache 3, cache 4, cache 5, postgres`;
    expect(questionOf(text, "hit-ratio:cache-2").nodes).toEqual(["cache-2", "cache-3", "cache-4", "cache-5"]);
  });

  it("covers the same call from each member", () => {
    const questions = questionsOf("users 1k/s -> lb -> server 1, server 2, server 3 -> postgres, stripe");
    const aboutStripe = questions.filter(({ nodes }) => nodes.includes("stripe"));
    expect(aboutStripe).toMatchObject([{ id: "call:server-1-to-stripe", edges: { length: 3 } }]);
  });

  it("covers the same guess about each member", () => {
    const design = sketchFrom("users 100/s -> lb -> zork 1, zork 2 -> postgres");
    const guesses = listGuesses(design, null).filter(({ type, record }) => type === "type" && record.includes("zork"));
    expect(mergeMemberGuesses(design, guesses)).toMatchObject([
      { question: "What type of component is each of Zork 1 and Zork 2?", members: ["zork-1", "zork-2"] },
    ]);
  });

  it("isn't about the split of a set whose guess is listed", () => {
    expect(questionsOf(`${app} -> ${shards}`).map(({ type }) => type)).not.toContain("split");
  });
});

it("names equal members as one input to measure next", () => {
  const { likely } = analyze(readDesign(labeledShards));
  expect(likely?.inputs[0]).toMatchObject({ title: "Capacity per instance of the three shards", members: shardIds });
});
