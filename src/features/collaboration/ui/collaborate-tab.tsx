import { Users } from "lucide-react";
import { useEffect, useState } from "react";
import { useStore } from "zustand";
import { DiagramPreview } from "#src/editor/export/share/previews.tsx";
import styles from "#src/editor/export/share/share.module.css";
import { copyHandler, ShareButtons } from "#src/editor/export/share/share-buttons.tsx";
import type { ShareTab } from "#src/editor/export/share/share-dialog.tsx";
import { loadDisplayName, saveDisplayName } from "#src/editor/shared/display-name.ts";
import { LocalLinkWarning, RemoteSetupLink, usePublicLinks } from "#src/editor/shared/public-link.tsx";
import { useUi } from "#src/editor/ui-store/ui-store.ts";
import { useDesign, useIsReadOnly } from "#src/editor/ui-store/use-session.ts";
import { Banner } from "#src/editor/widgets/banner.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { type AccessLevel, maxNameLength } from "#src/features/collaboration/model/messages.ts";
import { type Collaboration, collaborationSlice, inviterSlice } from "./collaboration-slice.ts";
import { accessOptions } from "./participant-display.ts";

export const collaborateTab: ShareTab = {
  id: "together",
  title: "Collaborate",
  description: "Live editing for up to six people",
  Icon: Users,
  Page: CollaborateTab,
};

function CollaborateTab() {
  const design = useDesign();
  const invitation = useUi(collaborationSlice)?.invitation;
  const inviter = useUi(inviterSlice);
  const isReadOnly = useIsReadOnly();
  const { isLocalOnly, toPublic } = usePublicLinks();
  const [hasRelay, setHasRelay] = useState<boolean | null>(null);
  const [name, setName] = useState(loadDisplayName);
  const [access, setAccess] = useState<AccessLevel>("draw");
  useEffect(() => void inviter?.hasRelay().then(setHasRelay, () => setHasRelay(false)), [inviter]);

  async function open(): Promise<string> {
    saveDisplayName(name.trim());
    await inviter?.openRoom(name.trim(), access);
    return "";
  }
  async function close(): Promise<string> {
    await invitation?.closeRoom();
    return "";
  }

  return (
    <>
      <DiagramPreview design={design} />
      {invitation !== undefined && <OpenRoom invitation={{ ...invitation, link: toPublic(invitation.link) }} />}
      {isLocalOnly && hasRelay !== false && <LocalLinkWarning />}
      {invitation === undefined && hasRelay === false && (
        <Banner tone="near" title="This Plimsoll server has no relay">
          Collaboration requires a relay over HTTPS or on localhost. To enable it, start Plimsoll with{" "}
          <code>--rooms</code>. <RemoteSetupLink />
        </Banner>
      )}
      {invitation === undefined && hasRelay !== false && (
        <>
          <TextField label="Your name" value={name} maxLength={maxNameLength} onCommit={setName} />
          <DefaultAccessControl value={access} onChange={setAccess} />
        </>
      )}
      <ShareButtons
        note={
          invitation === undefined
            ? "The design is stored only in this browser. The relay forwards encrypted messages and doesn't store them."
            : "Anyone with the link can join while this design is open here."
        }
        disabled={invitation === undefined && (hasRelay !== true || isReadOnly)}
        handlers={
          invitation === undefined
            ? { "Open room": open }
            : { "Close room": close, "Copy link": copyHandler(toPublic(invitation.link), "the link") }
        }
      />
    </>
  );
}

/** Moves focus to the link, because the clicked button has been unmounted. */
const focusLink = (field: HTMLInputElement | null) => {
  if (document.activeElement?.getAttribute("role") !== "tab") field?.focus();
};

function OpenRoom({
  invitation: { link, defaultAccess },
}: {
  readonly invitation: NonNullable<Collaboration["invitation"]>;
}) {
  return (
    <>
      <input
        ref={focusLink}
        className={styles["link"]}
        aria-label="Room link"
        readOnly
        value={link}
        onFocus={({ target }) => target.select()}
      />
      <DefaultAccessControl
        value={useStore(defaultAccess)}
        onChange={(access) => defaultAccess.setState(access, true)}
      />
    </>
  );
}

function DefaultAccessControl(props: {
  readonly value: AccessLevel;
  readonly onChange: (access: AccessLevel) => void;
}) {
  return (
    <div className={styles["options"]}>
      <span aria-hidden="true">New guests</span>
      <SegmentedControl label="New guests" options={accessOptions} {...props} />
    </div>
  );
}
