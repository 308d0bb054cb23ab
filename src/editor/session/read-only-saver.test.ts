import { describe, expect, test } from "vitest";
import { diffDesigns } from "#src/core/design/change.ts";
import { renameDesign } from "#src/core/design/commands/design-commands.ts";
import { designWith, followSession } from "#tests/support/editor/session.ts";
import { sessionActions } from "./actions.ts";

describe("a follower session", () => {
  test("is read-only and shows the reason", () => {
    const { session, state } = followSession(designWith("a"), "This is a recording.");
    expect(state().saveState).toMatchObject({ state: "read-only", message: "This is a recording.", isFollowing: true });
    expect(session.runOrNotify("Rename", renameDesign, { name: "other" })).toBe(false);
    session.select(["a"], []);
    session.removeSelection();
    session.duplicateSelection();
    expect([...state().design.nodes.keys()]).toEqual(["a"]);
    expect(state().notice?.text).toBe("This is a recording.");
    const enabledActions = sessionActions(session).filter(({ disabledReason }) => !disabledReason?.(state()));
    expect(enabledActions.map(({ id }) => id)).not.toContain("delete");
  });

  test("applies remote changes, analyzes them, and updates its message without an undo step", () => {
    const { session, engine, state } = followSession(designWith("a"), "First.");
    const next = designWith("a", "b");
    session.applyRemoteChange(diffDesigns(state().design, next), "Second.");
    expect(state()).toMatchObject({ design: next, canUndo: false, saveState: { message: "Second." } });
    expect(engine.requests.at(-1)?.design).toEqual(next);
    engine.report(state().revision);
    expect(state().report).not.toBeNull();
  });

  test("stays read-only through unload, flush, takeover, and close", async () => {
    const { session, state } = followSession(designWith("a"), "View only.");
    session.saveBeforeUnload();
    await session.flush();
    await session.takeOver();
    await session.close();
    expect(state().saveState).toMatchObject({ state: "read-only", message: "View only." });
  });
});
