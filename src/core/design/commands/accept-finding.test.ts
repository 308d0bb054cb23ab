import { describe, expect, test } from "vitest";
import { design, testKinds } from "#tests/support/design/sample-designs.ts";
import { applyChange, diffDesigns, invertChange } from "../change.ts";
import type { Command, Design, FindingRef } from "../document.ts";
import { printDesignFile } from "../file/print-design-file.ts";
import { readDesignFile } from "../file/read-design-file.ts";
import { acceptFinding, removeDecisions } from "./decision-commands.ts";

const before = design("client 100/s -> cache(hitRatio 0.9) -> db");
const cacheDown: FindingRef = { rule: "cache.down", at: ["cache"] };

function applyCommand<Args>(from: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(from, args);
  if (!outcome.ok) throw new Error(JSON.stringify(outcome.problem));
  return outcome.value;
}

const accepted = applyCommand(before, acceptFinding, {
  finding: cacheDown,
  title: "Cache outage",
  reason: " Low traffic. ",
});

describe("acceptFinding", () => {
  test("records a decision that survives a file round trip", () => {
    expect([...accepted.decisions.values()]).toEqual([
      { id: "accepted", title: "Cache outage", text: "Low traffic.", accepts: cacheDown },
    ]);
    const text = printDesignFile(accepted);
    const read = readDesignFile(text, testKinds);
    expect(read).toEqual({ ok: true, value: accepted });
    expect(text.startsWith(printDesignFile(before).trimEnd().slice(0, -2))).toBe(true);
  });

  test("is a single change that can be undone", () => {
    const difference = diffDesigns(before, accepted);
    expect(Object.keys(difference)).toEqual(["decisions"]);
    expect(applyChange(accepted, invertChange(difference))).toEqual(before);
    expect(applyCommand(accepted, removeDecisions, { ids: ["accepted"] })).toEqual(before);
  });

  test("updates the reason of an accepted risk, and adds a separate decision for another risk", () => {
    const reworded = applyCommand(accepted, acceptFinding, {
      finding: cacheDown,
      title: "Lost",
      reason: "Until spring",
    });
    expect([...reworded.decisions.values()].map(({ text }) => text)).toEqual(["Until spring"]);
    const other = { rule: "cache.stale", at: ["cache"] };
    expect(applyCommand(accepted, acceptFinding, { finding: other, title: "Old", reason: "News" }).decisions.size).toBe(
      2,
    );
  });

  test("requires a reason and valid IDs", () => {
    expect(acceptFinding(before, { finding: cacheDown, title: "", reason: " \n" })).toMatchObject({
      problem: { code: "bad-value", path: "$.decisions[0].text", expected: "a reason for accepting the risk" },
    });
    const invalidRef = { rule: "cache.down", at: ["a b"] };
    expect(acceptFinding(before, { finding: invalidRef, title: "", reason: "x" })).toMatchObject({
      problem: { path: "$.decisions[0].accepts.at[0]" },
    });
    expect(removeDecisions(before, { ids: ["accepted"] })).toMatchObject({ problem: { code: "missing-reference" } });
  });
});
