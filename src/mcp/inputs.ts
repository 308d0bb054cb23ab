import { exportExtensions } from "#src/api/export-design.ts";
import { defaultDuration } from "#src/api/options.ts";
import { tableNames } from "#src/io/formats/formats.ts";
import { loadTestToolList } from "#src/io/load-tests/load-test.ts";
import { paperSizes } from "#src/io/report/page-layout.ts";
import { imageBackgrounds, imageThemes } from "#src/io/svg/image-options.ts";

const oneOrMoreStrings = [{ type: "string" }, { type: "array", items: { type: "string" } }];

/** The JSON Schema of every tool argument. */
export const inputs = {
  design: {
    anyOf: [{ type: "object" }, { type: "string" }],
    description:
      "A design as JSON (see the plimsoll://format resource), the content of a file to import, or text syntax (see plimsoll://syntax), such as: web 1k/s -> lb -> api x4 -> redis, pg",
  },
  file: {
    type: "string",
    description:
      "Path inside the server's folder to a design file, or to a file or folder to import (Compose, Kubernetes, Terraform, traces, or a diagram). For save_design, the file to write. edit_design needs a *.plimsoll.json or *.line.txt file.",
  },
  rate: { type: "number", description: "Peak requests per second for an imported file" },
  samplingRate: { type: "number", description: "Fraction of requests traced (default: as recorded, or 1)" },
  page: {
    anyOf: [{ type: "integer" }, { type: "string" }],
    description: "Page or environment to import, by name or from 1",
  },
  profiles: { type: "array", items: { type: "string" }, description: "Compose profiles to enable" },
  with: {
    type: "array",
    items: { type: "string" },
    description: "Paths to more files to merge into an import, such as an override or traces",
  },
  load: { type: "number", description: "Multiple of the peak load (default: 1, or 100 for a plan with steps)" },
  scenario: { type: "string", description: "ID or name of a scenario in the design" },
  detail: {
    type: "string",
    enum: ["summary", "parts"],
    description: "Use `parts` to include every component and risk, or every setting with its source",
  },
  words: { type: "string", description: "Search terms, such as redis or queue" },
  kind: { type: "string", description: 'ID of a component type, or "connection" for connection settings' },
  seed: { type: "integer", description: "Random seed; the same seed gives the same results (default: 1)" },
  seconds: {
    type: "number",
    maximum: 60,
    description: "Simulated seconds per run (default: depends on the design)",
  },
  without: {
    type: "string",
    description: "ID or name of the component, zone, or region that fails (default: each one in turn)",
  },
  spike: { type: "number", description: "Multiple of the traffic during a spike. Combines with down and slow." },
  down: {
    anyOf: oneOrMoreStrings,
    description:
      'ID or name of a component, zone, region, or connection that fails for a time. "api=2" fails two instances.',
  },
  slow: { anyOf: oneOrMoreStrings, description: 'ID or name of a component that is 10× slower. "db=3" is 3× slower.' },
  for: {
    type: "string",
    description: `Duration of spike, down, and slow, such as 90s or 2h (default: ${defaultDuration})`,
  },
  swap: {
    type: "string",
    description: 'A component and its new product, machine, or billing mode, such as "db=DynamoDB provisioned"',
  },
  combinations: { type: "boolean", description: "Find the most likely pairs of failures that miss an SLO" },
  question: { type: "string", description: "ID or name of a saved question to answer" },
  headroom: { type: "number", description: "Fraction of spare capacity per component (default: 0.3)" },
  steps: {
    type: "boolean",
    description: "Plan architecture changes too, such as caches, replicas, and shards, as steps from today's load",
  },
  step: { type: "integer", minimum: 1, description: "Number of a step whose design file to return. Implies steps." },
  results: {
    type: "array",
    items: { type: "string" },
    description: `Paths to results of ${loadTestToolList}`,
  },
  measurements: {
    type: "array",
    items: { type: "object" },
    description: 'One entry per load, such as { "ratePerSecond": 800, "p50Ms": 12, "p99Ms": 90 }',
  },
  component: { type: "string", description: "ID or name of the component that was measured" },
  journey: {
    type: "string",
    description:
      "ID or name of the journey that was measured (default: the busiest), to draw as a sequence diagram, or to spike alone",
  },
  adjust: { type: "string", description: "ID or name of the component to fit for a journey (default: inferred)" },
  endpoint: { type: "string", description: "Use only the results' requests to this endpoint" },
  instances: { type: "integer", description: "Number of the component's instances in the test" },
  source: { type: "string", description: "Path to a file or folder to import and save, instead of design" },
  theme: { type: "string", enum: imageThemes, description: "Color theme of the image (default: light)" },
  background: {
    type: "string",
    enum: imageBackgrounds,
    description: "Background of the image (default: white, or canvas if dark)",
  },
  title: {
    anyOf: [{ type: "string" }, { type: "boolean" }],
    description: "Title of the image, or true for the design's name",
  },
  legend: { type: "boolean", description: "Add a legend to the image" },
  scale: { type: "boolean", description: 'Let auto-sized instance counts follow "load"' },
  allRisks: { type: "boolean", description: "Describe every risk in full, with the ID of its fix" },
  text: {
    type: "string",
    description:
      'Changes in text syntax (see plimsoll://syntax), one per line, such as "api x8", "postgres with a standby", "api -> redis: timeout 50ms", or "api (queueLimit: 100)". Use names or IDs from read_design. A new name in a connection creates a component. To put it in a group, write "us-east-1 { api -> redis }". A journey block replaces its whole route.',
  },
  remove: {
    anyOf: oneOrMoreStrings,
    description: 'IDs or names of components or journeys to remove, or connections such as "api -> redis"',
  },
  fixes: {
    anyOf: oneOrMoreStrings,
    description: "IDs or titles of fixes from analyze_design at the same load and scale",
  },
  preview: { type: "boolean", description: "Return the edit's effect without saving it" },
  before: {
    anyOf: [{ type: "object" }, { type: "string" }],
    description: "The earlier design, or its path (default: the file before its last edit or save)",
  },
  out: { type: "string", description: "Path to write, such as shop.png. Its extension selects the format." },
  format: {
    type: "string",
    enum: [...exportExtensions.map((extension) => extension.slice(1)), "link"],
    description: 'Format to return without "out": a file extension, or link (default: png)',
  },
  overwrite: { type: "boolean", description: 'Replace "out" if it exists' },
  origin: { type: "string", description: "URL of the editor for a link (default: the local editor)" },
  view: { type: "string", description: "ID or name of a view to show in png, svg, or drawio" },
  focus: { type: "string", description: "ID or name of a component or journey to limit the image to" },
  table: { type: "string", enum: tableNames, description: "Table to export as CSV (default: `parts`)" },
  full: { type: "boolean", description: "Add failure analysis, costs, and every setting to a report" },
  paper: { type: "string", enum: paperSizes, description: "Paper size of a report (default: a4)" },
  replaces: {
    type: "string",
    description: "Fingerprint of the file to overwrite. Every response that reads a file includes its fingerprint.",
  },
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
  "table",
  "full",
  "paper",
] as const;
export const questionInputs = ["spike", "journey", "down", "slow", "for", "swap", "combinations", "question"] as const;
