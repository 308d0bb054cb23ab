import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { compare, readDesign } from "#src/api/api.ts";
import { connectClient } from "#tests/support/mcp/connect-client.ts";

const { client, folder } = await connectClient();
const sketch = "users 3k/s -> api x2 -> postgres\n";
const moreInstances = { proposal: "more", changes: [{ type: "changed", text: "API: 2 → 4 instances" }] };

async function callTool(name: string, args: Record<string, unknown>): Promise<Record<string, unknown>> {
  const { isError, content, structuredContent } = await client.callTool({ name, arguments: args });
  if (isError) throw new Error(content.map((item) => (item.type === "text" ? item.text : "")).join());
  return Object(structuredContent);
}

let fileCount = 0;

function writeDesign(text: string, extension = "line.txt"): string {
  fileCount += 1;
  const file = `shop-${fileCount}.${extension}`;
  writeFileSync(join(folder, file), extension === "line.txt" ? text : JSON.stringify(readDesign(text)));
  return file;
}

test.each([{}, { proposal: "Cache" }])("analyze_design lists a proposal that has no note, with %o", async (args) => {
  const file = writeDesign('users 500/s -> api -> postgres\nproposal "Cache" { api -> redis }\n');
  const { proposals } = await callTool("analyze_design", { file, ...args });
  expect(proposals).toEqual([{ id: "cache", name: "Cache" }]);
});

test.each([
  ["analyze_design", {}],
  ["simulate_design", { seconds: 1 }],
  ["what_if", {}],
  ["what_if", { down: "PostgreSQL", for: "1m" }],
  ["plan_instances", { load: 4 }],
  ["read_design", {}],
  ["export_design", { format: "mmd" }],
])("%s with %o describes a proposal as it does the same design", async (name, args) => {
  const design = 'users 500/s -> api -> postgres\nproposal "Cache" { api -> redis }\n';
  const exported = await callTool("export_design", { design, proposal: "Cache", format: "json" });
  const expected = await callTool(name, { design: exported["content"], ...args });
  expect(await callTool(name, { design, proposal: "Cache", ...args })).toMatchObject(expected);
  expect(await callTool(name, { design, ...args })).not.toEqual(expected);
});

describe("compare_designs", () => {
  test.each(["line.txt", "plimsoll.json"])("shows the proposal that the last edit changed in *.%s", async (type) => {
    const file = writeDesign(`${sketch}proposal "More" { api x3 }\nproposal "Cache" { api -> redis }\n`, type);
    const edited = await callTool("edit_design", { file, text: "api x4", proposal: "More" });
    const expected = { ...moreInstances, metrics: edited["metrics"] };
    expect(edited).toMatchObject(moreInstances);
    expect(await callTool("compare_designs", { file })).toMatchObject({ ...expected, warnings: [] });
    expect(await callTool("compare_designs", { file, proposal: "More" })).toMatchObject(expected);
  });

  test("shows the current design after an edit to it, unless a proposal is named", async () => {
    const file = writeDesign(`${sketch}proposal "More" { api x4 }\n`);
    await callTool("edit_design", { file, text: "api x3" });
    const lastEdit = await callTool("compare_designs", { file });
    expect(lastEdit).not.toHaveProperty("proposal");
    expect(lastEdit["changes"]).toContainEqual({ type: "changed", text: "API: 2 → 3 instances" });
    const { changes } = await callTool("compare_designs", { file, proposal: "More" });
    expect(changes).toEqual([{ type: "changed", text: "API: 3 → 4 instances" }]);
  });

  test("compares a design that has no backup with its last proposal, and names the others", async () => {
    const design = `${sketch}proposal "Cache" { api -> redis }\nproposal "More" { api x4 }\n`;
    const warnings = [expect.stringContaining('proposal "Cache"')];
    expect(await callTool("compare_designs", { design })).toMatchObject({ ...moreInstances, warnings });
  });

  test("compares a proposal with an earlier design, as the library does", async () => {
    const before = sketch.replace("x2", "x1");
    const design = `${sketch}proposal "More" { api x4 }\n`;
    const { markdown: _, ...expected } = compare(readDesign(before), readDesign(design), { proposal: "More" });
    expect(expected.changes).toEqual([{ type: "changed", text: "API: 1 → 4 instances" }]);
    expect(await callTool("compare_designs", { design, before, proposal: "More" })).toMatchObject(expected);
  });

  test("rejects an unknown proposal, and a design with nothing to compare", async () => {
    const design = `${sketch}proposal "More" { api x4 }\n`;
    await expect(callTool("compare_designs", { design, proposal: "Less" })).rejects.toThrow('one of "More"');
    await expect(callTool("compare_designs", { design: sketch })).rejects.toThrow("no backup or proposals");
  });
});

test.each(["line.txt", "plimsoll.json"])("edit_design saves a proposal that changes nothing in *.%s", async (type) => {
  const file = writeDesign(sketch, type);
  const edited = await callTool("edit_design", { file, text: "api x2", proposal: " Same " });
  expect(edited).toMatchObject({ proposal: "same", changes: [], isSaved: true });
});
