import { exportExtensions } from "#src/api/export-design.ts";
import { defaultDuration } from "#src/api/options.ts";
import { tableNames } from "#src/io/formats/formats.ts";
import { loadTestToolList } from "#src/io/load-tests/load-test.ts";
import { linkExtras } from "#src/io/outgoing-design.ts";
import { paperSizes } from "#src/io/report/page-layout.ts";
import { imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";
import { field, strings } from "./outputs.ts";

const oneOrMoreStrings = [{ type: "string" }, { type: "array", items: { type: "string" } }];

const choice = (values: readonly string[], description: string) => ({ type: "string", enum: values, description });
const either = (type: string, other: string, description: string) => ({
  anyOf: [{ type }, { type: other }],
  description,
});

/** The JSON Schema of every tool argument. */
export const inputs = {
  design: either(
    "object",
    "string",
    "A design as JSON (see the plimsoll://format resource), the content of a file to import, or text syntax (see plimsoll://syntax), such as: web 1k/s -> lb -> api x4 -> redis, pg",
  ),
  file: field(
    "string",
    "Path inside the server's folder to a design file, or to a file or folder to import (Compose, Kubernetes, Terraform, traces, or a diagram). For save_design, the file to write. edit_design needs a *.plimsoll.json or *.line.txt file.",
  ),
  rate: field("number", "Peak requests per second for an imported file"),
  samplingRate: field("number", "Fraction of requests traced (default: as recorded, or 1)"),
  page: either("integer", "string", "Page or environment to import, by name or from 1"),
  profiles: strings("Compose profiles to enable"),
  with: strings("Paths to more files to merge into an import, such as an override or traces"),
  load: field("number", "Multiple of the peak load (default: 1, or 100 for a plan with steps)"),
  scenario: field("string", "ID or name of a scenario in the design"),
  proposal: field("string", "Name or ID of a proposal to use instead of the current design"),
  detail: choice(
    ["summary", "parts"],
    "Use `parts` to include every component and risk, or every setting with its source",
  ),
  words: field("string", "Search terms, such as redis or queue"),
  kind: field("string", 'ID of a component type, or "connection" for connection settings'),
  seed: field("integer", "Random seed; the same seed gives the same results (default: 1)"),
  seconds: {
    type: "number",
    maximum: 60,
    description: "Simulated seconds per run (default: depends on the design)",
  },
  without: field("string", "ID or name of the component, zone, or region that fails (default: each one in turn)"),
  spike: field("number", "Multiple of the traffic during a spike. Combines with down and slow."),
  down: {
    anyOf: oneOrMoreStrings,
    description:
      'ID or name of a component, zone, region, or connection that fails for a time. "api=2" fails two instances.',
  },
  slow: { anyOf: oneOrMoreStrings, description: 'ID or name of a component that is 10× slower. "db=3" is 3× slower.' },
  for: field("string", `Duration of spike, down, and slow, such as 90s or 2h (default: ${defaultDuration})`),
  swap: field("string", 'A component and its new product, machine, or billing mode, such as "db=DynamoDB provisioned"'),
  combinations: field("boolean", "Find the most likely pairs of failures that miss an SLO"),
  question: field("string", "ID or name of a saved scenario to answer"),
  headroom: field("number", "Fraction of spare capacity per component (default: 0.3)"),
  steps: field(
    "boolean",
    "Plan architecture changes too, such as caches, replicas, and shards, as steps from today's load",
  ),
  step: { type: "integer", minimum: 1, description: "Number of a step whose design file to return. Implies steps." },
  results: strings(`Paths to results of ${loadTestToolList}`),
  measurements: {
    type: "array",
    items: { type: "object" },
    description: 'One entry per load, such as { "ratePerSecond": 800, "p50Ms": 12, "p99Ms": 90 }',
  },
  component: field("string", "ID or name of the component that was measured"),
  journey: field(
    "string",
    "ID or name of the journey that was measured (default: the busiest), to draw as a sequence diagram, or to spike alone",
  ),
  adjust: field("string", "ID or name of the component to fit for a journey (default: inferred)"),
  endpoint: field("string", "Use only the results' requests to this endpoint"),
  instances: field("integer", "Number of the component's instances in the test"),
  source: field("string", "Path to a file or folder to import and save, instead of design"),
  theme: choice(imageThemes, "Color theme of the image (default: light)"),
  background: choice(imageBackgrounds, "Background of the image (default: white, or canvas if dark)"),
  title: either("string", "boolean", "Title of the image, or true for the design's name"),
  legend: field("boolean", "Add a legend to the image"),
  scale: field("boolean", 'Let auto-sized instance counts follow "load"'),
  allRisks: field("boolean", "Describe every risk in full, with the ID of its fix"),
  text: field(
    "string",
    'Changes in text syntax (see plimsoll://syntax), one per line, such as "api x8", "postgres with a standby", "api -> redis: timeout 50ms", or "api (queueLimit: 100)". Use names or IDs from read_design. A new name in a connection creates a component. To put it in a group, write "us-east-1 { api -> redis }". A journey block replaces its whole route.',
  ),
  remove: {
    anyOf: oneOrMoreStrings,
    description: 'IDs or names of components or journeys to remove, or connections such as "api -> redis"',
  },
  fixes: {
    anyOf: oneOrMoreStrings,
    description: "IDs or titles of fixes from analyze_design at the same load and scale",
  },
  note: field("string", 'The reason for the edit, saved with "proposal"'),
  preview: field("boolean", "Return the edit's effect without saving it"),
  before: either(
    "object",
    "string",
    "The earlier design, or its path (default: the file before its last edit or save)",
  ),
  out: field("string", "Path to write, such as shop.png. Its extension selects the format."),
  format: choice(
    [...exportExtensions.map((extension) => extension.slice(1)), "link"],
    'Format to return without "out": a file extension, or link (default: png)',
  ),
  overwrite: field("boolean", 'Replace "out" if it exists'),
  origin: field("string", "URL of the editor for a link (default: the local editor)"),
  view: field("string", "ID or name of a view to show in png, svg, drawio, or a link"),
  focus: field("string", "ID or name of a component or journey to limit the image to"),
  embedDesign: field(
    "boolean",
    "Embed the design, with what a view hides, in png, svg, html, pdf, drawio, or excalidraw, so that Plimsoll can open it",
  ),
  include: {
    type: "array",
    items: { type: "string", enum: linkExtras },
    description: "What to add to a link: the other proposals, all views with what they hide, or notes and rationale",
  },
  table: choice(tableNames, "Table to export as CSV (default: `parts`)"),
  full: field("boolean", "Add a scaling plan, failure analysis, and every setting to a report"),
  paper: choice(paperSizes, "Paper size of a report (default: a4)"),
  replaces: field(
    "string",
    "Fingerprint of the file to overwrite. Every response that reads a file includes its fingerprint.",
  ),
};

export type InputName = keyof typeof inputs;

/** The arguments of every tool that reads a design. */
export const designInputs = ["design", "file", "rate", "samplingRate", "page", "profiles", "with"] as const;

export const imageInputs = ["theme", "background", "title", "legend", "journey"] as const;
export const exportInputs = [
  "out",
  "format",
  "overwrite",
  "origin",
  "view",
  "focus",
  "embedDesign",
  "include",
  "table",
  "full",
  "paper",
] as const;
export const questionInputs = ["spike", "journey", "down", "slow", "for", "swap", "combinations", "question"] as const;
