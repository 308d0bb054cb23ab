import { resolve } from "node:path";
import { test as base } from "@playwright/test";
import { readServedFiles } from "#src/server/served-files.mjs";
import { createStaticServer } from "#src/server/static-server.mjs";
import { root } from "../../scripts/lib/processes.mjs";
import type { Defer } from "./driver.ts";
import { launchBrowser, listen } from "./launch-browser.ts";
import { User } from "./user.ts";

/** Provides a user on the home page, in a new profile of the project's browser. */
export const test = base.extend<{ readonly defer: Defer; readonly user: User }>({
  async defer({ playwright: _ }, use) {
    const cleanups: (() => unknown)[] = [];
    await use((cleanup) => cleanups.unshift(cleanup));
    for (const cleanup of cleanups) await Promise.resolve().then(cleanup).catch(console.error);
  },
  async user({ defer }, use, { project }) {
    const files = readServedFiles(resolve(root, process.env["PLIMSOLL_E2E_FOLDER"] ?? "dist"));
    const port = await listen(createStaticServer(files), defer);
    const user = new User(await launchBrowser(project.name, defer));
    await user.open(`http://localhost:${port}/`);
    await use(user);
  },
});
