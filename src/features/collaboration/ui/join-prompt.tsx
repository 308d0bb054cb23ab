import { Users } from "lucide-react";
import { useState } from "react";
import { loadDisplayName, saveDisplayName } from "#src/editor/shared/display-name.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { TextField } from "#src/editor/widgets/fields/text-field.tsx";
import { maxNameLength } from "#src/features/collaboration/model/messages.ts";
import styles from "./collaboration-slice.module.css";

interface JoinPromptProps {
  readonly from: string;
  readonly onJoin: (name: string) => void;
  readonly onDecline: () => void;
}

/**
 * Asks the user to join a room. Nothing is sent before the user accepts, so the host can't see that the link was
 * opened.
 */
export function JoinPrompt({ from, onJoin, onDecline }: JoinPromptProps) {
  const [name, setName] = useState(loadDisplayName);
  return (
    <form
      className={styles["question"]}
      onSubmit={(event) => {
        event.preventDefault();
        saveDisplayName(name.trim());
        onJoin(name.trim());
      }}
    >
      <Users />
      <h1>
        <bdi>{from || "Someone"}</bdi> invited you to a design
      </h1>
      <p>Other participants can see your name, pointer, and edits. Your own designs stay private.</p>
      <TextField label="Your name" value={name} maxLength={maxNameLength} onCommit={setName} />
      <div>
        <Button onClick={onDecline}>Not now</Button>
        <Button type="submit" variant="primary">
          Join
        </Button>
      </div>
    </form>
  );
}
