import { formatShortList } from "../format-what-if.ts";
import type { Answers, ChecklistAnswer, NodeOutages } from "./checklist-answer.ts";
import type { OutageFacts } from "./outage-facts.ts";

/**
 * Answers the checklist's questions about testing. The only evidence in a design is its scenarios that simulate the
 * outage.
 */
export function testingAnswers({ whole, smallest }: NodeOutages): Answers<"tested" | "runbook" | "lastFailover"> {
  return {
    tested: tested(whole),
    runbook: { state: "open", text: "Unknown. Add the location of the runbook." },
    lastFailover:
      smallest.failover === null && smallest.reliability.units === 1
        ? { state: "known", text: "It has no failover to test." }
        : { state: "open", text: "Unknown. Add the date of the last test." },
  };
}

function tested({ design, downIds }: OutageFacts): ChecklistAnswer {
  const scenarios = [...design.scenarios.values()].filter(({ effects = [] }) =>
    effects.some(({ type, target }) => type === "down" && downIds.has(target ?? "")),
  );
  const inSimulator =
    scenarios.length === 0
      ? ""
      : ` To simulate it, run ${formatShortList(scenarios.map(({ id, name }) => name ?? id))}.`;
  return { state: "open", text: `The design doesn't record a test in the live system.${inSimulator}` };
}
