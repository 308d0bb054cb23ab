// @vitest-environment dom
import { screen, within } from "@testing-library/react";
import { expect, test } from "vitest";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { sketchFrom } from "#tests/support/sketches.ts";
import { ComparisonSlide } from "./comparison-slide.tsx";
import { ProposalSummary } from "./proposal-summary.tsx";
import { comparisonSlides } from "./slides.ts";

const current = "users 100/s -> api -> pg";
const stored = sketchFrom(`${current}
proposal "Add cache" {
  note "Reads repeat."
  api -> redis
}
proposal "Grow" { api x9 }`);
const whenCompared = { timeout: 30_000 };

test("only a design with proposals has a comparison slide", () => {
  expect([stored, sketchFrom(current)].map((design) => comparisonSlides(design).length)).toEqual([1, 0]);
});

test("a proposal's slide has its note and its result, and the last slide compares all proposals", async () => {
  const [proposal = expect.unreachable()] = stored.proposals.values();
  const children = (
    <>
      <ProposalSummary proposal={proposal} hasMetrics />
      <ComparisonSlide name="Comparison" />
    </>
  );
  await renderEditor(stored, { analyses: ["exportedComparison"], children });
  expect(screen.getByText("Reads repeat.")).toHaveTextContent("Why: Reads repeat.");
  const headline = await screen.findByText(/Add cache.*\d/, { selector: "p" }, whenCompared);
  const slide = within(screen.getByRole("region", { name: "Slide" }));
  const columns = await slide.findAllByRole("columnheader", {}, whenCompared);
  expect(columns.map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/^At 100/),
    "Current",
    "Add cache",
    "Grow",
  ]);
  expect(headline).toHaveTextContent(slide.getByText(/^Add cache.*\$/, { selector: "b" }).textContent);
  expect(slide.getByRole("row", { name: /^Monthly cost/ })).toHaveTextContent(/(\$\d.*){3}/);
});
