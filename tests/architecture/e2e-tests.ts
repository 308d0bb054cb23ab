import { isE2eTest } from "../../scripts/lib/test-files.mjs";
import { projectFiles, readProjectFile } from "./project-files.ts";
import { dottedName, nodeAt, nodesAt, parse, walk } from "./syntax.ts";

export interface E2eTest {
  readonly title: string;
  /** True if the test is tagged `@prove`. */
  readonly isExcludedFromCi: boolean;
  readonly scansAccessibility: boolean;
}

export const e2eFiles: readonly string[] = projectFiles.filter(isE2eTest).sort();

/** Finds the tests of a Playwright file without running it. */
export function findE2eTests(file: string, text: string = readProjectFile(file)): readonly E2eTest[] {
  const tests: E2eTest[] = [];
  const testNames = new Set<string | null>(["test", ...(text.match(/\w+(?= = test\.extend)/g) ?? [])]);
  walk(parse(file, text).program, (node) => {
    if (node.type !== "CallExpression" || !testNames.has(dottedName(nodeAt(node, "callee")))) return;
    const [title = "", options = "", body] = nodesAt(node, "arguments").map(({ start, end }) => text.slice(start, end));
    tests.push({
      title: title.slice(1, -1),
      isExcludedFromCi: body !== undefined && options.includes('"@prove"'),
      scansAccessibility: /expect(?:Accessible|NoViolations)\(/.test(body ?? options),
    });
  });
  return tests;
}
