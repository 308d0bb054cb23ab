import { Flashlight, MousePointer2, Users } from "lucide-react";
import { useSyncExternalStore } from "react";
import { useStore } from "zustand";
import { nodeName } from "#src/core/design/names.ts";
import { useAction, useDesign, useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { SelectField } from "#src/editor/widgets/fields/select-field.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Popover } from "#src/editor/widgets/popover.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import type { RemoteParticipant } from "#src/features/collaboration/state/presence.ts";
import styles from "./collaboration-slice.module.css";
import type { Collaboration } from "./collaboration-slice.ts";
import { accessOptions, participantName, participantStyle } from "./participant-display.ts";

/** Shows the participants, their access levels, and the pointer controls in the top bar. */
export function ParticipantsBar({ collaboration }: { readonly collaboration: Collaboration }) {
  const { transport, presence, invitation, hidesWhenAlone = false } = collaboration;
  const state = useSyncExternalStore(transport.onState, transport.state);
  const names = useStore(presence.store, ({ others }) => others.map(participantName).join(", "));
  const numbers = useStore(presence.store, ({ others }) => others.map(({ number }) => number).join());
  if (numbers === "" && (hidesWhenAlone || state.is === "closed")) return null;
  const connectionError = state.is === "away" && invitation !== undefined ? state.why.message : null;
  const { others } = presence.store.getState();
  return (
    <span className={styles["bar"]}>
      <HiddenStatus>
        {connectionError ?? (names === "" ? "No other participants." : `Participants: ${names}.`)}
      </HiddenStatus>
      {others.length > 0 && <PointerControls collaboration={collaboration} />}
      <Popover
        label="Participants"
        align="end"
        trigger={
          <Button
            variant="quiet"
            size="small"
            aria-label={connectionError === null ? "Participants" : "Participants: not connected"}
          >
            {others.length === 0 && <Users size={16} />}
            {others.map((participant) => (
              <Avatar key={participant.number} participant={participant} />
            ))}
            {connectionError !== null && <span className={styles["trouble"]}>Not connected</span>}
          </Button>
        }
      >
        <ParticipantList collaboration={collaboration} connectionError={connectionError} />
      </Popover>
    </span>
  );
}

function Avatar({ participant }: { readonly participant: RemoteParticipant }) {
  return (
    <span className={styles["initial"]} style={participantStyle(participant.number)} aria-hidden="true">
      {[...participantName(participant)][0]}
    </span>
  );
}

function PointerControls({
  collaboration: { presence, canHidePointer = false },
}: {
  readonly collaboration: Collaboration;
}) {
  const session = useSessionCommands();
  const isLaser = useSession(({ tool }) => tool === "laser");
  const isHidden = useStore(presence.store, (state) => state.isHidden);
  if (!useStore(presence.store, ({ canPoint }) => canPoint)) return null;
  return (
    <>
      {canHidePointer && (
        <IconButton
          size="small"
          label="Show my pointer and selection"
          icon={<MousePointer2 size={16} />}
          pressed={!isHidden}
          onClick={() => presence.store.setState({ isHidden: !isHidden })}
        />
      )}
      <IconButton
        size="small"
        label="Laser pointer"
        icon={<Flashlight size={16} />}
        pressed={isLaser}
        onClick={() => session.setTool(isLaser ? "select" : "laser")}
      />
    </>
  );
}

function ParticipantList({
  collaboration,
  connectionError,
}: {
  readonly collaboration: Collaboration;
  readonly connectionError: string | null;
}) {
  const { presence, setAccess, invitation } = collaboration;
  const { others, followed } = useStore(presence.store);
  const design = useDesign();
  const [invite, saveCopy] = [useAction("share-together"), useAction("keep-copy")];
  return (
    <div className={styles["people"]}>
      {connectionError !== null && (
        <p>{connectionError} You can continue editing. Your changes sync when the connection is restored.</p>
      )}
      {connectionError === null && others.length === 0 && <p>No other participants.</p>}
      <ul>
        {others.map((participant) => {
          const { number, right, selected } = participant;
          const [name, first] = [participantName(participant), selected.find((id) => design.nodes.has(id))];
          const accessLabel = number === 0 ? "Host" : accessOptions.find(({ value }) => value === right)?.label;
          const more = selected.length > 1 ? ` and ${selected.length - 1} more` : "";
          return (
            <li key={number}>
              <Avatar participant={participant} />
              <span>
                <strong>{name}</strong>
                {setAccess === undefined && <small>{accessLabel}</small>}
                {first !== undefined && <small>Selected: {nodeName(design, first) + more}</small>}
              </span>
              {setAccess !== undefined && (
                <SelectField
                  label={`Access for ${name}`}
                  hideLabel
                  value={right}
                  options={accessOptions}
                  onChange={(next) => setAccess(number, next)}
                />
              )}
              <Button
                size="small"
                aria-label={`Follow ${name}`}
                pressed={followed === number}
                onClick={() => presence.store.setState({ followed: followed === number ? null : number })}
              >
                Follow
              </Button>
            </li>
          );
        })}
      </ul>
      {invitation !== undefined && <Button onClick={invite?.action.run}>Manage room</Button>}
      {saveCopy !== null && <Button onClick={saveCopy.action.run}>{saveCopy.action.name}</Button>}
    </div>
  );
}
