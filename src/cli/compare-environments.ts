import { catalog } from "#library/catalog.ts";
import { compareDesigns } from "#src/analysis/comparison/compare-designs.ts";
import { findIdledNodes } from "#src/analysis/comparison/comparison-headline.ts";
import { findUnread } from "#src/analysis/compile/results/find-unread.ts";
import { analysisOf } from "#src/api/results.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { unique } from "#src/core/util/collections.ts";
import type { ImportSource } from "#src/io/import/graph-reader.ts";
import { findPage, rankEnvironment } from "#src/io/import/pages.ts";
import { type ComparisonScope, isInconclusive, isRegression } from "#src/io/report/build-comparison.ts";
import type { ImportFlags } from "./import-options.ts";
import { openInput } from "./read-design.ts";

interface Version {
  readonly file: string;
  readonly source: ImportSource | undefined;
}

const maxEnvironments = 30;

/**
 * Describes what changed in two folders outside the compared environment. The rate is production's, so an environment
 * such as staging can't cause a regression.
 */
export async function compareEnvironments(
  versions: readonly [Version, Version],
  flags: ImportFlags & { readonly strict?: boolean },
): Promise<ComparisonScope & { readonly hasRegression: boolean }> {
  const pages = versions.map(({ source }) => source?.graph.pages);
  const [oldNames = [], newNames = []] = pages.map((list) => list?.names.toSpliced(list.selected, 1));
  const names = unique([...oldNames, ...newNames.filter((name) => findPage(oldNames, name) < 0)]);
  const notes: string[] = [];
  let hasRegression = false;
  for (const page of names.slice(0, maxEnvironments)) {
    if (!oldNames.includes(page) || findPage(newNames, page) < 0) {
      notes.push(`Environment ${page} was ${oldNames.includes(page) ? "removed" : "added"}`);
      continue;
    }
    const isChecked = flags.page === undefined && rankEnvironment(page) <= 0;
    const designs = [];
    let isLatestUnread = false;
    for (const { file } of versions) {
      const { opened } = await openInput(file, { ...flags, page });
      if (opened.ok) designs.push({ ...opened.value.design, name: page });
      isLatestUnread = opened.ok ? findUnread(opened.value.design) !== null : opened.problem.unreadSource !== undefined;
    }
    if (isLatestUnread) {
      hasRegression ||= isChecked;
      notes.push(`Environment ${page} can't be read in full (see --page ${page})`);
      continue;
    }
    if (designs.length === 2 && unique(designs.map((design) => printDesignFile(design))).length === 1) continue;
    const [before, after] = designs.map((design) => ({ design, catalog, report: analysisOf(design) }));
    if (before === undefined || after === undefined) {
      notes.push(`Environment ${page} can't be read (see --page ${page})`);
      continue;
    }
    const { changes } = compareDesigns({ before, after, catalog });
    const isWorse =
      isRegression(before, after) ||
      isInconclusive(before, after) ||
      (flags.strict === true && findIdledNodes(before, after).length > 0);
    const fails = isChecked && isWorse;
    hasRegression ||= fails;
    if (changes.length > 0)
      notes.push(`Environment ${page} changed${fails ? " and now fails" : ""} (see --page ${page})`);
  }
  if (names.length > maxEnvironments) notes.push(`Not compared: ${formatNameList(names.slice(maxEnvironments))}`);
  const [earlier, later] = versions.map(({ source }) => new Map(source?.unused?.map(({ path, text }) => [path, text])));
  const changed = unique([...(earlier?.keys() ?? []), ...(later?.keys() ?? [])]).filter(
    (path) => earlier?.get(path) !== later?.get(path),
  );
  if (changed.length > 0) notes.push(`Changed but not imported: ${formatNameList(changed)}`);
  const compared = pages.find((list) => list !== undefined && list.names.length > 1);
  return { name: compared?.names[compared.selected], notes, hasRegression };
}
