import { type CallToolResult, fromJsonSchema, type JsonSchemaType, McpServer } from "@modelcontextprotocol/server";
import { serveStdio } from "@modelcontextprotocol/server/stdio";
import { checkOptions } from "#src/api/options.ts";
import { schemaText } from "#src/io/schema/json-schema.ts";
import { templates } from "#src/io/templates/templates.ts";
import formatPage from "../../docs/design-file.md?raw";
import manifest from "../../package.json" with { type: "json" };
import type { McpEnvironment } from "./file-access.ts";
import { inputs, type Tool, type ToolArguments, tools } from "./tools.ts";

/**
 * Maximum response length in characters. A full analysis is more than 10× longer and wouldn't fit in a conversation.
 */
const maxResponseChars = { summary: 4000, parts: 12_000 };

/** Serves MCP over standard input and output until the input closes. */
export function serveMcp(environment: McpEnvironment): void {
  serveStdio(() => createServer(environment));
}

export function createServer(environment: McpEnvironment): McpServer {
  const server = new McpServer({ name: manifest.name, version: manifest.version });
  for (const [name, tool] of Object.entries(tools)) {
    const properties = Object.fromEntries(tool.argumentNames.map((key) => [key, inputs[key]]));
    const inputSchema = fromJsonSchema<ToolArguments>({
      type: "object",
      properties,
      additionalProperties: false,
    } as JsonSchemaType);
    const annotations = { readOnlyHint: tool.writes !== true, openWorldHint: false };
    server.registerTool(name, { description: tool.description, inputSchema, annotations }, (args, { mcpReq }) =>
      callTool(tool, { ...args, signal: mcpReq.signal }, environment),
    );
  }
  const addResource = (
    name: string,
    description: string,
    read: () => string | Promise<string>,
    mimeType = "application/json",
  ) =>
    server.registerResource(name, `plimsoll://${name}`, { description, mimeType }, async ({ href }) => ({
      contents: [{ uri: href, mimeType, text: await read() }],
    }));
  addResource("format", "Design file format reference", () => formatPage, "text/markdown");
  addResource("schema", "JSON Schema for design files (large)", schemaText);
  for (const { id, summary, load } of templates) addResource(`templates/${id}`, summary, load);
  return server;
}

async function callTool({ handler }: Tool, args: ToolArguments, environment: McpEnvironment): Promise<CallToolResult> {
  const textContent = (text: string) => ({
    type: "text" as const,
    text: truncate(text, args.detail === "parts" ? maxResponseChars.parts : maxResponseChars.summary),
  });
  try {
    checkOptions(args);
    const { lines, png } = await handler(args, environment);
    const images =
      png == null ? [] : [{ type: "image" as const, mimeType: "image/png", data: Buffer.from(png).toString("base64") }];
    return { content: [textContent(lines.join("\n")), ...images] };
  } catch (error) {
    return { isError: true, content: [textContent(error instanceof Error ? error.message : String(error))] };
  }
}

function truncate(text: string, length: number): string {
  if (text.length <= length) return text;
  const suffix = "\n… Truncated. Use the CLI for the full output.";
  return text.slice(0, length - suffix.length).replace(/\n[^\n]*$/, "") + suffix;
}
