import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { schemaText } from "#src/io/schema/json-schema.ts";
import {
  everyKeyDesign,
  everySettingDesign,
  findUnusedKeys,
  requiredKeysDesign,
} from "#tests/support/design/key-coverage.ts";
import { connectClient } from "#tests/support/mcp/connect-client.ts";
import { fingerprintOf } from "./file-access.ts";

type Arguments = Readonly<Record<string, unknown>>;

const { client, folder } = await connectClient();
const { tools } = await client.listTools();
const ajv = new Ajv({ strictTypes: false });

const measured = { component: "api", measurements: [{ ratePerSecond: 10, meanMs: 40 }] };
const earlier = "web 10/s -> api -> cache";
/** Stands for the fingerprint of the call's file. */
const replaces = "current";

/** The arguments that change the fields of each tool's result. */
const modes: Readonly<Record<string, readonly Arguments[]>> = {
  find_parts: [{}, { words: "redis" }, { kind: "cache", detail: "parts" }, { kind: "connection" }],
  analyze_design: [{}, { detail: "parts", allRisks: true }, { load: 1000, scale: true }, { scenario: "sale" }],
  simulate_design: [{ seconds: 1 }, { seconds: 1, scenario: "sale" }],
  what_if: [
    {},
    { without: "db" },
    { spike: 1000, for: "1m" },
    { down: "db", slow: "api", for: "1m" },
    { swap: "db=DynamoDB" },
    { combinations: true },
    { question: "sale" },
  ],
  plan_instances: [{}, { load: 1000 }, { steps: true, load: 2 }, { step: 1, load: 2 }],
  calibrate_design: [measured, { ...measured, replaces }],
  save_design: [{ replaces }, { replaces, design: earlier }],
  read_design: [{}],
  edit_design: [{ text: "api x3" }, { text: "api x3", preview: true }, { text: 'proposal "New" { api x3 }' }],
  compare_designs: [{ before: earlier }, {}],
  export_design: [{ format: "txt" }, { format: "png" }, { format: "link" }, { out: "shop.mmd", overwrite: true }],
};

let fileCount = 0;

/** Calls a tool on a new copy of the design, because some tools overwrite it. */
async function callTool({ name, inputSchema }: (typeof tools)[number], design: object, mode: Arguments) {
  fileCount += 1;
  const file = `shop-${fileCount}.plimsoll.json`;
  const content = JSON.stringify(design);
  writeFileSync(join(folder, file), content);
  const args = {
    ...mode,
    ...(inputSchema.properties?.["file"] && { file }),
    ...("replaces" in mode && { replaces: fingerprintOf(content) }),
  };
  return client.callTool({ name, arguments: args });
}

test("lists the modes of every tool", () => {
  expect(Object.keys(modes)).toEqual(tools.map(({ name }) => name));
});

test("the designs cover the JSON Schema of design files", () => {
  const schema = JSON.parse(schemaText());
  const tables = Object.keys(schema.properties).filter((key) => schema.properties[key].type === "array");
  expect(Object.keys(requiredKeysDesign)).toEqual([...schema.required, ...tables]);
  expect(findUnusedKeys(schema, [everySettingDesign])).toEqual([]);
});

describe.each(tools)("$name matches its output schema", (tool) => {
  const { outputSchema, inputSchema } = tool;
  const matchesSchema = ajv.compile({ ...Object(outputSchema), additionalProperties: false });
  const ownModes = modes[tool.name] ?? [];
  const [plainMode = {}] = ownModes;
  const proposalModes = inputSchema.properties?.["proposal"] ? [{ ...plainMode, proposal: "More" }] : [];

  async function checkResult(design: object, mode: Arguments): Promise<void> {
    const { isError, content, structuredContent } = await callTool(tool, design, mode);
    expect(isError ? content : null).toBeNull();
    matchesSchema(structuredContent);
    expect(matchesSchema.errors).toBeNull();
  }

  describe.each([...ownModes, ...proposalModes])("with %j", (mode) => {
    test("for a design with no optional key", () => checkResult(requiredKeysDesign, mode));
    test("for a design with every optional key", () => checkResult(everyKeyDesign, mode));
  });

  // This design takes seconds to analyze, so it gets only one mode.
  test("for a design with every setting", () => checkResult(everySettingDesign, plainMode));
});
