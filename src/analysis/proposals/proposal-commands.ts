import { diffDesigns } from "#src/core/design/change.ts";
import {
  type CommandResult,
  nonBlank,
  recordPath,
  reject,
  rejectUnknownId,
  withField,
} from "#src/core/design/commands/command-result.ts";
import { addRecord, removeRecord, setRecord, updateRecord } from "#src/core/design/commands/edit-record.ts";
import type { Command, Design, Problem } from "#src/core/design/document.ts";
import { quote } from "#src/core/design/file/validation-error.ts";
import { nextId } from "#src/core/design/ids.ts";
import { removeUnusedImages } from "#src/core/design/images.ts";
import { limits } from "#src/core/design/limits.ts";
import { createAcceptance } from "#src/core/design/proposals/acceptance.ts";
import { currentDesignName, isSameProposalName, type Proposal } from "#src/core/design/proposals/proposal.ts";
import { diffWording } from "#src/core/design/text/wording-patch.ts";
import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import { applyProposal, listedSkips } from "./apply-proposal.ts";
import { basisOf } from "./basis.ts";
import { withKnownIds } from "./match-added-records.ts";

interface SavedProposal extends Pick<Proposal, "id" | "name"> {
  readonly note?: string | undefined;
  /** The design as the proposal would leave it, after inference. */
  readonly proposed: Design;
}

/** Adds or replaces a proposal, so that applying it gives `proposed`. Its skipped changes stay listed. */
export const saveProposal: Command<SavedProposal> = (stored, { id, name, note = "", proposed }) => {
  const previous = stored.proposals.get(id);
  const nameError = name === previous?.name ? null : checkName(stored, id, name);
  if (nameError !== null) return nameError;
  const saved = setRecord(stored, "proposals", {
    id,
    name,
    ...proposedChangeOf(stored, proposed),
    ...definedFields({
      note: nonBlank(note),
      wording: diffWording(stored.text, proposed.text),
      skipped: previous && nonEmpty(listedSkips(stored, previous).slice(0, limits.listedTexts)),
      skippedCount: previous?.skippedCount,
    }),
  });
  if (!saved.ok) return saved;
  const allImages = proposed.images === stored.images ? stored.images : new Map([...stored.images, ...proposed.images]);
  return succeed(removeUnusedImages(stored, { ...saved.value, images: allImages }));
};

/** Returns the fields of a proposal that turn the current design into `proposed`. */
export function proposedChangeOf(current: Design, proposed: Design): Pick<Proposal, "change" | "basis"> {
  const {
    name: _name,
    about: _about,
    text: _text,
    cardStyle: _style,
    images: _images,
    proposals: _all,
    ...change
  } = diffDesigns(current, proposed);
  return { change: withKnownIds(change, current, proposed), basis: basisOf(current) };
}

/** Restates a proposal as changes to the current design as it is now. Applying it gives the same design. */
export const updateProposal: Command<Pick<Proposal, "id">> = (stored, { id }) => {
  const proposal = stored.proposals.get(id);
  if (proposal === undefined) return rejectUnknownId("proposals", id);
  return saveProposal(stored, { ...proposal, proposed: applyProposal(stored, proposal).design });
};

export const renameProposal: Command<Pick<Proposal, "id" | "name">> = (stored, { id, name }) =>
  checkName(stored, id, name) ??
  updateRecord(stored, "proposals", id, (proposal) => ({ ...proposal, name: name.trim() }));

/** Blank text removes the note. */
export const setProposalNote: Command<{ readonly id: string; readonly note: string }> = (stored, { id, note }) =>
  updateRecord(stored, "proposals", id, (proposal) => withField(proposal, "note", nonBlank(note)));

export const removeProposal: Command<Pick<Proposal, "id">> = (stored, { id }) => {
  const removed = removeRecord(stored, "proposals", id);
  return removed.ok ? succeed(removeUnusedImages(stored, removed.value)) : removed;
};

/** Forgets the changes that no longer apply. */
export const dismissSkippedChanges: Command<Pick<Proposal, "id">> = (stored, { id }) => {
  const saved = updateProposal(stored, { id });
  if (!saved.ok) return saved;
  return updateRecord(saved.value, "proposals", id, ({ skipped: _list, skippedCount: _count, ...rest }) => rest);
};

/** Makes a proposal the current design, and records the decision. The other proposals stay, as changes to the result. */
export const acceptProposal: Command<{ readonly id: string; readonly date: string }> = (stored, { id, date }) => {
  const proposal = stored.proposals.get(id);
  if (proposal === undefined) return rejectUnknownId("proposals", id);
  const { design } = applyProposal(stored, proposal);
  const proposals = new Map([...stored.proposals].filter(([other]) => other !== id));
  const decision = createAcceptance(nextId(design, "decision"), proposal, date);
  return addRecord(removeUnusedImages(stored, { ...design, proposals }), "decisions", decision);
};

/** Finds a proposal by its name, ignoring case, or by its ID. */
export function findProposal(stored: Design, nameOrId: string): Result<Proposal, Problem> {
  const all = [...stored.proposals.values()];
  const found = all.find(({ name }) => isSameProposalName(name, nameOrId)) ?? stored.proposals.get(nameOrId);
  if (found !== undefined) return succeed(found);
  const names = all.map(({ name }) => quote(name)).join(", ");
  return fail({
    code: "missing-reference",
    path: "$.proposals",
    message: `The design has no proposal named ${quote(nameOrId)}.`,
    expected: names === "" ? "a design that has proposals" : `one of ${names}`,
  });
}

export function newProposalId(stored: Design, name: string): string {
  return nextId(stored, name, new Set(stored.proposals.keys()));
}

/** Returns the name, with a number if another proposal has it. */
export function newProposalName(stored: Design, wanted: string, ownId: string | null = null): string {
  const base = wanted.trim().slice(0, limits.labelLength - 4) || "Proposal";
  let name = base;
  for (let number = 2; isNameTaken(stored, ownId, name); number += 1) name = `${base} ${number}`;
  return name;
}

function isNameTaken(stored: Design, ownId: string | null, name: string): boolean {
  const others = [...stored.proposals.values()].filter(({ id }) => id !== ownId);
  return isSameProposalName(name, currentDesignName) || others.some((other) => isSameProposalName(other.name, name));
}

function checkName(stored: Design, id: string, name: string): CommandResult | null {
  const path = [...recordPath(stored, "proposals", id), "name"];
  if (name.trim() === "")
    return reject({ code: "bad-value", path, message: "The proposal's name is empty.", expected: "a name" });
  if (!isNameTaken(stored, id, name)) return null;
  return reject({ code: "bad-value", path, message: `The name ${quote(name)} is in use.`, expected: "another name" });
}
