import { expect, test } from "vitest";
import { anchorOf, loadManualPage } from "./load-manual-page.ts";

test.each([
  ["assistants", "mcp"],
  ["findings", "risks"],
  ["keys", "shortcuts"],
  ["parts", "components"],
  ["programs", "library"],
  ["together", "collaboration"],
  ["deploying", "self-hosting"],
  ["deployment", "machines"],
])("the released route to %s opens the page %s", async (released, current) => {
  const page = await loadManualPage(current);
  expect(page).not.toBeNull();
  expect(await loadManualPage(released)).toEqual(page);
});

test.each([
  ["cards", "Drawing", "Cards and logos"],
  ["cards#logos", "Drawing", "Logos"],
  ["entities-and-endpoints", "Journeys", "Entities and endpoints"],
  ["real-software", "Accuracy and likely ranges", "Predicted against measured"],
  ["routes", "Journeys", "Routes and sequence diagrams"],
  ["text-pane", "Text syntax", "Text pane"],
  ["import-formats", "Importing", "Import formats"],
  ["import-formats#drawio", "Importing", "draw.io"],
  ["load-test-formats", "Calibration", "Load test formats"],
  ["load-test-formats/caveats", "Calibration", "Caveats"],
  ["invite-a-friend", "Collaboration", "Invite a remote friend"],
  ["interview-evaluation", "Interview review and scoring", "How interview diagrams are evaluated"],
  ["architecture", "Plimsoll manual", "For contributors"],
  ["testing", "Plimsoll manual", "For contributors"],
  ["accuracy#first-scores", "Accuracy and likely ranges", "Guesses and advice"],
  ["storage#format-versions", "Upgrading", "Format versions"],
  ["storage#results-after-an-upgrade", "Upgrading", "Changed results in 1.1"],
  ["command-line#coverage", "Reading the analysis", "Coverage"],
  ["command-line#quotas-and-rate-limits", "Reading the analysis", "Quotas and rate limits"],
  ["command-line#slo-verdict-and-max-throughput", "Reading the analysis", "SLO verdict and max throughput"],
  ["command-line#scaling-plan", "Scaling plan", "Use the plan on the command line"],
  ["command-line#simulation-summary", "Simulation", "Simulation summary"],
])("the moved route %s opens %s at the section %s", async (route, title, heading) => {
  const page = await loadManualPage(route);
  expect(page).toMatchObject({ title, anchor: anchorOf(heading) });
  expect(page?.source).toContain(`# ${heading}\n`);
});

test("every page that was ever published still opens", async () => {
  const published = `README accuracy analysis architecture calibration cards collaboration command-line components
    deploying deployment design-file drawing entities-and-endpoints exports getting-started glossary importing inference
    interview-review interviews journeys json-outputs library load-balancers mcp models performance real-software risks
    routes scaling shards-and-replicas shortcuts simulation storage testing text-pane text-syntax views what-if`;
  for (const name of published.split(/\s+/)) expect(await loadManualPage(name), name).not.toBeNull();
  expect(await loadManualPage("nothing")).toBeNull();
});

test("links to sections of the same page and other pages become routes", async () => {
  const page = await loadManualPage("import-formats");
  expect(page?.source).toContain("](#/manual/importing/docker-compose)");
  expect(page?.source).toContain("](#/manual/models/cpu-limits)");
});
