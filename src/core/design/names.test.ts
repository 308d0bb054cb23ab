import { describe, expect, it } from "vitest";
import { indexById } from "#src/core/util/collections.ts";
import type { Design, Journey } from "./document.ts";
import { journeyLabel, journeyPhrase, journeyWithVerb, toStoredJourneyName } from "./names.ts";

function designWith(...journeys: readonly Partial<Journey>[]): Pick<Design, "journeys" | "nodes"> {
  return {
    nodes: indexById([
      { id: "users", kind: "client", name: "Users" },
      { id: "app", kind: "client", name: "Mobile app" },
      { id: "cart", kind: "service", name: "Cart" },
    ]),
    journeys: indexById(
      journeys.map((fields, index) => ({ id: `j${index}`, source: "users", ratePerSecond: 10, ...fields })),
    ),
  };
}

function labelsOf(...journeys: readonly Partial<Journey>[]): string[] {
  const design = designWith(...journeys);
  return [...design.journeys.keys()].map((id) => journeyLabel(design, id));
}

describe("journey labels and phrases", () => {
  it.each([
    ["Users: writes", "Writes", "writes"],
    ["Reads", "Reads", "reads"],
    ["Cart: writes", "Writes to Cart", "writes to Cart"],
    ["Cart from Users: reads", "Reads to Cart", "reads to Cart"],
    ["Users: writes 2", "Writes 2", "“Writes 2”"],
    ["Mobile app: reads", "Reads", "reads"],
    ["Checkout: writes", "Checkout writes", "“Checkout writes”"],
    ["Follow a link", "Follow a link", "“Follow a link”"],
  ])("words the stored name %s", (name, label, phrase) => {
    const design = designWith({ name });
    expect([journeyLabel(design, "j0"), journeyPhrase(design, "j0")]).toEqual([label, phrase]);
  });

  it("names the client only if another client has traffic", () => {
    const reads = { name: "Users: reads" };
    const appReads = { name: "Mobile app: reads", source: "app" };
    expect(labelsOf(reads, appReads)).toEqual(["Reads from Users", "Reads from Mobile app"]);
    expect(labelsOf(reads, { ...appReads, ratePerSecond: 0 })).toEqual(["Reads", "Reads from Mobile app"]);
  });

  it("names a row after its service, also if the row is a journey of a split design", () => {
    const stored = designWith({ name: "Users: writes", operation: "write" }, { name: "Sync", source: "app" });
    const split = designWith({ id: "j0/cart", name: "Cart: writes", operation: "write" });
    expect(journeyLabel(stored, "j0/cart")).toBe("Writes from Users to Cart");
    expect(journeyPhrase(split, "j0/cart")).toBe("writes to Cart");
  });

  it("numbers a label that another journey has", () => {
    expect(labelsOf({ name: "Users: writes" }, { name: "Writes" })).toEqual(["Writes", "Writes 2"]);
    expect(labelsOf({ name: "Cart: reads" }, { name: "Reads to Cart" })).toEqual(["Reads 2 to Cart", "Reads to Cart"]);
  });

  it.each([
    ["Writes from Users", "Users: writes"],
    ["Writes from Users to Cart", "Cart: writes"],
    ["Writes from Users to Car", "Writes from Users to Car"],
  ])("stores the typed name %s as %s", (typed, stored) => {
    const journey: Journey = { id: "j0", source: "users", name: "Checkout", operation: "write" };
    const design = designWith(journey, { name: "Sync", source: "app" });
    expect(toStoredJourneyName(design, journey, typed)).toBe(stored);
  });

  it("chooses the verb that agrees with the journey", () => {
    const design = designWith({ name: "Users: reads" }, { name: "checkout" });
    expect(journeyWithVerb(design, "j0", "misses", "miss")).toBe("Reads miss");
    expect(journeyWithVerb(design, "j1", "misses", "miss")).toBe("“checkout” misses");
  });
});
