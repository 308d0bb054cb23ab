import { describe, expect, test, vi } from "vitest";
import type { Session } from "#src/editor/session/session.ts";
import { designWith, followSession } from "#tests/support/editor/session.ts";
import { presentationSlice, previewSlice, setPresentation, setPreview } from "./canvas-slices.ts";
import { openQuickAddSlice } from "./handler-slices.ts";
import { findingsNodeSlice, showFindingsOf } from "./pane-slices.ts";
import { defineSlice, uiStore } from "./ui-store.ts";

const newSession = (): Session => followSession(designWith("a"), "Read-only").session;

describe("uiStore", () => {
  test("keeps the state of each session separate", () => {
    const [first, second] = [newSession(), newSession()];
    const listener = vi.fn();
    uiStore(second).subscribe(previewSlice, listener);
    setPreview(first, designWith("a", "b"), ["a"]);
    expect(uiStore(first).get(previewSlice).reusedNodeIds).toEqual(["a"]);
    expect(uiStore(second).get(previewSlice).design).toBeNull();
    expect(listener).not.toHaveBeenCalled();
  });

  test("creates a slice's state once, on first use", () => {
    const session = newSession();
    const loadSlice = defineSlice(({ store }) => store.getState().load);
    session.setLoad(2);
    expect(uiStore(session).get(loadSlice)).toBe(2);
    session.setLoad(3);
    expect(uiStore(session).get(loadSlice)).toBe(2);
  });

  test("notifies a subscriber only if its slice changes", () => {
    const session = newSession();
    const listener = vi.fn();
    uiStore(session).subscribe(previewSlice, listener);
    showFindingsOf(session, "a");
    setPreview(session, null, ["a"]);
    expect(listener).not.toHaveBeenCalled();
    setPreview(session, designWith("b"));
    expect(listener).toHaveBeenCalledOnce();
  });

  test("stores a handler without calling it", () => {
    const ui = uiStore(newSession());
    const handler = vi.fn();
    ui.set(openQuickAddSlice, handler);
    expect(ui.get(openQuickAddSlice)).toBe(handler);
    expect(handler).not.toHaveBeenCalled();
  });
});

test("setPresentation clears the selection only when a presentation starts", () => {
  const session = newSession();
  session.select(["a"], []);
  setPresentation(session, { slideIndex: 0, visibleIds: null, isSlideListOpen: true });
  expect(session.store.getState().selectedNodes.size).toBe(0);
  session.select(["a"], []);
  setPresentation(session, { slideIndex: 1, visibleIds: null });
  expect(session.store.getState().selectedNodes.size).toBe(1);
  expect(uiStore(session).get(presentationSlice)).toEqual({ slideIndex: 1, visibleIds: null });
});

test("showFindingsOf opens the risk list on each request for a component, but not when clearing the filter", () => {
  const session = newSession();
  showFindingsOf(session, null);
  expect(session.store.getState().requestedPage).toBeNull();
  showFindingsOf(session, "a");
  const firstRequest = uiStore(session).get(findingsNodeSlice);
  expect(firstRequest).toEqual({ id: "a" });
  expect(session.store.getState().requestedPage).toEqual({ page: "risks" });
  showFindingsOf(session, "a");
  expect(uiStore(session).get(findingsNodeSlice)).not.toBe(firstRequest);
});
