import { Lock } from "lucide-react";
import { useRef, useState } from "react";
import { useStore } from "zustand";
import { limits } from "#src/core/design/limits.ts";
import { loadDisplayName, saveDisplayName } from "#src/editor/shared/display-name.ts";
import { RemoteSetupLink } from "#src/editor/shared/public-link.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { candidate } from "#src/features/interview/model/recording/recording.ts";
import { awaitsCandidate } from "#src/features/interview/model/room/awaits-candidate.ts";
import type { Relay } from "#src/features/interview/state/ports.ts";
import type { RemoteInterview } from "#src/features/interview/state/remote-interview.ts";
import { useLoaded } from "../use-loaded.ts";
import { CloseRoomButton } from "./close-room-button.tsx";
import { LinkField } from "./link-field.tsx";
import styles from "./room.module.css";
import { useRoomStatus } from "./use-room-status.ts";

/** The start dialog's section for remote interviews. */
export function StartRemoteSection(props: Omit<HostFormProps, "action">) {
  return (
    <section>
      <h3>Remote interview</h3>
      <HostForm {...props} action="Start and invite by link" />
    </section>
  );
}

interface RoomSectionProps {
  readonly remote: RemoteInterview;
  readonly onOpened?: (() => void) | undefined;
}

/** The Invite dialog's section for remote interviews. */
export function RoomSection({ remote, onOpened }: RoomSectionProps) {
  const { membership, room } = useStore(remote.store);
  const status = useRoomStatus(remote);
  const recording = useStore(remote.log.store, (state) => state.recording);
  const isLocal = membership === null && (remote.log.by === candidate || !awaitsCandidate(recording));
  const heading = useRef<HTMLHeadingElement>(null);
  // Move focus to the heading, because the clicked button unmounts.
  const focusHeading = () => heading.current?.focus();
  return (
    <section>
      <h3 ref={heading} className={styles["heading"]} tabIndex={-1}>
        Remote interview
      </h3>
      {membership !== null && <p role="status">{status}</p>}
      {isLocal && <p>For a remote interview, the interviewer must start a new one with "Interview someone."</p>}
      {!isLocal && room === null && (membership === null || membership.role === "host") && (
        <HostForm
          checkRelay={remote.relay.isAvailable}
          action="Open room"
          onStart={(name) => void remote.openRoom(name).then(focusHeading).then(onOpened)}
        />
      )}
      {room !== null && membership?.role === "host" && (
        <>
          <LinkField label="Candidate link" link={remote.relay.linkTo(membership.ticket, "candidate")} />
          <details className={styles["private"]}>
            <summary>
              <Lock size={14} /> Private link for another interviewer
            </summary>
            <strong>Don't send this to the candidate. It shows the answers, but not your notes.</strong>
            <LinkField label="Private link" link={remote.relay.linkTo(membership.ticket, "colleague")} />
          </details>
          <div className={styles["row"]}>
            <CloseRoomButton remote={remote} onClosed={focusHeading} />
          </div>
        </>
      )}
    </section>
  );
}

interface HostFormProps {
  readonly checkRelay: Relay["isAvailable"];
  readonly action: string;
  readonly onStart: (name: string) => void;
}

function HostForm({ checkRelay, action, onStart }: HostFormProps) {
  const hasRelay = useLoaded(checkRelay);
  const [name, setName] = useState(loadDisplayName);
  if (hasRelay === false)
    return (
      <p>
        Remote interviews require a relay, and this server doesn't have one. The other two options work without it.{" "}
        <RemoteSetupLink />
      </p>
    );
  return (
    <>
      <p>
        Draw together from two machines, and talk in a separate voice or video call. Messages are end-to-end encrypted.
        The candidate's browser doesn't receive your notes or the question's conditions.
      </p>
      <form
        className={styles["row"]}
        onSubmit={(event) => {
          event.preventDefault();
          saveDisplayName(name.trim());
          if (hasRelay === true) onStart(name.trim());
        }}
      >
        <TextField label="Your name" value={name} maxLength={limits.labelLength} onCommit={setName} />
        <Button type="submit" variant="primary" disabled={hasRelay !== true}>
          {action}
        </Button>
      </form>
    </>
  );
}
