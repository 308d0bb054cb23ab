// @vitest-environment dom
import { act, screen, waitFor, within } from "@testing-library/react";
import { userEvent } from "@testing-library/user-event";
import { expect, test } from "vitest";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { proposalQuery } from "#src/editor/shared/comparison/comparison-query.ts";
import { showQuestion } from "#src/editor/ui-store/open-question.ts";
import { renderEditor } from "#tests/support/dom/render-editor.tsx";
import { expectText, fill, find } from "#tests/support/dom/user.ts";
import { sketchFrom } from "#tests/support/sketches.ts";

const shop = "users reads 1k/s -> api -> orders postgres (capacityPerSecond=2000)";
const press = async (name: string | RegExp): Promise<void> => userEvent.click(await find("button", name));

const columnNames = (): readonly string[] =>
  within(screen.getByRole("table", { name: "Comparison" }))
    .getAllByRole("columnheader")
    .map(({ textContent }) => textContent)
    .slice(1);

test("compares the open proposal at the slider's load, and accepts it with its note", async () => {
  const design = sketchFrom(`${shop}\nproposal "Add cache" { api -> redis }`);
  const { session } = await renderEditor(design, { analyses: ["comparison"] });
  expect(session.getState().comparison.progress).toBeNull();
  act(() => session.openProposal("add-cache"));
  const pane = await find("region", "Proposal comparison");
  await expectText(pane, /Add cache raises max throughput/);
  await expectText(await find("list", "Changes"), /Added: Redis.*\+\$\d/);

  act(() => session.setLoad(3));
  expect(pane).not.toHaveTextContent(/raises max throughput/);
  const tags = within(pane)
    .getAllByRole("heading")
    .map(({ tagName }) => tagName);
  expect(tags[0]).toBe("H3");
  expect(within(pane).getByText("Max throughput").closest("[inert]")).not.toBeNull();
  await expectText(pane, /Add cache handles 3,000.*The current design reaches 2,000/);

  const { result } = session.getState().comparison;
  await fill("Why", "Reads dominate.");
  expect(session.getState().comparison).toMatchObject({ progress: null, result });
  expect(pane).toHaveTextContent(/Add cache handles/);
  await press("Accept proposal");
  expect([...session.getStored().decisions.values()]).toMatchObject([{ because: "Reads dominate." }]);
  expect(screen.queryByRole("region", { name: "Proposal comparison" })).toBeNull();
});

test("always compares the open proposal, and lets the user choose the others", async () => {
  const blocks = [2, 3, 4, 5].map((count) => `proposal "P${count}" { api x${count} }`);
  const { session } = await renderEditor(sketchFrom([shop, ...blocks].join("\n")), { analyses: ["comparison"] });
  act(() => session.openProposal("p5"));
  await find("table", "Comparison");
  expect(columnNames()).toEqual(["Current", "P2", "P3", "P5"]);
  await userEvent.selectOptions(await find("combobox", "Compare with"), "P4");
  await find("columnheader", "P4");
  expect(columnNames()).toEqual(["Current", "P3", "P4", "P5"]);
});

test("explains an empty proposal, and lists a change that no longer applies", async () => {
  const { session, node } = await renderEditor(sketchFrom(`${shop}\nproposal "Resize" { api x4 }`));
  act(() => void session.keepAsProposal("Idea", session.getStored()));
  await find("heading", "“Idea” has no changes yet.");
  act(() => session.openProposal(null));
  act(() => void session.run("Remove", removeItems, { ids: [node("API").id] }));
  act(() => session.openProposal("resize"));
  await expectText(await find("list", "Changes that no longer apply"), /API/);
  expect((await find("region", "Proposal comparison")).textContent).toMatch(/^Changes that no longer apply/);
});

