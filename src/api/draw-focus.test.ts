import { expect, test } from "vitest";
import { sketchFrom } from "#tests/support/sketches.ts";
import { drawDesign } from "./draw-design.ts";

const design = sketchFrom(`Shoppers (client) 100/s -> Cart (service) ~> Kafka ~> Mailer (worker)
Staff (client) 5/s -> Admin (service) -> Store
Backend { Cart -> Store }`);
const [journey = { id: "", source: "" }] = [...design.journeys.values()]
  .filter(({ source }) => source === "shoppers")
  .slice(-1);

const textsOf = (focus: string, source = design): readonly string[] =>
  [...drawDesign(source, { focus }).matchAll(/>([^<>\n]+)</g)].map(([, text = ""]) => text);
const namesIn = (texts: readonly string[]) =>
  [...design.nodes.values()].flatMap(({ name = "" }) => (texts.includes(name) ? name : [])).sort();

test("draws a component with its neighbors and their groups, and says so", () => {
  const texts = textsOf("KAFKA");
  expect(namesIn(texts)).toEqual(["Backend", "Cart", "Kafka", "Mailer"]);
  expect(texts).toContain("Focus: Kafka, 3 of 7 components");
  // The traffic comes from a hidden client.
  expect(texts.join(" ")).toMatch(/\b100\s+req\/s/);
});

test("draws a group's members with their neighbors", () => {
  expect(namesIn(textsOf("Backend"))).toEqual(["Admin", "Backend", "Cart", "Kafka", "Shoppers", "Store"]);
});

test("draws a journey with its steps and async consumers", () => {
  const texts = textsOf(journey.id);
  expect(namesIn(texts)).toEqual(["Backend", "Cart", "Kafka", "Mailer", "Shoppers", "Store"]);
  expect(texts.join(" ")).toMatch(/ 10\/s [\d.]+\sms Slowest step 3 /);
});

test("rejects an unknown or ambiguous name, and lists the choices", () => {
  expect(() => textsOf("mail")).toThrow(/"mail" isn't in the design.*such as "Mailer"/);
  const tied = { ...design, journeys: new Map(design.journeys).set(journey.id, { ...journey, name: "Cart" }) };
  expect(() => textsOf("Cart", tied)).toThrow(`one of "journey:${journey.id}", "component:cart"`);
  expect(textsOf("component:cart", tied)).toContain("Focus: Cart, 4 of 7 components");
});
