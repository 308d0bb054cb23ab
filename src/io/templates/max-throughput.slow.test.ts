import { expect, test } from "vitest";
import { maxThroughputOf, throughputDigits } from "#src/analysis/metrics/headline-metrics.ts";
import { roundDown } from "#src/core/util/precision.ts";
import { reportOf, templateDesign } from "#tests/support/io/sample-designs.ts";
import { templates } from "./templates.ts";

test("the stored max throughput of each template matches the analysis", { timeout: 300_000 }, async () => {
  const lines: string[] = [];
  for (const { id } of templates) {
    const report = reportOf(await templateDesign(id));
    const rate = maxThroughputOf(report);
    // A template that misses an SLO at any load has no max throughput to show.
    if (rate !== null && rate > 0)
      lines.push(`  ${/^\w+$/.test(id) ? id : `"${id}"`}: ${roundDown(rate, throughputDigits(report, rate))},`);
  }
  const source = [
    "/**",
    " * Max throughput in req/s by template ID, stored so that the home page doesn't have to analyze the templates. To",
    " * regenerate it, run `npx vitest run src/io/templates/max-throughput.slow.test.ts -u`.",
    " */",
    "export const maxThroughputByTemplate: Readonly<Record<string, number>> = {",
    ...lines,
    "};",
    "",
  ].join("\n");
  await expect(source).toMatchFileSnapshot("./max-throughput.ts");
});
