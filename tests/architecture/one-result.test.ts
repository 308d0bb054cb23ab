import { expect, test } from "vitest";
import { readProjectFile, sourceFiles } from "./project-files.ts";

const code = sourceFiles.filter((path) => /(?<!\.test)\.tsx?$/.test(path));

/** These produce the raw fields, compare them with measurements, or publish them in a released format. */
const rawReaders = /^src\/(?:analysis\/(?:compile|report|calibration|metrics\/simulation)|api|io\/formats\/csv)\//;

test("views can't reach the raw solver fields", () => {
  const readers = code.filter((path) => readProjectFile(path).includes("/solver-report.ts"));
  expect(readers).toContain("src/analysis/compile/analyze.ts");
  expect(readers.filter((path) => !rawReaders.test(path))).toEqual([
    "src/analysis/metrics/definitions/compared-metrics.ts",
  ]);
});

const fullComparison = /utilization\w*(?: \?\? \d\))? [<>]=? (?:1(?:\.0\d*)?|0\.99\d*)(?![\d.e_])/i;
const stateOwners = /^src\/core\/(?:engine\/|results\/component-state\.ts)/;

test.each(["node.demandUtilization >= 1", "(row?.utilization ?? 0) > 0.99", "utilizationAfter > 1.005"])(
  "%s is a second definition of overloaded",
  (line) => expect(line).toMatch(fullComparison),
);

test("only the engine and componentState compare a utilization with 100%", () => {
  const others = code.filter((path) => !stateOwners.test(path));
  expect(others.filter((path) => fullComparison.test(readProjectFile(path)))).toEqual([]);
});
