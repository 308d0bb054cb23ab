import { extname } from "node:path";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { exportDesign, listOmissions, sequenceExtensions } from "#src/api/export-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { packDesign } from "#src/io/share-link/link.ts";
import { sharedHash } from "#src/io/share-link/shared-hash.ts";
import { checkExportable, pathWithin, writeWithBackup } from "./file-access.ts";
import { maxResponseChars, type ToolArguments, type ToolContext, type ToolResponse } from "./tool.ts";

/** Writes an export to `out`, or else returns it. */
export async function exportOrView(design: Design, args: ToolArguments, context: ToolContext): Promise<ToolResponse> {
  const { out, file, format, overwrite = false, origin = context.editorUrl } = args;
  const target = out === undefined ? undefined : pathWithin(context.folder, "out", out);
  // The resolved path decides, so that a symbolic link can't send an export to another type of file.
  const extension = target ? extname(target.path).toLowerCase().replace(".yml", ".yaml") : `.${format ?? "png"}`;
  if (format !== undefined && extension !== `.${format}`)
    throwInvalidValue("format", `doesn't match the extension of "out"`, "only one of them");
  if (args.journey !== undefined && !sequenceExtensions.includes(extension))
    throwInvalidValue("journey", `doesn't apply to ${extension}`, sequenceExtensions.join(", "));
  const omissions = await listOmissions(design, extension, args.view);
  if (target !== undefined) {
    if (file !== undefined && target.path === pathWithin(context.folder, "file", file).path)
      throwInvalidValue("out", "is the file to export", "another path");
    checkExportable(target, overwrite);
    const content = await exportDesign(design, extension, args, context);
    const { lines, ...data } = writeWithBackup(target, content, () => checkExportable(target, overwrite), context);
    return { lines: [`Saved ${out}.`, ...lines].concat(omissions), data: { ...data, out } };
  }
  if (format === "pdf") throwInvalidValue("out", "is required for a PDF", 'a path, or the format "md"');
  const isLink = format === "link";
  if (isLink && !/^https?:\/\/[^\s#]+$/.test(origin)) throwInvalidValue("origin", "is invalid", "the editor's URL");
  const preview = { ...args, scale: "1", withoutFont: true };
  const content = isLink
    ? origin + sharedHash + packDesign(design, "", currentWording(design))
    : await exportDesign(design, extension, preview, context);
  const lines = [isLink ? 'To serve the editor locally, run "plimsoll open".' : 'To save this export, pass "out".'];
  if (typeof content !== "string") return { lines, data: {}, png: content };
  if (content.length > maxResponseChars.complete)
    throwInvalidValue("format", "gives an export that's too long to return", 'a path in "out" instead');
  return { lines: lines.concat(omissions), data: { content }, attachment: content };
}
