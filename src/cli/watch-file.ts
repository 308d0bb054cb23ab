import { randomBytes } from "node:crypto";
import { statSync } from "node:fs";
import type { RequestListener } from "node:http";
import { kindDirectory } from "#library/catalog.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { identifyFile } from "#src/io/files/identify-file.ts";
import { withoutProse } from "#src/io/text-syntax/detect-sketch.ts";
import { InvalidInputError } from "./cli-errors.ts";
import { createFileEndpoint } from "./file-endpoint.ts";
import { readBytes, readDesign } from "./read-design.ts";

/** Returns the server's options for `open --watch`. Throws unless the editor can both read and write the file. */
export async function watchFile(file = ""): Promise<{ fragment: string; fileEndpoint: RequestListener }> {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new InvalidInputError(["--watch needs an existing file, such as shop.plimsoll.json or shop.line.txt"]);
  const unsupported = new InvalidInputError([
    `${file}: $: --watch can't save to this format; expected a design file or only text syntax (to get one, run plimsoll convert)`,
  ]);
  const { source, format } = identifyFile({ path: file, bytes: readBytes(file) });
  if (format !== null || /^\s*</.test(source?.text ?? "")) throw unsupported;
  // Reports an invalid file as every other command does.
  await readDesign(file);
  if (source === null) throw unsupported;
  const isText = !readDesignFile(source.text, kindDirectory).ok;
  // Other commands skip the sentences around a sketch, but the text pane would read them as components.
  if (isText && !/\.line\.txt$/i.test(file) && withoutProse(source.text).proseLines.length > 0) throw unsupported;
  const token = randomBytes(16).toString("hex");
  return { fragment: `#/watch/${token}`, fileEndpoint: createFileEndpoint(file, isText, token) };
}
