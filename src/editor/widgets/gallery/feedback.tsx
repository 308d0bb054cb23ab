import { Database, Moon, Zap } from "lucide-react";
import { useState } from "react";
import { Badge } from "../badge.tsx";
import { Banner } from "../banner.tsx";
import { Button } from "../button.tsx";
import { Chip } from "../chip.tsx";
import { CommandPalette, type PaletteGroup } from "../command-palette.tsx";
import { ConfirmDialog } from "../confirm-dialog.tsx";
import { Dialog } from "../dialog.tsx";
import { EmptyState } from "../empty-state.tsx";
import { ErrorBoundary } from "../error-boundary.tsx";
import { TextField } from "../fields/text-field.tsx";
import { Kbd } from "../kbd.tsx";
import { Menu } from "../menu.tsx";
import { ProgressBar } from "../progress-bar.tsx";
import { rankCommands } from "../rank-commands.ts";
import { Skeleton } from "../skeleton.tsx";
import { useToast } from "../toast.tsx";
import { Card } from "./card.tsx";
import styles from "./gallery.module.css";

export function Feedback() {
  return (
    <>
      <Dialogs />
      <Card title="Indicators">
        <div className={styles["stack"]}>
          <div className={styles["line"]}>
            <Badge>9</Badge>
            <Badge tone="brand">new</Badge>
            <Badge tone="load">12</Badge>
            <Badge tone="near">2</Badge>
            <Badge tone="over">3</Badge>
            <Kbd keys="Ctrl+K" />
            <Kbd keys="/" />
          </div>
          <div className={styles["line"]}>
            <Chip state="ok">100 ms</Chip>
            <Chip state="near">200 ms</Chip>
            <Chip state="over">1 s</Chip>
            <Chip state="failed">down</Chip>
            <Chip state="unknown">no SLO</Chip>
          </div>
          <ProgressBar label="Simulating" value={0.42} delayMs={0} />
          <Skeleton lines={3} />
        </div>
      </Card>
      <Card title="Banners">
        <div className={styles["stack"]}>
          <Banner title="Opened from a link" actions={<Button size="small">Save a copy</Button>}>
            This design is a preview and isn't saved.
          </Banner>
          <Banner tone="near" onDismiss={() => undefined}>
            The browser might delete saved designs if the disk is full.
          </Banner>
          <Banner tone="over" title="Couldn't open the file">
            Line 14: the rate −3 is invalid. Enter 0 or more.
          </Banner>
        </div>
      </Card>
      <Card title="Empty and error states">
        <EmptyState title="No journeys yet" actions={<Button variant="primary">Add journey</Button>}>
          Add a journey and set its rate to see metrics.
        </EmptyState>
        <ErrorBoundary areaName="The cost tab">
          <Broken />
        </ErrorBoundary>
      </Card>
    </>
  );
}

function Broken(): never {
  throw new Error("This gallery component throws an error on purpose.");
}

const sampleCommands: readonly PaletteGroup[] = [
  {
    id: "add",
    heading: "Add component",
    commands: [
      { id: "cache", label: "Add a cache", icon: <Zap />, keywords: ["redis"], onRun: () => undefined },
      { id: "db", label: "Add a relational database", icon: <Database />, onRun: () => undefined },
    ],
  },
  {
    id: "view",
    heading: "View",
    commands: [
      { id: "theme", label: "Dark theme", icon: <Moon />, shortcut: "Alt+Shift+D", onRun: () => undefined },
      { id: "zoom", label: "Zoom to selection", disabledReason: "Nothing is selected", onRun: () => undefined },
    ],
  },
];

function Dialogs() {
  const [dialog, setDialog] = useState<"form" | "confirm" | "palette" | null>(null);
  const [name, setName] = useState("URL shortener");
  const showToast = useToast();
  const close = () => setDialog(null);
  return (
    <Card title="Dialogs and toasts">
      <div className={styles["line"]}>
        <Button onClick={() => setDialog("form")}>Dialog</Button>
        <Button onClick={() => setDialog("confirm")}>Confirm</Button>
        <Button onClick={() => setDialog("palette")}>Commands</Button>
        <Button
          onClick={() =>
            showToast({ message: "Deleted 3 components.", actionLabel: "Undo", onAction: () => undefined })
          }
        >
          Toast
        </Button>
      </div>
      <Dialog
        open={dialog === "form"}
        onClose={close}
        title="Rename design"
        description="The file keeps its name."
        footer={
          <>
            <Button onClick={close}>Cancel</Button>
            <Button variant="primary" onClick={close}>
              Rename
            </Button>
          </>
        }
      >
        <div className={styles["stack"]}>
          <TextField label="Name" value={name} onCommit={setName} />
          <Menu
            trigger={<Button>Menu in a dialog</Button>}
            items={[{ id: "a", label: "First", onSelect: () => undefined }]}
          />
        </div>
      </Dialog>
      <ConfirmDialog
        open={dialog === "confirm"}
        title="Delete this design?"
        confirmLabel="Delete design"
        danger
        onConfirm={close}
        onCancel={close}
      >
        This removes URL shortener and its 14 earlier versions from this browser. You can't undo this.
      </ConfirmDialog>
      <CommandPalette
        open={dialog === "palette"}
        onClose={close}
        find={(query) => sampleCommands.map((group) => ({ ...group, commands: rankCommands(group.commands, query) }))}
      />
    </Card>
  );
}
