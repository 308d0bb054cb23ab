import type { Command, Design, Scenario } from "../document.ts";
import { checkScenario } from "../file/check-references.ts";
import type { RecordCheck } from "./edit-record.ts";
import { addRecord, removeRecord, updateRecord } from "./edit-record.ts";

export const addScenario: Command<{ readonly scenario: Scenario }> = (design, { scenario }) =>
  addRecord(design, "scenarios", scenario, scenarioCheck(design));

export const updateScenario: Command<{ readonly scenario: Scenario }> = (design, { scenario }) =>
  updateRecord(design, "scenarios", scenario.id, () => scenario, scenarioCheck(design));

export const removeScenario: Command<{ readonly id: string }> = (design, { id }) =>
  removeRecord(design, "scenarios", id);

function scenarioCheck({ nodes, edges }: Design): RecordCheck<Scenario> {
  return (scenario, errors) => checkScenario(scenario, nodes, new Set([...nodes.keys(), ...edges.keys()]), errors);
}
