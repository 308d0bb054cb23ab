import { act, screen, waitFor } from "@testing-library/react";
import { expect, onTestFinished, vi } from "vitest";
import { useStore } from "zustand";
import { createStore, type StoreApi } from "zustand/vanilla";
import type { Design } from "#src/core/design/document.ts";
import { exportActions } from "#src/editor/export/export-actions.ts";
import { ShareDialog } from "#src/editor/export/share/share-dialog.tsx";
import { pngBytes } from "../design/sample-images.ts";
import { renderEditor } from "../dom/render-editor.tsx";
import { click } from "../dom/user.ts";
import type { Output } from "./find-leaks.ts";

const bytesOf = async (blob: Blob): Promise<Buffer> => Buffer.from(await blob.arrayBuffer());

/** Records downloads and copies. happy-dom can't draw, so every PNG has the same pixels. */
function captureOutputs() {
  const blobsByUrl = new Map<string, Blob>();
  const outputs: { readonly blob: Blob; readonly fileName?: string }[] = [];
  const blobAt = (url: string): Blob => blobsByUrl.get(url) ?? expect.unreachable(`No blob has the URL ${url}`);
  vi.spyOn(URL, "createObjectURL").mockImplementation((blob) => {
    const url = `blob:${blobsByUrl.size}`;
    blobsByUrl.set(url, blob as Blob);
    return url;
  });
  vi.spyOn(HTMLAnchorElement.prototype, "click").mockImplementation(function (this: HTMLAnchorElement) {
    outputs.push({ blob: blobAt(this.href), fileName: this.download });
  });
  vi.spyOn(HTMLImageElement.prototype, "decode").mockResolvedValue();
  vi.spyOn(HTMLCanvasElement.prototype, "toBlob").mockImplementation((resolve) =>
    resolve(new Blob([new Uint8Array(pngBytes(4, 3))], { type: "image/png" })),
  );
  vi.spyOn(navigator.clipboard, "writeText").mockImplementation(async (text) => {
    outputs.push({ blob: new Blob([text]) });
  });
  vi.spyOn(navigator.clipboard, "write").mockImplementation(async (items) => {
    const blobs = await Promise.all(items.flatMap((item) => item.types.map((type) => item.getType(type))));
    outputs.push(...blobs.map((blob) => ({ blob })));
  });
  // The Link tab requests the deployment's settings, and the test has no server.
  vi.spyOn(globalThis, "fetch").mockImplementation(async () => new Response(null, { status: 404 }));
  onTestFinished(() => void vi.restoreAllMocks());

  /** Returns what the user gets from one export. A copy can have several types of data. */
  async function capture(format: string, start: () => unknown): Promise<readonly Output[]> {
    await start();
    await waitFor(() => expect(outputs).not.toEqual([]));
    const captured = outputs.splice(0).map(async ({ blob, ...name }) => ({
      format: blob.type === "text/html" ? "html" : format,
      bytes: await bytesOf(blob),
      ...name,
    }));
    return Promise.all(captured);
  }
  return { blobAt, capture };
}

function Share({ isOpen }: { readonly isOpen: StoreApi<boolean> }) {
  return useStore(isOpen) && <ShareDialog initialTab="file" extraTabs={[]} />;
}

/** Opens a design in the editor, and returns functions that export it as a user does. */
export async function openExports(design: Design) {
  const { blobAt, capture } = captureOutputs();
  const isShareOpen = createStore(() => false);
  const analyses = ["backing", "answers", "exportedComparison"] as const;
  const { session } = await renderEditor(design, { analyses, children: <Share isOpen={isShareOpen} /> });

  async function runCommand(name: string): Promise<void> {
    const action = exportActions(session).find((each) => each.name === name) ?? expect.unreachable(name);
    await waitFor(() => expect(action.disabledReason?.(session.getState()) ?? null).toBeNull());
    act(() => action.run());
  }

  return {
    session,
    command: (name: string, format: string) => capture(format, () => runCommand(name)),
    button: (name: string, format: string) => capture(format, () => click("button", name)),
    async openShareTab(title: string): Promise<void> {
      act(() => isShareOpen.setState(true));
      await click("tab", new RegExp(`^${title}`));
    },
    async preview(): Promise<string> {
      const image = await screen.findByAltText<HTMLImageElement>("Diagram preview");
      return blobAt(image.src).text();
    },
  };
}
