// @vitest-environment dom
import { act } from "@testing-library/react";
import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { waitForState } from "#src/editor/session/wait-for-state.ts";
import { setShareExtra, sharedDesign } from "#src/editor/shared/shared-design.ts";
import { buildReport } from "#src/io/report/build-report.ts";
import { buildProposalDiagram } from "#src/io/report/report-diagram.ts";
import { buildProposalReport } from "#src/io/report/sections/proposals.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { markdownOf } from "#tests/support/io/report.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { compareForReport } from "./compare-for-report.ts";
import { sharedReportContext } from "./report-context.ts";

test("a report compares the shared proposals at the slider's load, whether or not one is open", async () => {
  const design = sketchFrom(
    'users 100/s -> api -> pg\nproposal "Add cache" { api -> redis }\nproposal "Grow" { api x9 }',
  );
  const { session } = await renderEditor(design, { analyses: ["exportedComparison"] });
  const build = () =>
    act(async () => {
      await waitForState(session, ({ report, load, reportRevision, modelRevision }) => {
        return report?.load === load && reportRevision === modelRevision;
      });
      const comparisons = await compareForReport(session, sharedDesign(session));
      const context = sharedReportContext(session, false) ?? expect.unreachable();
      const { blocks, title } = buildReport({ ...context, comparisons });
      return { title, text: markdownOf(blocks), loadLabel: comparisons?.[0]?.loadLabel };
    });

  act(() => setShareExtra(session, "proposals", true));
  const atPeak = await build();
  expect(atPeak.text).toMatch(/## Proposals.*### Add cache.*### Grow/s);

  const comparisons = await compareForReport(session, sharedDesign(session));
  const { blocks } = buildProposalReport({ design: session.getStored(), catalog, writtenOn: "", comparisons });
  expect(markdownOf(blocks)).toMatch(/Max throughput.*## Current design.*## Add cache.*## Grow/s);
  expect(blocks.filter(({ type }) => type === "pictures")).toHaveLength(3);

  const [cacheId = ""] = session.getStored().proposals.keys();
  act(() => session.openProposal(cacheId));
  act(() => session.setLoad(5));
  const opened = await build();
  expect(opened.title).toMatch(/^Add cache \(proposal for /);
  expect(opened.text).toContain("### Grow");
  const loads = (await compareForReport(session, sharedDesign(session)))?.[0]?.baselineLoads;
  const diagramOf = (shown: typeof loads) =>
    buildProposalDiagram({ design: session.getStored(), catalog }, null, shown ?? null);
  expect(diagramOf(loads)?.svg).toContain("req/s");
  expect(diagramOf(null)?.svg).not.toContain("req/s");
  const rateOf = (label = ""): number => Number(label.replace(/\D/g, ""));
  expect(rateOf(opened.loadLabel) / rateOf(atPeak.loadLabel)).toBe(5);

  act(() => session.openProposal(null));
  act(() => setShareExtra(session, "proposals", false));
  expect((await build()).text).not.toMatch(/Add cache|Grow\b/);
});
