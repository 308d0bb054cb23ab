import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { read } from "./read-sketch.ts";

// Each sketch has model-labelled ranges of calls per second: 2% if the rate follows from explicit values, and otherwise 2×.
const folder = "tests/models/reading/sketches";

const knownMisses: Readonly<Record<string, readonly string[]>> = {
  // The author's mix has 2% writes. It's one of the sketch's questions.
  "hotel-booking": ["hotel details service -> mongodb"],
  // The author means that the requests that skip Redis skip MySQL too.
  "job-search": ["jobs api -> mysql"],
  // The cache holds prices, and not positions. It's one of the sketch's questions.
  "stock-brokerage": ["portfolio service -> positions db"],
  // The author's catalog gets only reads, and the guessed writes bypass its cache.
  "video-on-demand": ["catalog api -> catalog db"],
};

const names = readdirSync(folder).flatMap((file) => /^(.*)\.line\.txt$/.exec(file)?.[1] ?? []);

test.each(names)("reads the rates of %s as its author meant them", (name) => {
  const { rate } = read([readFileSync(`${folder}/${name}.line.txt`, "utf8")]);
  const ranges: Record<string, [number, number]> = JSON.parse(readFileSync(`${folder}/${name}.rates.json`, "utf8"));
  const misses = Object.entries(ranges).flatMap(([connection, [low, high]]) => {
    const [source = "", target = ""] = connection.split(" -> ");
    const actual = rate(source, target);
    return actual >= low && actual <= high ? [] : connection;
  });
  expect(misses).toEqual(knownMisses[name] ?? []);
});
