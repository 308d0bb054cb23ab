import { catalog } from "#library/catalog.ts";
import { compareProposals } from "#src/analysis/advice/options/compare-proposals.ts";
import { findIdledNodes } from "#src/analysis/comparison/comparison-headline.ts";
import { maxComparedOptions, type OptionComparison } from "#src/analysis/comparison/option-comparison.ts";
import { today } from "#src/api/options.ts";
import { analysisOf } from "#src/api/results.ts";
import { selectCompared } from "#src/api/select-proposal.ts";
import type { Design } from "#src/core/design/document.ts";
import { defaultDesignName } from "#src/core/design/empty-design.ts";
import { nodeNames } from "#src/core/design/names.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { isFolder } from "#src/disk/find-input-files.ts";
import { allLogos } from "#src/io/logos/all-logos.ts";
import {
  buildComparison,
  buildProposalComparison,
  isInconclusive,
  isRegression,
} from "#src/io/report/build-comparison.ts";
import { exitCodeFor, exitCodes, InvalidInputError } from "./cli-errors.ts";
import { compareEnvironments } from "./compare-environments.ts";
import type { ImportFlags } from "./import-options.ts";
import { withProgress } from "./progress.ts";
import { openInput, withDesign } from "./read-design.ts";
import { printToStderr } from "./standard-streams.ts";
import { type DocumentOptions, writeDocument } from "./write-document.ts";

interface CompareOptions extends DocumentOptions, ImportFlags {
  readonly out: string;
  readonly check?: boolean;
  readonly strict?: boolean;
}

/** Writes a comparison of two designs. Returns exit code 1 if `check` or `strict` is set and the change fails it. */
export async function compare(oldFile: string, newFile: string, options: CompareOptions): Promise<number> {
  const analyzeFile = (file: string, flags: ImportFlags) =>
    withDesign(file, flags, (design, source) => ({ file, source, design, catalog, report: analysisOf(design) }));
  const areFolders = isFolder(oldFile) && isFolder(newFile);
  const before = await analyzeFile(oldFile, options);
  // A page's number and the default page can differ between the versions, so the name selects the second one.
  const { names = [], selected = 0 } = before.source?.graph.pages ?? {};
  const page = areFolders ? names[selected] : undefined;
  const isPaired = page !== undefined && (names.length > 1 || (await openInput(newFile, { page })).opened.ok);
  const after = await analyzeFile(newFile, isPaired ? { ...options, page } : options);
  // A folder names its design and standard input can't, so neither name is a change.
  const isNamedByFolder = before.source && after.source && [oldFile, newFile].some(isFolder);
  const isUnnamedInput = oldFile === "-" && before.design.name === defaultDesignName;
  if (isNamedByFolder || isUnnamedInput) before.design = { ...before.design, name: after.design.name };
  const scope = areFolders ? await compareEnvironments([before, after], options) : undefined;
  await writeDocument(options.out, buildComparison(before, { ...after, logos: allLogos }, today(), scope), options);
  const fails = failsCheck(before, after, newFile, options) || scope?.hasRegression;
  return exitCodeFor((options.check || options.strict) && fails);
}

/** Compares a design with each of its proposals. The checks fail if any proposal fails them. */
export function compareWithProposals(file: string, options: CompareOptions): Promise<number> {
  return withDesign(file, options, async (stored) => {
    const proposals = [...stored.proposals.values()];
    if (proposals.length === 0)
      throw new InvalidInputError([`${file}: The design has no proposals. Add one, or pass a second file to compare.`]);
    const comparisons: OptionComparison[] = [];
    for (let start = 0; start < proposals.length; start += maxComparedOptions) {
      const ids = idsOf(proposals.slice(start, start + maxComparedOptions));
      comparisons.push(withProgress("Comparing proposals", compareProposals(stored, catalog, { load: 1, ids })));
    }
    await writeDocument(options.out, buildProposalComparison(stored.name, comparisons, today()), options);
    if (!options.check && !options.strict) return exitCodes.done;
    const analyze = (design: Design) => ({ design, catalog, report: analysisOf(design) });
    const failures = proposals.map((proposal) => {
      const { before, after } = selectCompared(stored, stored, proposal);
      const fails = failsCheck(analyze(before), analyze(after), `${file}: ${proposal.name}`, options);
      if (fails) printToStderr(`${file}: error: The proposal "${proposal.name}" fails the check.`);
      return fails;
    });
    return exitCodeFor(failures.includes(true));
  });
}

type Side = Parameters<typeof isRegression>[0];

/** @param subject starts each message */
function failsCheck(
  before: Side,
  after: Side,
  subject: string,
  { strict = false, check = false }: CompareOptions,
): boolean {
  const idled = nodeNames(after.design, findIdledNodes(before, after)).join(", ");
  if (idled && strict) printToStderr(`${subject}: error: No traffic reaches ${idled}. Reconnect or remove each.`);
  else if (idled && check) printToStderr(`${subject}: warning: No traffic reaches ${idled}. --strict fails on this.`);
  return isRegression(before, after) || isInconclusive(before, after) || (strict && idled !== "");
}
