import { describe, expect, it } from "vitest";
import { analyze, compare, readDesign, report, whatIf } from "./api.ts";

const design = readDesign(`users 3k/s p99 < 20ms -> api gateway -> cart service, order service
order service -> postgres
order service -> stripe: on write
admins 5/s -> order service`);

const storedName = /.{0,40}(?:Users|Admins|service): (?:reads|writes).{0,20}/g;

describe("generated journey names", () => {
  it("aren't in a full report", async () => {
    const markdown = await report(design, { as: "markdown", full: true });
    expect(markdown).toContain("Writes from Users");
    expect(markdown.match(storedName)).toBeNull();
  });

  it("aren't in the text of a risk or a what-if answer", () => {
    const text = JSON.stringify([analyze(design).risks, whatIf(design, { down: "postgres" }).answer]);
    expect(text).toContain("from Users");
    expect(text.match(storedName)).toBeNull();
  });

  it("don't name the rows of a comparison's JSON", () => {
    const names = compare(design, design).metrics.map(({ name }) => name);
    expect(names).toContain("Writes from Users (p99)");
  });
});
