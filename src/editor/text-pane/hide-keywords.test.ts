import { expect, test } from "vitest";
import type { Design } from "#src/core/design/document.ts";
import { editText, showText } from "#src/io/live-text/live-text.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { hideKeywords } from "./hide-keywords.ts";

const engine = hideKeywords({
  showText: async (design) => showText(design),
  editText: async (base, typed, options) => editText(base, typed, options),
});

const start = editText(
  sketchFrom("users (client)"),
  `users (client)
journey Browse: from users, reads, 100/s, keywords: ["geohash"]
journey Check: from users, reads, 50/s, keywords: ["wallet"]`,
).design;
const keywordsOf = ({ journeys }: Design) => [...journeys.values()].map(({ keywords }) => keywords);
const callsOf = ({ edges }: Design) => [...edges.values()].map(({ settings }) => settings?.["calls"]);

test("hides keywords, and still routes by them after an edit", async () => {
  const { text } = await engine.showText(start);
  expect(text).toContain("100/s");
  expect(text).not.toMatch(/keywords|geohash|wallet/);

  const added = "\nusers -> api gateway -> wallet service, geohash service";
  const { design } = await engine.editText(start, text.replace("Browse", "Explore") + added);
  expect(keywordsOf(design)).toEqual([["geohash"], ["wallet"]]);
  expect(callsOf(design)).toEqual(callsOf(editText(start, showText(start).text + added).design));
  expect(callsOf(design).at(-1)).toBeDefined();
  expect((await engine.showText(design)).text).not.toContain("keywords");
});
