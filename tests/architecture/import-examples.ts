export type AcceptedExample = readonly [file: string, code: string];
/** An import that must be rejected with an error that contains `message`. */
export type RejectedExample = readonly [file: string, code: string, message: string];

const util = "src/core/util/result.ts";
const utilTest = "src/core/util/result.test.ts";
const design = "src/core/design/document.ts";
const engine = "src/core/engine/model/station.ts";
const componentApi = "src/core/component-api/kind.ts";
const cache = "component-library/cache/definition.ts";
const catalog = "component-library/catalog.ts";
const compile = "src/analysis/compile/compile.ts";
const inference = "src/analysis/inference/infer.ts";
const metrics = "src/analysis/metrics/explain.ts";
const findings = "src/analysis/risks/rank.ts";
const io = "src/io/mermaid.ts";
const session = "src/editor/session/store.ts";
const workerClient = "src/editor/workers/client/start-worker.ts";
const workers = "src/editor/workers/analysis.ts";
const layoutWorker = "src/editor/workers/layout/layout.ts";
const storage = "src/editor/storage/database.ts";
const widget = "src/editor/widgets/button.tsx";
const uiStore = "src/editor/ui-store/ui-store.ts";
const componentViews = "src/editor/shared/kind-assets.ts";
const shared = "src/editor/shared/theme.ts";
const canvas = "src/editor/canvas/canvas.tsx";
const palette = "src/editor/palette/palette.tsx";
const backupModel = "src/features/backup/model/format.ts";
const interviewModel = "src/features/interview/model/rubric.ts";
const interviewState = "src/features/interview/state/candidate-session.ts";
const interviewStorage = "src/features/interview/storage/recordings.ts";
const interviewUi = "src/features/interview/ui/card.tsx";
const transport = "src/features/collaboration/transport/relay.ts";
const collaborationUi = "src/features/collaboration/ui/cursors.tsx";
const versionsUi = "src/features/versions/ui/history.tsx";
const app = "src/app/main.ts";
const cli = "src/cli/main.ts";

/** A fictional file tree, so that the examples keep working if real files move. */
export const exampleTree: ReadonlySet<string> = new Set([
  ...[util, utilTest, design, engine, componentApi, cache, catalog, compile, metrics, findings, io],
  ...[session, workerClient, workers, storage, widget, uiStore, componentViews, shared, canvas, palette],
  ...[backupModel, interviewModel, interviewState, interviewStorage, interviewUi, versionsUi, app],
  "component-library/cache/README.md",
  "component-library/cache/settings.ts",
  "component-library/queue/settings.ts",
  "src/editor/workers/analysis.worker.ts",
  "src/editor/palette/palette.css",
  "docs/manual.md",
  "package.json",
  "public/theme.js",
  "scripts/start.mjs",
  "tests/support/browser.mjs",
]);

function importOf(target: string): string {
  return `import { a } from "${target.replace(/^(src|tests)\//, "#$1/").replace(/^component-library\//, "#library/")}";`;
}

const testOf = (path: string): string => path.replace(/\.tsx?$/, ".test.ts");

