import { availableParallelism } from "node:os";
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { defineConfig } from "vitest/config";
import { compileHints } from "./scripts/vite-plugins/compile-hints.mjs";
import { kernelBinary, kernelLicence } from "./scripts/vite-plugins/kernel.mjs";
import { offlineFiles } from "./scripts/vite-plugins/offline-files.mjs";
import { sharedWorkers } from "./scripts/vite-plugins/shared-workers.mjs";
import { unpackedFonts } from "./scripts/vite-plugins/unpacked-fonts.mjs";
import { metaPolicy } from "./src/server/security-headers.mjs";
import { isFullSize } from "./tests/support/sample-size.ts";

/** Writes the content security policy into the built page, so that it holds on any static host. */
function contentSecurityPolicy(): Plugin {
  return {
    name: "plimsoll-content-security-policy",
    apply: "build",
    transformIndexHtml: () => [
      {
        tag: "meta",
        attrs: { "http-equiv": "Content-Security-Policy", content: metaPolicy },
        injectTo: "head-prepend",
      },
    ],
  };
}

/** Constants stay constants: V8 folds them into the code, and reads variables anew each time. As a script the simulator is a fifth faster for it. */
const rolldownOptions = {
  optimization: { inlineConst: true },
  output: { topLevelVar: false },
  // How long plug-ins take says something about the machine, and nothing to who starts the app.
  checks: { bundlerTimings: false },
};

const licences = "third-party-licences.md";

const allTests = ["{src,component-library,scripts,tests}/**/*.test.{ts,tsx}"];
const slowTests = ["tests/slow/**/*.test.ts", "{src,component-library,scripts,tests}/**/*.slow.test.ts"];
/** `npm test` sets "fast" and `npm run test:slow` sets "slow". Without it, all tests run. */
const tier = process.env.PLIMSOLL_TESTS;

export default defineConfig({
  root: "src",
  base: "./",
  publicDir: "../public",
  plugins: [
    react(),
    contentSecurityPolicy(),
    kernelBinary(),
    kernelLicence(licences),
    unpackedFonts(),
    compileHints(),
    offlineFiles(),
    // Workers that simulate stay apart: the page would get their kernel with the few words of the protocol.
    sharedWorkers(["analysis", "read-backup", "interview"]),
  ],
  build: {
    outDir: "../dist",
    emptyOutDir: true,
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    target: "es2022",
    chunkSizeWarningLimit: 1_500,
    license: { fileName: licences },
    rolldownOptions: {
      ...rolldownOptions,
      input: ["index", "embed"].map((page) => `${import.meta.dirname}/src/${page}.html`),
    },
  },
  server: { fs: { allow: [".."] } },
  worker: { format: "es", plugins: () => [kernelBinary()], rolldownOptions },
  test: {
    root: ".",
    include: tier === "slow" ? slowTests : allTests,
    exclude: tier === "fast" ? slowTests : [],
    setupFiles: ["tests/support/seed-properties.ts"],
    environment: "node",
    pool: "threads",
    isolate: false,
    // By default one core stays idle: half of a machine with two.
    maxWorkers: availableParallelism(),
    // These end what hangs, and measure nothing: a machine that is shared may be five times slower.
    testTimeout: isFullSize ? 3_600_000 : 180_000,
    hookTimeout: 180_000,
  },
});
