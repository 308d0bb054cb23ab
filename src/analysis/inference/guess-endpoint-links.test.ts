import { expect, test } from "vitest";
import type { Design, Journey } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { guessEndpointLinks } from "./guess-endpoint-links.ts";

const journeys: readonly Journey[] = [
  { id: "feed", name: "Open the feed", source: "users" },
  { id: "publish", name: "Write a post", source: "users", operation: "write" },
  { id: "like", name: "Like a post", source: "users", operation: "write" },
  { id: "pay", name: "Pay for a subscription", source: "users", operation: "write" },
];
const design: Design = {
  ...emptyDesign(),
  journeys: new Map(journeys.map((journey) => [journey.id, journey])),
  entities: new Map(["Post", "PostDraft", "Like", "User"].map((id) => [id, { id }])),
};

test.each([
  ["GET", "/timeline?user={userId}", { journey: "feed" }],
  ["PUT", "/posts/{id}/likes/:user", { journey: "like", entity: "Like" }],
  ["POST", "/posts", { entity: "Post" }],
  ["RPC", "CreateLike(user)", { journey: "like", entity: "Like" }],
  ["EVENT", "heartbeat", {}],
  ["POST", "/payments", { journey: "pay" }],
] as const)("%s %s is linked only where one candidate fits best", (method, path, links) => {
  expect(guessEndpointLinks(design, { method, path })).toEqual(links);
});

test("a second endpoint isn't linked to the only read journey unless the names match", () => {
  const endpoints = new Map([["feed", { id: "feed", method: "GET", path: "/feed", journey: "feed" } as const]]);
  expect(guessEndpointLinks({ ...design, endpoints }, { method: "GET", path: "/settings" })).toEqual({});
});
