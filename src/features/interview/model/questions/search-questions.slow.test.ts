import { expect, test } from "vitest";
import { questionEntries } from "./question-catalog.ts";
import { questionGroup, repairGroup, searchQuestions } from "./search-questions.ts";

const idsFor = (query: string): readonly string[] => searchQuestions(query).map(({ entry }) => entry.id);

test.each([
  ["ticket", "ticket-booking", null],
  ["airbnb", "hotel-reservation", "Airbnb"],
  ["whatsapp", "chat", null],
  ["twitter", "social-feed", "Twitter"],
  ["instagram", "photo-sharing", null],
  ["youtube", "video-streaming", "YouTube"],
  ["netflix", "video-streaming", null],
  ["uber", "ride-hailing", null],
  ["dropbox", "file-sync", null],
  ["rate limit", "rate-limiter", null],
  ["crawler", "web-crawler", null],
  ["tinyurl", "url-shortener", null],
  ["bitly", "url-shortener", null],
  ["leaderboard", "top-k", null],
  ["autocomplete", "autocomplete", null],
])("a search for %s finds %s first", (query, id, relatedTo) => {
  expect(searchQuestions(query)[0]).toMatchObject({ entry: { id }, relatedTo });
});

test.each([
  ["Design a URL shortener", "url-shortener"],
  ["design-uber", "ride-hailing"],
  ["Design Uber Eats", "food-delivery"],
  ["design an online judge", "online-judge"],
  ["design autocomplete", "autocomplete"],
  ["  TINY-URL ", "url-shortener"],
  ["bit.ly", "url-shortener"],
  ["ratelimiter", "rate-limiter"],
  ["rate limiting", "rate-limiter"],
  ["leaderboards", "top-k"],
  ["Design a chat system like Slack", "chat"],
  ["distributed rate limiter", "rate-limiter"],
])("a search for %s ignores case, punctuation, word endings, and filler words", (query, id) => {
  expect(idsFor(query)[0]).toBe(id);
});

test("every ID, title, and alias finds its own question first", () => {
  for (const { id, title, aliases } of questionEntries) {
    expect(aliases, id).not.toEqual([]);
    for (const name of [id, title, ...aliases]) expect(idsFor(name)[0], name).toBe(id);
  }
});

test("every near match finds its question as related", () => {
  for (const entry of questionEntries)
    for (const name of entry.related) expect(searchQuestions(name)).toContainEqual({ entry, relatedTo: name });
});

test("related questions come after direct matches", () => {
  const isRelated = searchQuestions("web").map(({ relatedTo }) => relatedTo !== null);
  expect([isRelated[0], isRelated.at(-1)]).toEqual([false, true]);
  expect(isRelated).toEqual(isRelated.toSorted());
});

test("a group's heading finds its questions", () => {
  const repairs = questionEntries.filter((entry) => questionGroup(entry) === repairGroup);
  expect(repairs).toHaveLength(8);
  expect(idsFor("fix the flaw")).toEqual(repairs.map(({ id }) => id));
});

test("an empty query lists every question, and an unknown word lists none", () => {
  for (const query of ["", "  ", "Design", "design a "]) expect(idsFor(query)).toHaveLength(questionEntries.length);
  for (const query of ["zebra", "zebra app", "design a zebra"]) expect(idsFor(query)).toEqual([]);
});