export const rejectedImports: readonly RejectedExample[] = [
  // Every import syntax is checked.
  [util, importOf(design), "util may not import design"],
  [design, `import type { Station } from "../engine/model/station.ts";`, "design may not import engine"],
  [design, `import { type Station } from "#${engine}";`, "design may not import engine"],
  [engine, `export { compile } from "../../../analysis/compile/compile.ts";`, "engine may not import compile"],
  [engine, `export type * from "#${componentApi}";`, "engine may not import component-api"],
  [engine, `type Kind = import("#${componentApi}").Kind;`, "engine may not import component-api"],
  [componentApi, `import.meta.glob("#library/*/definition.ts");`, "component-api may not import component-types"],
  [compile, `await import("#library/catalog.ts");`, "compile may not import catalog"],
  [session, `new URL("../workers/analysis.worker.ts", import.meta.url);`, "session may not import workers"],
  ["src/editor/canvas/canvas.css", `@import "../palette/palette.css";`, "canvas may not import its sibling palette"],

  // Every import must resolve, and every file must be in a layer.
  [compile, `await import("#library/" + name + "/definition.ts");`, "the path is computed"],
  [compile, importOf("./missing.ts"), "doesn't exist"],
  ["src/index.html", `<script src="/missing.js"></script>`, "doesn't exist"],
  [catalog, `import.meta.glob("./*/definitions.ts");`, "matches no file"],
  [compile, importOf("#design/document.ts"), "unknown alias"],
  ["src/helpers/misc.ts", "export const a = 1;", "in no layer"],
  ["src/core/misc/misc.ts", "export const a = 1;", "in no layer"],
  ["src/features/interview/misc.ts", "export const a = 1;", "in no layer"],

  // Core, component library, and I/O
  [engine, importOf("valibot"), "engine may not use the package valibot"],
  [cache, importOf("../queue/settings.ts"), "cache may not import its sibling queue"],
  [cache, importOf("#library/queue/settings.ts"), "cache may not import its sibling queue"],
  [cache, importOf(componentViews), "component-types may not import component-views"],
  [cache, importOf("react"), "component-types may not use the package react"],
  [inference, importOf(metrics), "inference may not import derived"],
  [metrics, importOf(cache), "derived may not import component-types"],
  [metrics, importOf(io), "derived may not import io"],
  [metrics, importOf("../../../package.json"), "derived may not import package.json"],
  [io, importOf("node:fs"), "io may not use the package node:fs"],
  [io, importOf(backupModel), "io may not import feature-model"],

  // Editor
  [session, importOf(workers), "session may not import workers"],
  [session, importOf(uiStore), "session may not import ui-store"],
  [workerClient, importOf(session), "worker-client may not import session"],
  [workers, importOf(storage), "workers may not import storage"],
  [workers, importOf("dexie"), "workers may not use the package dexie"],
  [workers, importOf("elkjs"), "workers may not use the package elkjs"],
  [layoutWorker, importOf(workers), "workers/layout may not import its sibling workers"],
  [storage, importOf(workers), "storage may not import workers"],
  [widget, importOf(canvas), "widgets may not import panes"],
  [uiStore, importOf(shared), "ui-store may not import shared"],
  [shared, importOf(palette), "shared may not import panes"],
  [shared, importOf(cache), "shared may not import component-types"],
  [palette, importOf(canvas), "palette may not import its sibling canvas"],
  [palette, importOf("@xyflow/react"), "panes may not use the package @xyflow/react"],
  [canvas, importOf(storage), "panes may not import storage"],
  [canvas, importOf("../../../docs/manual.md"), "panes may not import docs/manual.md"],

  // The editor may not import a feature.
  [session, importOf(backupModel), "session may not import feature-model"],
  [storage, importOf(interviewStorage), "storage may not import feature-storage"],
  [shared, importOf(interviewState), "shared may not import feature-state"],
  [canvas, importOf(interviewUi), "panes may not import feature-ui"],
  [testOf(canvas), importOf(interviewModel), "panes may not import feature-model"],

  // Features
  [interviewModel, importOf(session), "feature-model may not import session"],
  [interviewModel, importOf(interviewState), "feature-model may not import feature-state"],
  [interviewModel, importOf("fflate"), "feature-model may not use the package fflate"],
  [backupModel, importOf(interviewModel), "the backup feature may not import the interview feature"],
  [transport, importOf(interviewState), "the collaboration feature may not import the interview feature"],
  [interviewState, importOf("react"), "feature-state may not use the package react"],
  [interviewState, importOf(widget), "feature-state may not import widgets"],
  [interviewState, importOf(storage), "feature-state may not import storage"],
  [interviewStorage, importOf("react"), "feature-storage may not use the package react"],
  [transport, importOf("react"), "feature-transport may not use the package react"],
  [transport, importOf(storage), "feature-transport may not import storage"],
  [interviewUi, importOf(interviewStorage), "feature-ui may not import feature-storage"],
  [interviewUi, importOf(canvas), "feature-ui may not import panes"],
  [collaborationUi, importOf(palette), "feature-ui may not import panes"],
  [transport, importOf(canvas), "feature-transport may not import panes"],
  [interviewUi, importOf(versionsUi), "interview may not import its sibling versions"],
  [interviewUi, importOf(app), "feature-ui may not import app"],

  // Entry points and tests
  [cli, importOf(widget), "cli may not import widgets"],
  [cli, importOf("../../scripts/start.mjs"), "cli may not import scripts/start.mjs"],
  [cli, importOf("../../tests/support/browser.mjs"), "only tests may import tests/"],
  [app, importOf("tests/support/browser.mjs"), "only tests may import tests/"],
  [util, importOf("./result.test.ts"), "only tests may import a test"],
  [util, importOf("vitest"), "util may not use the package vitest"],
  [utilTest, importOf(design), "util may not import design"],
  [testOf(interviewModel), importOf(session), "feature-model may not import session"],
];

/** Valid counterparts of the rejected imports. They catch a check that rejects everything. */
export const acceptedImports: readonly AcceptedExample[] = [
  [design, importOf(util)],
  [design, importOf("valibot")],
  [cache, importOf("./settings.ts")],
  [catalog, `import.meta.glob("./*/definition.ts", { eager: true });`],
  [inference, importOf(catalog)],
  [metrics, importOf(catalog)],
  [findings, importOf(metrics)],
  [io, importOf("../../package.json")],
  [workers, `new URL("./analysis.worker.ts", import.meta.url);`],
  [layoutWorker, importOf("elkjs")],
  [storage, importOf("dexie")],
  [storage, importOf(workerClient)],
  [uiStore, importOf(session)],
  [componentViews, `import.meta.glob("../../../component-library/*/README.md");`],
  [shared, importOf(uiStore)],
  [canvas, importOf(uiStore)],
  [canvas, importOf("../shared/theme.ts")],
  [canvas, importOf("@xyflow/react")],
  ["src/editor/manual/load-manual-page.ts", importOf("../../../docs/manual.md")],
  [interviewModel, importOf(io)],
  [interviewModel, importOf(backupModel)],
  [interviewState, importOf(session)],
  [interviewStorage, importOf(storage)],
  [interviewUi, importOf(interviewState)],
  [interviewUi, importOf(shared)],
  [collaborationUi, importOf(canvas)],
  [cli, importOf("node:fs/promises")],
  [cli, importOf(interviewModel)],
  [cli, `import manifest from "../../package.json" with { type: "json" };`],
  ["src/index.html", `<script src="/theme.js"></script><script type="module" src="/app/main.ts"></script>`],
  [app, importOf(storage)],
  [app, importOf(interviewUi)],
  [utilTest, importOf("vitest")],
  [utilTest, importOf("tests/support/browser.mjs")],
  [testOf(compile), importOf(catalog)],
];
