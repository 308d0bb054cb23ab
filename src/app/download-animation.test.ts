import { expect, onTestFinished, test, vi } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { withLayout } from "#src/analysis/appearance/with-layout.ts";
import { setCollapsed } from "#src/core/design/collapse/set-collapsed.ts";
import { rasterize } from "#src/editor/export/rasterize.ts";
import { renderAnimation } from "#src/editor/workers/animation/render-animation.ts";
import { openSession } from "#tests/support/editor/session.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { downloadAnimation } from "./download-animation.ts";

// These steps need a browser.
vi.mock("#src/editor/export/rasterize.ts", () => ({ rasterize: vi.fn(async () => ({ png: new Blob() })) }));
vi.mock("#src/editor/workers/animation/render-animation.ts", () => ({
  renderAnimation: vi.fn(async () => new Blob()),
}));
vi.mock("#src/editor/shared/download.ts", () => ({ download: vi.fn(), fileName: vi.fn() }));

test("an animation keeps a collapsed group collapsed", async () => {
  const drawn = withLayout(sketchFrom("users 10/s -> api -> osprey\neu-west { osprey -> heron db }"));
  const group = drawn.nodes.get("osprey")?.parent ?? "";
  const { isContainer } = kindDirectory;
  const { session } = openSession(setCollapsed(drawn, { ids: [group], isCollapsed: true, isContainer }));
  vi.stubGlobal("createImageBitmap", async () => ({}));
  onTestFinished(() => void vi.unstubAllGlobals());
  session.simulate({ load: 1, seconds: 60, intervalMs: 1000, effects: [], speed: 2 });

  await downloadAnimation(session);

  const svg = vi.mocked(rasterize).mock.lastCall?.[0];
  expect(svg).toContain("eu-west");
  expect(svg).not.toMatch(/>[^<]*(osprey|heron)/i);
  expect(svg).not.toContain("req/s");
  const request = vi.mocked(renderAnimation).mock.lastCall?.[0];
  expect([...(request?.nodeBoxes.keys() ?? [])].sort()).toEqual(["api", group, "users"]);
  expect(request?.shownAs.get("osprey")).toBe(group);
});
