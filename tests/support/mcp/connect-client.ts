import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { afterAll } from "vitest";
import { createServer } from "#src/mcp/server.ts";

/** Connects to an MCP server for a temporary folder, until the file's tests end. Images and PDFs are empty. */
export async function connectClient(): Promise<{ readonly client: Client; readonly folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-mcp-"));
  const client = new Client({ name: "test", version: "1" });
  afterAll(async () => {
    await client.close();
    rmSync(folder, { recursive: true });
  });
  const render = async (): Promise<Uint8Array> => new Uint8Array();
  const server = createServer({
    folder,
    editorUrl: "http://localhost/",
    write: (path, content) => writeFileSync(path, content),
    rasterize: async () => null,
    renderImage: render,
    writePdf: render,
  });
  const [serverTransport, clientTransport] = InMemoryTransport.createLinkedPair();
  await server.connect(serverTransport);
  await client.connect(clientTransport);
  return { client, folder };
}
