import { Ellipsis, TriangleAlert } from "lucide-react";
import { useEffect, useRef, useState } from "react";
import { type ShortVerdict, shortVerdict } from "#src/analysis/metrics/text/short-verdict.ts";
import type { Design } from "#src/core/design/document.ts";
import { limits } from "#src/core/design/limits.ts";
import { toStoredName } from "#src/core/design/names.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import type { DesignSummary } from "#src/editor/session/ports.ts";
import { useTextEditing } from "#src/editor/widgets/fields/use-text-editing.ts";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, type MenuEntry } from "#src/editor/widgets/menu.tsx";
import { isEnterOrEscape } from "#src/editor/widgets/shortcuts.ts";
import styles from "./designs.module.css";
import { formatSavedTime } from "./saved-time.ts";
import type { Renaming } from "./start-renaming.ts";
import { Thumbnail } from "./thumbnail.tsx";
import { useDesignAnalysis } from "./use-design-analysis.ts";

interface DesignCardProps {
  readonly design: DesignSummary;
  readonly load: () => Promise<Design | null>;
  readonly entries: readonly MenuEntry[];
  /** Set while the design is being renamed. */
  readonly renaming: { readonly start: () => Renaming; readonly onEnd: () => void } | null;
}

/** A design on the home page. Designs in the trash can't be opened or renamed. */
export function DesignCard({ design, load, entries, renaming }: DesignCardProps) {
  const isOpenable = design.trashedAtMs === null;
  // Don't render the thumbnail again on each keystroke of a rename.
  const thumbnailRevision = useRef(design.revision);
  if (renaming === null) thumbnailRevision.current = design.revision;
  const version = `${design.id} ${thumbnailRevision.current}`;
  const [isVisible, setIsVisible] = useState(false);
  const analysis = useDesignAnalysis(version, load, isVisible && isOpenable);
  const verdict = analysis === null ? null : shortVerdict(analysis.design, analysis.report);
  const thumbnail = (
    <Thumbnail version={version} load={load} report={analysis?.report ?? null} onVisible={() => setIsVisible(true)} />
  );
  return (
    <li className={styles["card"]} data-trashed={!isOpenable}>
      {isOpenable ? (
        <a className={styles["open"]} href={`#/design/${design.id}`} aria-label={`Open ${design.name}`}>
          {thumbnail}
        </a>
      ) : (
        thumbnail
      )}
      <div className={styles["caption"]}>
        <div className={styles["words"]}>
          {renaming === null ? <h2>{design.name}</h2> : <NameField name={design.name} {...renaming} />}
          <p>
            Saved {formatSavedTime(design.savedAtMs)}, {formatQuantity(design.nodeCount, "component")}
          </p>
          {/* Reserves one line for the verdict to prevent a layout shift when it loads. */}
          {isOpenable ? <Verdict verdict={verdict} /> : null}
        </div>
        <Menu
          align="end"
          trigger={<IconButton label={`More actions for ${design.name}`} icon={<Ellipsis size={16} />} />}
          items={entries}
        />
      </div>
    </li>
  );
}

function Verdict({ verdict }: { readonly verdict: ShortVerdict | null }) {
  return (
    <p className={styles["verdict"]} data-tone={verdict?.tone}>
      {verdict === null || verdict.tone === "plain" ? null : <TriangleAlert />}
      {verdict?.text ?? "\u00a0"}
    </p>
  );
}

interface NameFieldProps {
  readonly name: string;
  readonly start: () => Renaming;
  readonly onEnd: () => void;
}

/** Renames a design inline on its card. Blank input restores the automatic name. */
function NameField({ name, start, onEnd }: NameFieldProps) {
  const [savedName, setSavedName] = useState(name);
  const [renaming] = useState(start);
  // Finish saving the name if the user navigates away while the field is open.
  useEffect(() => () => void renaming.end(), [renaming]);
  const textInput = useTextEditing({
    label: "name of the design",
    committedText: savedName,
    commit(text) {
      setSavedName(text);
      renaming.write(toStoredName(text));
      return null;
    },
    // Close the field only after the save finishes, or the list might briefly show a stale name.
    onLeave: () => void renaming.end().then(onEnd),
  });
  return (
    <input
      {...textInput.handlers}
      className={styles["rename"]}
      aria-label="Design name"
      value={textInput.text}
      maxLength={limits.labelLength}
      // biome-ignore lint/a11y/noAutofocus: The field appears only after the user chooses Rename.
      autoFocus
      onFocus={(event) => {
        textInput.handlers.onFocus();
        event.target.select();
      }}
      onKeyDown={(event) => {
        if (isEnterOrEscape(event)) event.currentTarget.blur();
      }}
    />
  );
}
