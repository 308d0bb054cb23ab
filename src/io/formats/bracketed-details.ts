import { isPlainRecord } from "#src/core/design/json-value.ts";
import { limits } from "#src/core/design/limits.ts";
import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { toSingleLine } from "#src/core/util/format.ts";
import { asRecord, asString, type JsonRecord } from "../import/json-source.ts";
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

/** The name and description that an export shows, if they aren't the stored text with an empty line between. */
export interface ShownText {
  readonly name: string;
  readonly description?: string;
}

/** The tools wrap text in their own ways, and can't store control characters. */
export const withoutSpaces = (text: string): string => text.replace(/[\s\p{Cc}\p{Cs}]/gu, "");

/** Returns the stored name and description for those that the user didn't edit. */
function readShownText(label: string, shown: JsonRecord, stored: JsonRecord): ReturnType<typeof removeDetails> {
  const read = removeDetails(label, stored);
  const lines = read.name.split("\n");
  const isShown = (field: string, rows: readonly string[]): boolean =>
    withoutSpaces(rows.join("")) === withoutSpaces(asString(shown[field]));
  // The name ends where it or the description is unchanged. If both are edited, it's the first line.
  const splits = [...lines.keys(), lines.length].slice(0, maxNameLines);
  const isSplit = (at: number) => isShown("name", lines.slice(0, at)) || isShown("description", lines.slice(at));
  const split = "description" in shown ? (splits.find(isSplit) ?? 1) : lines.length;
  const head = lines.slice(0, split);
  const tail = lines.slice(split);
  const name = isShown("name", head) ? asString(stored["text"] ?? stored["name"]) : head.join("\n");
  if (isShown("description", tail)) return { ...read, name };
  const description = nonEmpty(tail.join("\n").trim().slice(0, limits.textFieldLength));
  return { ...read, name, record: definedFields({ ...asRecord(read.record), description }) };
}

const maxNameLines = 100;

/** Takes a connection's step number and a component's description out of its label, and then the details. */
export function readLabel(label: string, stored: unknown): ReturnType<typeof removeDetails> {
  if (!isPlainRecord(stored)) return removeDetails(label, stored);
  const { exportedStep, exportedText, ...unnumbered } = stored;
  const text = typeof exportedStep === "string" ? label.replace(exportedStep, "").trim() : label;
  if (isPlainRecord(exportedText)) return readShownText(text, exportedText, unnumbered);
  const { description, ...record } = unnumbered;
  if (description === undefined) return removeDetails(text, record);
  const [head = "", ...paragraphs] = text.split("\n\n");
  const edited = paragraphs.join("\n\n").slice(0, limits.textFieldLength);
  return removeDetails(head, edited === "" ? record : { ...record, description: edited });
}
