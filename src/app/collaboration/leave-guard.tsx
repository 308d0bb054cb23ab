import { useEffect, useState } from "react";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { guardRoute, navigate, type Route } from "../route.ts";
import { openDesigns } from "../services.ts";
import { type GuestSession, parseInvitation } from "./guest-session.ts";

/** Asks before a guest leaves changes behind that neither the host nor this browser has stored. */
export function LeaveGuard({ visit, roomId }: { readonly visit: GuestSession; readonly roomId: string }) {
  const [destination, setDestination] = useState<Route | null>(null);
  useEffect(() => {
    const warn = (event: Event) => !visit.saveChanges() && event.preventDefault();
    const stopWarning = listen(window, "beforeunload", warn);
    const removeGuard = guardRoute((route) => {
      if (route.screen === "together" && parseInvitation(route.data)?.ticket.room === roomId) return false;
      if (visit.saveChanges()) return true;
      setDestination(route);
      return false;
    });
    return () => {
      stopWarning();
      removeGuard();
    };
  }, [visit, roomId]);
  if (destination === null) return null;

  const { pendingCount, design } = visit.guest.store.getState();
  const stay = () => setDestination(null);
  const discard = () => {
    visit.discardChanges();
    navigate(destination);
  };
  const save = async () => {
    const id = await visit.saveCopy();
    // If the browser couldn't save the design, open it in the editor, which retries and offers a download.
    navigate(id !== null && openDesigns.unstored.has(id) ? { screen: "design", id } : destination);
  };
  return (
    <Dialog
      open
      role="alertdialog"
      title={`Leave with ${formatQuantity(pendingCount, "unsent change")}?`}
      onClose={stay}
      footer={
        <>
          <Button onClick={stay}>Stay</Button>
          <Button variant="danger" onClick={discard}>
            Discard and leave
          </Button>
          {design !== null && (
            <Button variant="primary" onClick={() => void save()}>
              Save a copy and leave
            </Button>
          )}
        </>
      }
    >
      The host hasn't received your latest changes, and this browser can't store them for later.{" "}
      {visit.line.state().is === "closed"
        ? "The room is closed, so they can't be sent."
        : "If you stay, they're sent when the host is back."}
    </Dialog>
  );
}