test("keeping or applying a fix at a higher load leaves the proposal's traffic and the slider", async () => {
  const { session } = await renderEditor(sketchFrom(shop), { analyses: ["fixes"] });
  const rates = () => [...session.getDesign().journeys.values()].map(({ ratePerSecond }) => ratePerSecond);
  act(() => session.setLoad(3));
  const fixes = await find("list", "Fixes");
  await userEvent.click(within(fixes).getByRole("button", { expanded: false }));
  expect(within(fixes).getByText(/Apply also sets the peak load to 3,000\sreq\/s\./)).toBeVisible();
  const { nodes } = session.getStored();
  await userEvent.click(within(fixes).getAllByRole("button", { name: /^Keep as proposal: / })[0] ?? fixes);
  expect(session.getState()).toMatchObject({ load: 3, proposalId: expect.any(String) });
  expect(session.getStored().nodes).toBe(nodes);
  expect(rates()).toEqual([1000]);

  act(() => session.setLoad(50));
  const kept = session.getDesign();
  const [apply] = within(await find("list", "Fixes")).getAllByRole("button", { name: /^Apply: / });
  expect(apply).not.toHaveAccessibleDescription(/peak load/);
  await userEvent.click(apply ?? fixes);
  expect(session.getDesign().nodes).not.toEqual(kept.nodes);
  expect([session.getState().load, ...rates()]).toEqual([50, 1000]);
});

test("a swap that's kept while a proposal is open starts from the current design", async () => {
  const design = sketchFrom(`${shop}\nproposal "Add cache" { api -> redis }`);
  const { session, node } = await renderEditor(design, { analyses: ["answer", "comparison"] });
  act(() => session.openProposal("add-cache"));
  act(() => showQuestion(session, { type: "swap", target: node("Orders Postgres").id, to: "DynamoDB" }));
  await find("table", "Comparison");
  expect(await find("region", "What if")).toHaveTextContent(/starts from the current design/);
  await press("Keep as proposal");
  expect(session.getStored().proposals.size).toBe(2);
  expect([...session.getDesign().nodes.values()].map(({ name }) => name)).toEqual(["Users", "API", "Orders DynamoDB"]);
  await expectText(await find("list", "Guarantees lost"), /Orders Postgres loses SQL joins/);
});

test("drops the previous design's results until the opened one has its own", async () => {
  const { session } = await renderEditor(sketchFrom(`${shop}\nproposal "Grow" { api x9 }`));
  for (const id of ["grow", null]) {
    await waitFor(() => expect(session.getState().report).not.toBeNull());
    act(() => session.openProposal(id));
    expect(session.getState()).toMatchObject({ headline: null, report: null });
  }
  await waitFor(() => expect(session.getState().report).not.toBeNull());
});

test("the cost tile has the table's digits, and accepting names what another proposal also changes", async () => {
  const blocks = ["Few", "More"].map((name, index) => `proposal "${name}" { api x${index + 3} }`);
  const design = sketchFrom([shop, "api -> big redis x40", ...blocks].join("\n"));
  const { session } = await renderEditor(design, { analyses: ["comparison"] });
  act(() => session.openProposal("few"));
  const costs = within(await find("row", /^Monthly cost/)).getAllByRole("cell");
  const [cost = "no cost"] = /\$\d+(,\d+)*/.exec(costs[1]?.textContent ?? "") ?? [];
  expect(session.getState().comparison.result?.value.costDigits).toBeGreaterThan(2);
  await waitFor(() => expect(screen.getByLabelText("Key metrics")).toHaveTextContent(cost));
  await press("Accept proposal");
  expect(session.getState().notice?.text).toMatch(/“More” now includes its changes\. Check API,/);
});

test("compares a proposal in a worker that has just analyzed the current design", async () => {
  const design = sketchFrom(`${shop}\nproposal "Grow" { api x9 }`);
  const { session } = await renderEditor(design, { analyses: ["fixes", "comparison"] });
  act(() => session.setLoad(3));
  await find("list", "Fixes");
  act(() => session.startBackgroundAnalysis(proposalQuery("comparison", session.getState(), ["grow"])));
  await waitFor(() => expect(session.getState().comparison.result?.value.options).toMatchObject([{ id: "grow" }]));
});
