import type { Design } from "#src/core/design/document.ts";
import type { Session } from "#src/editor/session/session.ts";
import { imageDropHandlerOf } from "#src/editor/shared/import-request.ts";
import { findActiveInterview } from "../interview/find-active-interview.ts";
import { currentRoute } from "../route.ts";
import { currentSession } from "../services.ts";

/** The open design, which an import can update unless there's a `refusal`. */
export interface UpdateTarget {
  readonly session: Session;
  readonly refusal: string | null;
  readonly editableDesign: () => Design | null;
}

/** Returns null if no design is open. */
export async function findUpdateTarget(): Promise<UpdateTarget | null> {
  const session = currentSession();
  if (session === null) return null;
  const refusal = await findRefusal(session);
  return { session, refusal, editableDesign: () => (refusal === null ? session.getDesign() : null) };
}

async function findRefusal(session: Session): Promise<string | null> {
  const { screen } = currentRoute();
  const { designId, saveState } = session.getState();
  const isInterview =
    ["interview", "join"].includes(screen) ||
    (screen === "design" && (await findActiveInterview(designId).catch(() => null)) !== null);
  if (isInterview) return "The open design is part of an interview";
  // Version history shows a read-only canvas in place of the session's own.
  return saveState.state === "read-only" || imageDropHandlerOf(session) === null
    ? "The open design is read-only"
    : null;
}
