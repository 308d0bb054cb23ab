import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, InMemoryTransport } from "@modelcontextprotocol/client";
import { afterAll } from "vitest";
import type { Renderers } from "#src/api/export-design.ts";
import { createServer } from "#src/mcp/server.ts";

const renderNothing = async (): Promise<Uint8Array> => new Uint8Array();

/** Connects to an MCP server for a temporary folder, until the file's tests end. By default, images and PDFs are empty. */
export async function connectClient(
  renderers: Renderers = { renderImage: renderNothing, writePdf: renderNothing },
): Promise<{ readonly client: Client; readonly folder: string }> {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-mcp-"));
  const client = new Client({ name: "test", version: "1" });
  afterAll(async () => {
    await client.close();
    rmSync(folder, { recursive: true });
  });
  const server = createServer({
    folder,
    editorUrl: "http://localhost/",
    write: (path, content) => writeFileSync(path, content),
    rasterize: async () => null,
    ...renderers,
  });
  const [serverTransport, clientTransport] = InMemoryTransport.createLinkedPair();
  await server.connect(serverTransport);
  await client.connect(clientTransport);
  return { client, folder };
}
