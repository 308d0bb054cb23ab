import { describe, expect, test } from "vitest";
import { lessonGroup, templates } from "#src/io/templates/templates.ts";
import { solveTemplate } from "../models/two-solvers/solve-template.ts";
import { sampleOf } from "../support/sample-size.ts";

const EVENTS = 300_000;
/** The timeout allows for eight other processes competing for the CPU. */
const TIMEOUT_MS = 120_000;

describe("templates other than lessons, which have their own tests", () => {
  const systems = templates.filter(({ group }) => group !== lessonGroup);
  test.each(sampleOf(systems, 12).map((template) => [template.id, template] as const))(
    "%s: both solvers agree",
    async (_id, template) => {
      const comparisons = solveTemplate(await template.load(), EVENTS);
      expect(comparisons.length).toBeGreaterThan(15);
      expect(comparisons.filter(({ isAllowed }) => !isAllowed)).toEqual([]);
    },
    TIMEOUT_MS,
  );
});
