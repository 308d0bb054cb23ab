import { isPlainRecord } from "#src/core/design/json-value.ts";
import { limits } from "#src/core/design/limits.ts";
import { toSingleLine } from "#src/core/util/format.ts";
import { joinDetails } from "./export-labeler.ts";

/**
 * Builds the one label that draw.io and Excalidraw allow for a shape: the name, and then the details in brackets. The
 * record lists the details, so that importing can tell them from the name. If the user edits them, only the brackets can.
 */
export function addDetails(name: string, details: string, record: object) {
  if (details === "") return { label: name, record };
  const exportedDetails = `[${toSingleLine(joinDetails(details))}]`;
  return {
    label: name === "" ? exportedDetails : `${name}\n${exportedDetails}`,
    record: { ...record, exportedDetails },
  };
}

/** Undoes `addDetails`. `hasEditedDetails` is true if the user changed the text in brackets. */
function removeDetails(label: string, stored: unknown) {
  const unchanged = { name: label, record: stored, hasEditedDetails: false };
  if (!isPlainRecord(stored)) return unchanged;
  const { exportedDetails, ...record } = stored;
  if (typeof exportedDetails !== "string") return unchanged;
  const start = label.lastIndexOf(exportedDetails);
  if (start >= 0) {
    const name = `${label.slice(0, start).trimEnd()}${label.slice(start + exportedDetails.length)}`.trim();
    return { name, record, hasEditedDetails: false };
  }
  const open = label.trimEnd().endsWith("]") ? label.lastIndexOf("[") : -1;
  // The user might have deleted the details from a name that has its own brackets.
  const hasEditedDetails = open >= 0 && label.trim() !== record["name"];
  return { name: hasEditedDetails ? label.slice(0, open).trimEnd() : label, record, hasEditedDetails };
}

/** Takes a connection's step number and a component's description out of its label, and then the details. */
export function readLabel(label: string, stored: unknown): ReturnType<typeof removeDetails> {
  if (!isPlainRecord(stored)) return removeDetails(label, stored);
  const { exportedStep, description, ...record } = stored;
  if (typeof exportedStep === "string") return removeDetails(label.replace(exportedStep, "").trim(), record);
  if (description === undefined) return removeDetails(label, record);
  const [head = "", ...paragraphs] = label.split("\n\n");
  const edited = paragraphs.join("\n\n").slice(0, limits.textFieldLength);
  return removeDetails(head, edited === "" ? record : { ...record, description: edited });
}
