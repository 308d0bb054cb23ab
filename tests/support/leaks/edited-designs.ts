import * as fc from "fast-check";
import { removeProposal, renameProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { removeDecisions } from "#src/core/design/commands/decision-commands.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { removeEndpoint, removeEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import { removeRecord, updateRecord } from "#src/core/design/commands/edit-record.ts";
import { removeJourney } from "#src/core/design/commands/journey-commands.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { removeScenario } from "#src/core/design/commands/scenario-commands.ts";
import type { Command, TableName } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { succeed } from "#src/core/util/result.ts";
import { openEditableSession } from "../editor/editable-session.ts";
import { parseDesign } from "../editor/views.ts";
import { createMarkedDesign, type MarkedDesign } from "./marked-design.ts";
import { type Marker, wordFor } from "./markers.ts";

export interface EditedDesign extends MarkedDesign {
  /** Describes the edits in a test's name. */
  readonly title: string;
  /** Returns true if the user replaced or deleted the word. */
  readonly isErased: (marker: Marker) => boolean;
}

interface Edit {
  readonly table?: TableName;
  readonly command: Command<null>;
  readonly erases: (marker: Marker) => boolean;
}

type ItemCommand = Command<{ readonly id: string }>;
type RenameCommand = Command<{ readonly id: string; readonly name: string }>;

export const markedDesign: MarkedDesign = await createMarkedDesign();

/** A drawn name is the name as an imported drawing wrote it, so a rename replaces it too. */
function rename(table: TableName, owner: string, command: RenameCommand): Edit {
  const id = markedDesign.idOf(owner);
  const name = wordFor(owner, `${table}.name (new)`);
  return {
    table,
    command: (design) => (design[table].has(id) ? command(design, { id, name }) : succeed(design)),
    erases: (marker) => marker.owner === owner && [`${table}.name`, `${table}.drawnName.text`].includes(marker.field),
  };
}

function renameRecord(table: "edges" | "journeys" | "entities" | "views" | "scenarios", owner: string): Edit {
  return rename(table, owner, (design, { id, name }) => updateRecord(design, table, id, (item) => ({ ...item, name })));
}

/** @param dependents the owners that the deletion also removes */
function remove(table: TableName, owner: string, command: ItemCommand, dependents: readonly string[] = []): Edit {
  const id = markedDesign.idOf(owner);
  return {
    table,
    command: (design) => (design[table].has(id) ? command(design, { id }) : succeed(design)),
    erases: (marker) => [owner, ...dependents].includes(marker.owner),
  };
}

const removeItem: ItemCommand = (design, { id }) => removeItems(design, { ids: [id] });

const renamedNodes = ["users", "gateway", "api", "billing", "group", "member", "imported caller"];

/** No edit deletes an item that the tests export. */
const edits: readonly Edit[] = [
  {
    command: (design) => renameDesign(design, { name: wordFor("design", "name (new)") }),
    erases: ({ owner, field }) => owner === "design" && field === "name",
  },
  ...renamedNodes.map((owner) => rename("nodes", owner, renameNode)),
  renameRecord("edges", "visit"),
  renameRecord("journeys", "buy"),
  renameRecord("entities", "order"),
  renameRecord("views", "front view"),
  renameRecord("scenarios", "swap"),
  rename("proposals", "shown proposal", renameProposal),
  remove("nodes", "billing", removeItem, ["charge", "comment on billing"]),
  remove("nodes", "imported callee", removeItem),
  remove("journeys", "refund", removeJourney),
  remove("entities", "invoice", removeEntity),
  remove("proposals", "dropped proposal", removeProposal, ["comment on dropped proposal"]),
];

/** Without these, every text field still has a word. */
const lastItemDeletions: readonly Edit[] = [
  remove("annotations", "note", removeItem),
  remove("annotations", "image", removeItem),
  remove("endpoints", "endpoint", removeEndpoint),
  remove("scenarios", "swap", removeScenario),
  remove("decisions", "decision", (design, { id }) => removeDecisions(design, { ids: [id] })),
  remove("views", "journey view", (design, { id }) => removeRecord(design, "views", id)),
];

/** Saves and reopens the design, so that no export can rely on having seen the edits. */
function applyEdits(title: string, chosen: readonly Edit[]): EditedDesign {
  const { session } = openEditableSession(markedDesign.design);
  for (const { table, command } of chosen) {
    const error =
      table === "proposals" ? session.runOnStored("Edit", command, null) : session.run("Edit", command, null);
    if (error !== null) throw new Error(error);
  }
  const design = parseDesign(printDesignFile(session.getStored()));
  return { ...markedDesign, design, title, isErased: (marker) => chosen.some(({ erases }) => erases(marker)) };
}

/** Has a renamed or deleted item of every type that has a name, and still has a word in every text field. */
export const editedDesign: EditedDesign = applyEdits("every rename", edits);

/** Returns designs after seeded subsets of the edits, in random order. */
export async function randomlyEditedDesigns(count: number): Promise<readonly EditedDesign[]> {
  const subsets = fc.shuffledSubarray([...edits, ...lastItemDeletions], { minLength: 8 });
  const samples = await fc.sample(subsets, { numRuns: count });
  return samples.map((chosen, index) => applyEdits(`random edits ${index + 1}`, chosen));
}
