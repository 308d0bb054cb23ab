import { findById } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import { useActions } from "#src/editor/ui-store/use-session.ts";
import { Dialog } from "#src/editor/widgets/dialog.tsx";
import { Kbd } from "#src/editor/widgets/kbd.tsx";
import { syntaxExamples } from "#src/io/text-syntax/syntax-examples.ts";
import { groupTitles } from "./command-groups.ts";
import styles from "./shortcuts-dialog.module.css";

function keysOf({ shortcuts = [], browserShortcuts = [] }: Action): readonly string[] {
  return [...shortcuts, ...browserShortcuts];
}

/** Lists all keyboard shortcuts and mouse gestures. */
export function ShortcutsDialog({ onClose }: { readonly onClose: () => void }) {
  const all = useActions();
  const actions = all.filter((action) => keysOf(action).length > 0);
  const gestures = gesturesOf(findById(all, "wheel")?.isOn?.() ?? false);
  return (
    <Dialog
      open
      onClose={onClose}
      title="Keyboard shortcuts"
      width="large"
      description={
        <>
          <a href="#/manual" target="_blank" rel="noreferrer">
            The manual
          </a>{" "}
          covers components, design files, exports, and the command line.
        </>
      }
    >
      <div className={styles["help"]}>
        <Rows
          title="Mouse"
          rows={Object.entries(gestures).map(([keys, label]) => ({ id: keys, label, keys: [keys] }))}
        />
        {groupTitles.map(([group, title]) => (
          <Rows
            key={group}
            title={title}
            rows={actions
              .filter((action) => action.group === group)
              .map((action) => ({ id: action.id, label: action.name, keys: keysOf(action) }))}
          />
        ))}
        <section>
          <h3>Text syntax</h3>
          <dl>
            {syntaxExamples.map(([meaning, example]) => (
              <div key={meaning}>
                <dt>{meaning}</dt>
                <dd>
                  <code>{example}</code>
                </dd>
              </div>
            ))}
          </dl>
        </section>
      </div>
    </Dialog>
  );
}

interface Row {
  readonly id: string;
  readonly label: string;
  readonly keys: readonly string[];
}

function Rows({ title, rows }: { readonly title: string; readonly rows: readonly Row[] }) {
  if (rows.length === 0) return null;
  return (
    <section>
      <h3>{title}</h3>
      <dl>
        {rows.map(({ id, label, keys }) => (
          <div key={id}>
            <dt>{label}</dt>
            <dd data-keys={keys.join(" or ")}>
              {keys.map((shortcut) => (
                <Kbd key={shortcut} keys={shortcut} />
              ))}
            </dd>
          </div>
        ))}
      </dl>
    </section>
  );
}

/** @param doesWheelZoom True if the user set the mouse wheel to zoom instead of pan. */
function gesturesOf(doesWheelZoom: boolean): Readonly<Record<string, string>> {
  return {
    "Double-click": "Add text, rename a component, or label a connection",
    "Double-click a border": "Fit a group to its contents",
    Drag: "Move a component or select an area",
    "Drag from a border": "Draw a connection",
    "Shift+click": "Add to or remove from the selection",
    "Alt+drag": "Duplicate",
    "Space+drag": "Pan",
    "Middle button+drag": "Pan",
    Wheel: doesWheelZoom ? "Zoom" : "Pan vertically",
    "Shift+wheel": "Pan horizontally",
    "Ctrl+wheel": "Zoom",
  };
}
