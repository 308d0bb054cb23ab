import { extname } from "node:path";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { exportDesign, listOmissions, sequenceExtensions } from "#src/api/export-design.ts";
import { findViewDiagram } from "#src/api/find-diagram.ts";
import { originOf } from "#src/api/select-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { packLink } from "#src/io/share-link/link.ts";
import { sharedHash } from "#src/io/share-link/shared-hash.ts";
import { checkExportable, pathWithin, writeWithBackup } from "./file-access.ts";
import { maxResponseChars, type ToolArguments, type ToolContext, type ToolResponse } from "./tool.ts";

/** The formats that each argument can limit. */
const limitedFormats = {
  journey: sequenceExtensions,
  view: [".svg", ".png", ".drawio", ".link"],
  focus: [".svg", ".png"],
} as const;

/** Another format would have the whole design, although the caller asked for less. */
function checkLimits(args: ToolArguments, extension: string): void {
  for (const name of ["journey", "view", "focus"] as const) {
    const extensions: readonly string[] = limitedFormats[name];
    if (args[name] !== undefined && !extensions.includes(extension))
      throwInvalidValue(name, `doesn't apply to ${extension}`, extensions.join(", "));
  }
}

function packLinkFor(design: Design, { view, include }: ToolArguments): string {
  const { stored, proposal } = originOf(design);
  const viewId = findViewDiagram(design, view).shown?.view.id;
  return packLink(stored, { proposalId: proposal?.id, viewId, include });
}

/** Writes an export to `out`, or else returns it. */
export async function exportOrView(design: Design, args: ToolArguments, context: ToolContext): Promise<ToolResponse> {
  const { out, file, format, overwrite = false, origin = context.editorUrl } = args;
  const target = out === undefined ? undefined : pathWithin(context.folder, "out", out);
  // The resolved path decides, so that a symbolic link can't send an export to another type of file.
  const extension = target ? extname(target.path).toLowerCase().replace(".yml", ".yaml") : `.${format ?? "png"}`;
  if (format !== undefined && extension !== `.${format}`)
    throwInvalidValue("format", `doesn't match the extension of "out"`, "only one of them");
  checkLimits(args, extension);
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
    ? origin + sharedHash + packLinkFor(design, args)
    : await exportDesign(design, extension, preview, context);
  const lines = [isLink ? 'To serve the editor locally, run "plimsoll open".' : 'To save this export, pass "out".'];
  if (typeof content !== "string") return { lines, data: {}, png: content };
  if (content.length > maxResponseChars.complete)
    throwInvalidValue("format", "gives an export that's too long to return", 'a path in "out" instead');
  return { lines: lines.concat(omissions), data: { content }, attachment: content };
}
