import { expect, test } from "vitest";
import { startCurrentRecording } from "#tests/support/interview/confirm.ts";
import { promptQuestion } from "../questions/prompt-question.ts";
import { type Topic, topics } from "../questions/question.ts";
import { topicQuestions } from "../round/topics.ts";
import { matchTopics, repliesTo, replyTo } from "./match-topics.ts";

const tickets = await startCurrentRecording("ticket-booking");

test.each<[string, Topic]>([
  ["How long can a user hold a seat?", "consistency"],
  ["Do we need to worry about bots and scalpers?", "security"],
  ["How many tickets can one person buy?", "security"],
  ["How many daily active users do we have?", "users"],
  ["What about refunds?", "scope"],
  ["How much traffic is there at peak?", "load"],
  ["Can I just use Stripe for payments?", "limits"],
  ["does the seat map have to be live", "consistency"],
])("“%s” is answered with the %s fact", (text, topic) => {
  expect(replyTo(text, tickets)).toEqual({ type: "topic", topic, text });
});

test.each(["Is there a budget to stay within?", "Which font do you like?", "???"])(
  "“%s” asks for an assumption",
  (text) => {
    expect(replyTo(text, tickets)).toEqual({ type: "assumption", text });
  },
);

test.each<[string, readonly Topic[]]>([
  ["What latency and availability do we need?", ["availability", "latency"]],
  ["How many customers and couriers are there?", ["users"]],
  ["Can a restaurant reject an order?", ["scope"]],
])("“%s” gets each fact that it asks for", async (text, expected) => {
  const replies = repliesTo(text, await startCurrentRecording("food-delivery"));
  expect(replies.map((reply) => reply.type === "topic" && reply.topic).toSorted()).toEqual(expected);
});

test("a fact's keywords match wording that its text lacks", () => {
  const match = (keywords: string) =>
    matchTopics("Vanity slugs?", { ...tickets.question, facts: { scope: { says: "No aliases.", keywords } } });
  expect(["custom, Slug*", "slug", ""].map(match)).toEqual([["scope"], [], []]);
});

const byVocabulary = (text: string) => matchTopics(text, { ...tickets.question, facts: {} });

test.each(topics)("the typical question about %s matches its topic first", (topic) => {
  expect(byVocabulary(topicQuestions[topic])[0]).toBe(topic);
});

test.each<[string, Topic]>([
  ["What's the DAU?", "users"],
  ["how many people are online at once", "users"],
  ["Expected QPS?", "load"],
  ["What is the read/write ratio?", "load"],
  ["How many messages does each person send per day?", "load"],
  ["Is there a p99 target?", "latency"],
  ["Does it have to be real-time?", "latency"],
  ["How many nines do we need?", "availability"],
  ["Is eventual consistency OK?", "consistency"],
  ["Can we ever charge someone twice?", "consistency"],
  ["Do links expire?", "keeping"],
  ["How long do we keep messages?", "keeping"],
  ["Single region or global?", "places"],
  ["Do users have to log in?", "security"],
  ["Are we worried about cost?", "money"],
  ["Do we rely on a third-party provider?", "limits"],
  ["What happened last night?", "events"],
  ["Do we have celebrity accounts?", "events"],
  ["Should we support group chats?", "scope"],
])("“%s” matches %s first", (question, topic) => {
  expect(byVocabulary(question)[0]).toBe(topic);
});

test("an unrelated question matches nothing, and a list of buzzwords matches at most three topics", () => {
  expect(byVocabulary("Is the author downloading a picture?")).toEqual([]);
  expect(byVocabulary("DAU QPS p99 uptime stale TTL region auth budget")).toHaveLength(3);
});

test("a question about daily active riders gets the users fact", async () => {
  const ride = await startCurrentRecording("ride-hailing");
  expect(replyTo("How many daily active riders and drivers?", ride)).toMatchObject({ topic: "users" });
});

test("a question about a photo that shows up late gets the consistency fact", async () => {
  const photos = await startCurrentRecording("photo-sharing");
  const text = "Is it OK if a new photo shows up in feeds a few seconds late?";
  expect(replyTo(text, photos)).toMatchObject({ topic: "consistency" });
});

test("a question that the prompt answers gets that sentence", () => {
  const text = "Couriers deposit 2.5 million parcels a day.";
  const recording = { ...tickets, question: promptQuestion("Lockers", `Design parcel lockers. ${text}`) };
  expect(replyTo("How many parcels per day?", recording)).toEqual({ type: "message", text, isAutomatic: true });
  for (const other of ["How many lockers?", "How big is a parcel?"])
    expect(replyTo(other, recording).type).toBe("assumption");
});
