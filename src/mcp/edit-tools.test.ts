import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { connectClient } from "#tests/support/mcp/connect-client.ts";
import { loadDesignArgument } from "./load-design.ts";

const { client, folder } = await connectClient();
const contentOf = (file: string): string => readFileSync(join(folder, file), "utf8");

async function callTool(name: string, args: Record<string, unknown>): Promise<string> {
  const result = await client.callTool({ name, arguments: args });
  expect(result).not.toMatchObject({ isError: true });
  return JSON.stringify(result);
}

test("edit_design changes only the affected lines of a text file", async () => {
  const file = "shop.line.txt";
  const text = "\ufeff# Shop\r\nweb 0.1k/s  ->  api x2\r\n\r\n# Storage\r\napi->pg\r\n";
  writeFileSync(join(folder, file), `${text}api -> mailer\r\n`);
  await callTool("edit_design", { file, text: "api x8", remove: ["mailer"] });
  expect(contentOf(file)).toBe(text.replace("x2", "x8"));
  expect(await callTool("edit_design", { file, text: "api x8" })).toContain("already matches");
});

test("a design file's wording follows an edit, and stays out of responses", async () => {
  const file = "shop.plimsoll.json";
  const { design } = loadDesignArgument({ design: "web 100/s -> api x2 -> pg" }, folder);
  const text = { lines: ["web 100/s -> api x2 -> pg", "# Ask legal"] };
  writeFileSync(join(folder, file), printDesignFile({ ...design, text }));
  expect(await callTool("edit_design", { file, text: "api -> redis", remove: ["PostgreSQL"] })).not.toContain("legal");
  expect(JSON.parse(contentOf(file)).text).toEqual({ lines: ["web 100/s -> api x2", "api -> Redis", "# Ask legal"] });
  for (const name of ["read_design", "compare_designs"]) expect(await callTool(name, { file })).not.toContain("legal");
});

test("edit_design and save_design keep a design file's comments", async () => {
  const file = "commented.plimsoll.json";
  const { design } = loadDesignArgument({ design: "web 100/s -> api x2" }, folder);
  writeFileSync(join(folder, file), printDesignFile(design).replace('"nodes": [', "$& // From May"));
  const response = await callTool("edit_design", { file, text: "api x8" });
  await callTool("save_design", { file, replaces: /fingerprint: (\w+)/.exec(response)?.[1] });
  expect(contentOf(file)).toMatch(/"nodes": \[ \/\/ From May\n.*"instances": 8/s);
});

test.each(["idea.line.txt", "idea.plimsoll.json"])("edit_design leaves an edit as a proposal in %s", async (file) => {
  const sketch = "web 100/s -> api x2 -> pg\n";
  const { design } = loadDesignArgument({ design: sketch }, folder);
  writeFileSync(join(folder, file), file.endsWith(".txt") ? sketch : printDesignFile(design));
  await callTool("edit_design", { file, text: "api -> redis", proposal: "Add cache", note: "Reads are slow." });
  const response = await callTool("edit_design", { file, text: "api x8", proposal: "add cache" });
  const stored = loadDesignArgument({ file }, folder).design;
  expect(JSON.stringify(JSON.parse(response).structuredContent.changes)).toContain("Redis");
  expect([...stored.nodes.values()]).toEqual([...design.nodes.values()]);
  const block = ['proposal "Add cache" {', 'note "Reads are slow."', "API x8", "API -> Redis"].join("\n  ");
  expect(await callTool("read_design", { file })).toContain(JSON.stringify(block).slice(1, -1));
});
