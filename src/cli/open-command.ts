import { join } from "node:path";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { packDesignFile } from "#src/io/share-link/link.ts";
import { sharedHash } from "#src/io/share-link/shared-hash.ts";
import { serve } from "#src/server/serve.mjs";
import { exitWithParent } from "#src/server/startup.mjs";
import { InvalidInputError } from "./cli-errors.ts";
import type { ImportFlags } from "./import-options.ts";
import { readDesign } from "./read-design.ts";
import { print } from "./standard-streams.ts";
import { watchFile } from "./watch-file.ts";

/** Browsers don't open URLs that are much longer than this. */
const MAX_URL_LENGTH = 1_000_000;

interface OpenOptions extends ImportFlags {
  readonly port: number;
  readonly watch?: boolean;
  readonly rooms?: boolean;
  readonly origin?: string;
}

/** Serves the editor from the installed package, or from the `dist` build in a source checkout. */
export async function open(file: string | undefined, options: OpenOptions): Promise<void> {
  const checkout = process.env["PLIMSOLL_CHECKOUT"];
  const folder = checkout === undefined ? join(import.meta.dirname, "../editor") : join(checkout, "dist");
  const watched = options.watch && (await watchFile(file));
  const design = file === undefined || watched ? null : await readDesign(file, options);
  const fragment = design === null ? "" : sharedHash + packDesignFile(design, currentWording(design));
  if (fragment.length > MAX_URL_LENGTH)
    throw new InvalidInputError([
      `${file}: $: too large for a link; expected a smaller design (or drag the file into the editor)`,
    ]);
  exitWithParent();
  const errorMessage = await serve(folder, { ...options, fragment, log: print, ...watched });
  if (errorMessage !== null) throw new InvalidInputError([errorMessage]);
}
