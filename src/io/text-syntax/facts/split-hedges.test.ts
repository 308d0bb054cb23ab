import { expect, test } from "vitest";
import { applyTextSyntax } from "#tests/support/io/text-syntax.ts";

test.each([
  "api -> db: on write, <roughly> x3",
  "api -> db: save, <up to> x3, async",
  "api -> db: x2, async <mostly>",
  "api -> db: x2, timeout <around> 2s",
  "api -> db: x2, <usually> on write, worker x3",
  "api 20ms, <roughly> x3 -> db",
  "api x3, 20ms <or so> -> db",
  "api -> redis x2, 95% hit rate <roughly>",
  "api -> redis x2, 95% hit rate <measured>",
  "api -> redis: x2, <maybe> 95% hit rate",
  "users 5k/s, <roughly> 90% reads -> api",
  "postgres with 8 shards, <probably> 2 replicas",
  "journey Buy: <about> 100/s, reads { app -> api }",
  "journey Buy: <at least> 100/s, writes { app -> api }",
  "journey Buy: <up to> 100/s, writes { app -> api }",
  "journey Buy: <mostly> writes 100/s { app -> api }",
])("only warns about the marked words in %j", (text) => {
  const { design, warnings } = applyTextSyntax(text.replace(/<(.*?)>/, "$1"));
  expect(design).toEqual(applyTextSyntax(text.replace(/ <.*?>/, "")).design);
  expect(warnings).toEqual([expect.stringContaining(`“${/<(.*?)>/.exec(text)?.[1]}”`)]);
});

test.each(["worker x3", "assembly x3", "fastly x3", "about 10%", '"roughly" x3', "maybe", "95% hit rate cache"])(
  "reads %j after a comma as a component",
  (text) => {
    for (const start of ["a -> b: x2", "a -> b: on write", "a -> b x2"])
      expect(applyTextSyntax(`${start}, ${text}`).design.nodes.size).toBe(3);
  },
);

test.each(["Page: about us", "Page: About", "Buy: mobile"])("keeps %j as a journey's name", (name) => {
  const { journeys } = applyTextSyntax(`journey ${name} 5/s { app -> api }`).design;
  expect([...journeys.values()]).toMatchObject([{ name }]);
});
