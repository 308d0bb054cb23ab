import { resolve } from "node:path";
import { isFolder } from "#src/disk/find-input-files.ts";
import { serveMcp } from "#src/mcp/server.ts";
import { defaultPort } from "#src/server/startup.mjs";
import { InvalidInputError } from "./cli-errors.ts";
import { writePdf } from "./render/pdf.ts";
import { writePng } from "./render/png.ts";
import { renderImage } from "./render-command.ts";
import { writeOutput } from "./write-output.ts";

export function runMcpCommand(folder = "."): void {
  if (!isFolder(resolve(folder)))
    throw new InvalidInputError([`${folder}: $: can't open the folder; expected an existing folder`]);
  serveMcp({
    folder: resolve(folder),
    editorUrl: `http://localhost:${defaultPort}/`,
    write: writeOutput,
    renderImage,
    writePdf,
    rasterize: (svg) =>
      writePng(svg, 1).catch((error: unknown) => (error instanceof InvalidInputError ? null : Promise.reject(error))),
  });
}
