import { UserPlus } from "lucide-react";
import { type ReactNode, useCallback, useState } from "react";
import { sameJson } from "#src/core/util/same-json.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { LocalLinkWarning, usePublicLinks } from "#src/editor/shared/public-link.tsx";
import { Button } from "#src/editor/widgets/button.tsx";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { fetchQuestion } from "#src/features/interview/model/reading/fetch-question.ts";
import { takeHomeCopy } from "#src/features/interview/model/room/disclosed-question.ts";
import styles from "../review/review.module.css";
import { LinkField } from "../room/link-field.tsx";
import { useLoaded } from "../use-loaded.ts";
import { formatPracticePath, type InvitationSettings, persistQuestion } from "./practice-link.ts";

interface InviteButtonProps {
  /** Null if the question is picked at random when the interview starts. */
  readonly settings: InvitationSettings | null;
  /** The section for remote interviews. */
  readonly room: ReactNode;
  /** If true, a room has been opened and the other options are hidden. */
  readonly hasRoom?: boolean;
  /** The button that opens the other participant's window. */
  readonly children: ReactNode;
  /** If omitted, the button shows only an icon. */
  readonly label?: string;
  readonly isInitiallyOpen?: boolean;
  readonly disabled?: boolean;
}

/** Opens a dialog with the three options for a two-person interview: a room, a second window, or a file. */
export function InviteButton({
  settings,
  room,
  hasRoom = false,
  children,
  label,
  isInitiallyOpen = false,
  disabled = false,
}: InviteButtonProps) {
  const [isOpen, setIsOpen] = useState(isInitiallyOpen);
  return (
    <>
      {label === undefined ? (
        <IconButton size="small" label="Invite" icon={<UserPlus />} onClick={() => setIsOpen(true)} />
      ) : (
        <Button size="small" variant="quiet" icon={<UserPlus />} disabled={disabled} onClick={() => setIsOpen(true)}>
          {label}
        </Button>
      )}
      <Dialog open={isOpen} title="Two-person interview" onClose={() => setIsOpen(false)}>
        <div className={styles["sheet"]}>
          <LinkReachWarning />
          {room}
          {!hasRoom && (
            <>
              <section>
                <h3>Second window</h3>
                <p>
                  Use a second screen, or share one window in a video call. Only the interviewer console shows metrics,
                  answers, and private notes.
                </p>
                {children}
              </section>
              {settings ? (
                <TakeHomeSection settings={settings} />
              ) : (
                <p>You get a random question. For a take-home interview, choose a question first.</p>
              )}
            </>
          )}
          <p>
            Hiding metrics doesn't prevent cheating, because the built-in questions ship with their answers. For a real
            interview, use your own question.
          </p>
        </div>
      </Dialog>
    </>
  );
}

function LinkReachWarning() {
  return usePublicLinks().isLocalOnly ? <LocalLinkWarning /> : null;
}

export function OpenWindowButton({ href, children }: { readonly href: string; readonly children: string }) {
  return (
    <Button variant="primary" onClick={() => window.open(href, "_blank", "popup,noopener,width=1280,height=800")}>
      {children}
    </Button>
  );
}

function TakeHomeSection({ settings }: { readonly settings: InvitationSettings }) {
  const { question, level, minutes } = settings;
  const isBuiltIn = useLoaded(
    useCallback(async () => sameJson(await fetchQuestion(question.id), question), [question]),
  );
  const link = `${new URL(".", location.href).href}#/practise/${formatPracticePath(settings)}`;
  function downloadCopy(): void {
    persistQuestion(question);
    download(fileName(question.title, "candidate.question.json"), JSON.stringify(takeHomeCopy(question), null, 2));
  }
  return (
    <section>
      <h3>Take-home interview</h3>
      <p>
        The candidate completes the interview alone, then exports the recording and sends it to you. Open the file here
        to replay, score, and compare it.
      </p>
      {isBuiltIn === true && <LinkField label="Candidate link" link={link} />}
      {isBuiltIn === false && (
        <>
          <p>
            Custom questions have no link, so send a copy without the answers. Tell the candidate to choose {level}{" "}
            level and {minutes} minutes.
          </p>
          <Button onClick={downloadCopy}>Download candidate's copy</Button>
        </>
      )}
    </section>
  );
}
