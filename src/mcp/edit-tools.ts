import { kindDirectory } from "#library/catalog.ts";
import { compareVersions } from "#src/api/compare-versions.ts";
import { throwInvalidValue } from "#src/api/design-error.ts";
import { editDesign } from "#src/api/edit-design.ts";
import { namedItems } from "#src/api/find-by-name.ts";
import type { Design } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { withCurrentProducts, withStoredProducts } from "#src/core/inference/current-products.ts";
import { writeTextSyntax } from "#src/io/text-syntax/write-text-syntax.ts";
import { checkWritable, findBackups, pathWithin, readRegularFile, writeDesignFile } from "./file-access.ts";
import { loadDesignArgument, withIds } from "./load-design.ts";
import type { ToolArguments, ToolContext, ToolResponse } from "./tool.ts";

export function describeDesign(design: Design): ToolResponse {
  const tables = { Component: design.nodes, Journey: design.journeys, Scenario: design.scenarios };
  const ids = Object.entries(tables).flatMap(([noun, table]) => {
    const items = namedItems(table, noun).map(({ id, name }) => `${name} = ${id}`);
    return items.length === 0 ? [] : `${noun} IDs: ${items.join("; ")}`;
  });
  return { lines: [`Design: ${design.name}`, "", writeTextSyntax(design, { isBrief: true }), ...ids], data: {} };
}

/** Never awaits, so that concurrent calls can't interleave between reading the file and writing it. */
export async function editFile(args: ToolArguments, context: ToolContext): Promise<ToolResponse> {
  const { file = "", preview = false } = args;
  const target = pathWithin(context.folder, "file", file);
  const { design: stored, fingerprint, messages } = loadDesignArgument({ file }, context.folder);
  if (!target.path.endsWith(".plimsoll.json") || !readDesignFile(String(readRegularFile(target)), kindDirectory).ok)
    throwInvalidValue("file", "isn't a *.plimsoll.json design", 'one that save_design wrote from this "source"');
  checkWritable(target, args.replaces ?? fingerprint);
  const before = withCurrentProducts(stored);
  const options = withIds(before, args);
  const { design, notes } = editDesign(before, options);
  const { markdown, ...comparison } = compareVersions(before, design, options);
  const content = printDesignFile(withStoredProducts(design));
  const isSaved = !preview && content !== printDesignFile(stored);
  const { lines, ...saved } = isSaved
    ? writeDesignFile(target, content, fingerprint, context)
    : { fingerprint, lines: [preview ? "Preview only. Nothing was saved." : "The design already matches this edit."] };
  const warnings = [...notes, ...comparison.warnings, ...messages];
  return { lines: [...lines, ...warnings, "", markdown], data: { ...comparison, ...saved, isSaved, warnings } };
}

export function compareWithEarlier(design: Design, args: ToolArguments, { folder }: ToolContext): ToolResponse {
  const { design: _design, with: _with, file, ...options } = args;
  const before =
    args.before ??
    (file && findBackups(pathWithin(folder, "file", file), folder).latest) ??
    throwInvalidValue("before", "is missing, and the design has no backup", "the path of the earlier design");
  const isPath = typeof before === "string" && !/\n|[-~=]>|^\{/.test(before);
  const earlier = loadDesignArgument({ ...options, [isPath ? "file" : "design"]: before }, folder, "before");
  const { markdown, ...data } = compareVersions(withCurrentProducts(earlier.design), design, args);
  const notes = [...(isPath ? [before] : []), ...earlier.messages].map((note) => `Before: ${note}`);
  return { lines: [...notes, ...data.warnings, "", markdown], data };
}
