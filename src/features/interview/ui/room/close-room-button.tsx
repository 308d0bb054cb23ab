import { useState } from "react";
import { useStore } from "zustand";
import { Button } from "#src/editor/widgets/button.tsx";
import { ConfirmDialog } from "#src/editor/widgets/confirm-dialog.tsx";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";

interface CloseRoomButtonProps {
  readonly remote: RemoteInterview;
  readonly size?: "small";
  readonly onClosed?: () => void;
}

export function CloseRoomButton({ remote, onClosed, ...buttonProps }: CloseRoomButtonProps) {
  const [isConfirming, setConfirming] = useState(false);
  const [problem, setProblem] = useState("");
  const isCandidateAway = useStore(
    remote.store,
    ({ membership, peerId }) => membership?.token !== "" && peerId === null,
  );
  async function close(): Promise<void> {
    setConfirming(false);
    const error = await remote.closeRoom();
    if (error === null) onClosed?.();
    else setProblem(`Couldn't close the room. ${error.message}`);
  }
  return (
    <>
      <Button {...buttonProps} onClick={() => setConfirming(true)}>
        Close room
      </Button>
      {problem !== "" && <span role="alert">{problem}</span>}
      <ConfirmDialog
        open={isConfirming}
        title="Close the room?"
        confirmLabel="Close for everyone"
        onConfirm={() => void close()}
        onCancel={() => setConfirming(false)}
      >
        Both invitation links will stop working. Participants keep their recordings.
        {isCandidateAway && " The candidate is offline, so any undelivered changes or feedback will need an export."}
      </ConfirmDialog>
    </>
  );
}
