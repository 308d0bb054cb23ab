import { availableParallelism } from "node:os";
import react from "@vitejs/plugin-react";
import type { Plugin } from "vite";
import { defineConfig } from "vitest/config";
import { compileHints } from "./scripts/vite-plugins/compile-hints.mjs";
import { constantImports } from "./scripts/vite-plugins/constant-imports.mjs";
import { hostedModels } from "./scripts/vite-plugins/hosted-models.mjs";
import { kernelBinary } from "./scripts/vite-plugins/kernel.mjs";
import { licenseNotices } from "./scripts/vite-plugins/license-notices.mjs";
import { listLogoTerms, logoArtwork } from "./scripts/vite-plugins/logos.mjs";
import { offlineFiles } from "./scripts/vite-plugins/offline-files.mjs";
import { omitSymbolFont } from "./scripts/vite-plugins/omit-symbol-font.mjs";
import { preloadLists } from "./scripts/vite-plugins/preload-lists.mjs";
import { sharedWorkers } from "./scripts/vite-plugins/shared-workers.mjs";
import { startupChunks } from "./scripts/vite-plugins/startup-chunks.mjs";
import { templateThumbnails } from "./scripts/vite-plugins/template-thumbnails.mjs";
import { testCache } from "./scripts/vite-plugins/test-cache.mjs";
import { unpackedFonts } from "./scripts/vite-plugins/unpacked-fonts.mjs";
import { metaPolicy } from "./src/server/security-headers.mjs";
import { ComponentsFirstSequencer } from "./tests/support/dom/sequencer.ts";
import { isFullSize } from "./tests/support/sample-size.ts";

/** Adds the content security policy to the built page as a meta tag, so that it applies on any static host. */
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

/**
 * Keeps top-level `const` declarations, which V8 can constant-fold, unlike `var`. This makes the JavaScript build of
 * the simulator 20% faster.
 */
const rolldownOptions = {
  optimization: { inlineConst: true },
  output: { topLevelVar: false },
  // Plugin timings depend on the machine. React Flow's dependencies have directives for the React Compiler only.
  checks: { bundlerTimings: false, moduleLevelDirective: false },
};

const licenses = licenseNotices(listLogoTerms);

const allTests = ["{src,component-library,scripts,tests}/**/*.test.{ts,tsx}"];
const slowTests = [
  "tests/slow/**/*.test.ts",
  "{src,component-library,scripts,tests}/**/*.slow.test.ts",
  // A component test renders the editor's panes, which takes a few seconds.
  "src/**/*.test.tsx",
];
/** More seeds for a test that CI runs. Only `npm run prove` runs them, unless a filter names the file. */
const fullSizeOnlyTests = ["tests/slow/random-designs-second-half.test.ts"];
const excludedByTier: Record<string, string[]> = { fast: slowTests, slow: fullSizeOnlyTests };
const testsByTier: Record<string, string[]> = { slow: slowTests, bench: ["tests/bench/*.bench.ts"] };
/** The test and benchmark scripts set "fast", "slow", or "bench". Without it, all tests run. */
const tier = process.env.PLIMSOLL_TESTS ?? "";

export default defineConfig({
  root: "src",
  base: "./",
  publicDir: "../public",
  plugins: [
    react(),
    contentSecurityPolicy(),
    kernelBinary(),
    hostedModels(),
    logoArtwork(),
    licenses.write,
    templateThumbnails(),
    unpackedFonts(),
    omitSymbolFont(),
    startupChunks(),
    preloadLists(),
    compileHints(),
    constantImports(),
    testCache(),
    offlineFiles(),
    sharedWorkers([
      "analysis",
      "read-backup",
      "import",
      "interview",
      "lesson",
      "simulation",
      "animation",
      "calibration",
      "layout",
    ]),
  ],
  build: {
    outDir: "../dist",
    emptyOutDir: true,
    assetsInlineLimit: 0,
    // The oldest supported browsers, as in README.md.
    target: ["chrome146", "firefox147", "safari26.4"],
    chunkSizeWarningLimit: 1_500,
    rolldownOptions: {
      ...rolldownOptions,
      input: ["index", "embed"].map((page) => `${import.meta.dirname}/src/${page}.html`),
    },
  },
  server: { fs: { allow: [".."] } },
  worker: {
    format: "es",
    plugins: () => [kernelBinary(), hostedModels(), unpackedFonts(), licenses.collect()],
    rolldownOptions,
  },
  test: {
    root: ".",
    include: testsByTier[tier] ?? allTests,
    exclude: excludedByTier[tier] ?? [],
    setupFiles: ["tests/support/seed-properties.ts"],
    environment: "node",
    // A component test selects this environment in its first line.
    alias: { "vitest-environment-dom": `${import.meta.dirname}/tests/support/dom/environment.ts` },
    sequence: { sequencer: ComponentsFirstSequencer },
    pool: "threads",
    isolate: false,
    // Use every core. The default leaves one idle, which is half of a two-core machine.
    maxWorkers: availableParallelism(),
    // These timeouts only catch hangs. They're generous because a shared machine can be five times slower.
    testTimeout: isFullSize ? 3_600_000 : 180_000,
    hookTimeout: 180_000,
  },
});
