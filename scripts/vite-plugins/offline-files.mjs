import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../lib/processes.mjs";
import { licenseFileName } from "./license-notices.mjs";

/**
 * Writes the editor's file list and fingerprint into the service worker. The worker script therefore changes with each
 * new version, which triggers the browser's update.
 * @returns {import("vite").Plugin}
 */
export function offlineFiles() {
  return {
    name: "plimsoll-offline-files",
    apply: "build",
    writeBundle({ dir = "" }, bundle) {
      const readPublicFile = (/** @type {string} */ name) => readFileSync(join(root, "public", name), "utf8");
      const unhashed = ["theme.js", "plimsoll.svg"];
      const files = [
        "./",
        ...unhashed,
        ...Object.keys(bundle)
          // The manual's screenshots load on demand, to keep the offline cache small.
          .filter((name) => name.startsWith("assets/") && !name.endsWith(".webp"))
          .sort(),
      ];
      const fingerprint = createHash("sha256")
        .update([...files, ...unhashed.map(readPublicFile)].join())
        .update(readFileSync(join(dir, "index.html")))
        .update(readFileSync(join(dir, licenseFileName)))
        .digest("hex");
      writeFileSync(
        join(dir, "service-worker.js"),
        `const build = ${JSON.stringify({ fingerprint, files, licenses: licenseFileName })};\n${readPublicFile("service-worker.js")}`,
      );
    },
  };
}
