import { type KeyboardEvent, type ReactElement, type UIEvent, useEffect, useMemo, useRef, useState } from "react";
import { providerOf } from "#src/analysis/appearance/provider-style.ts";
import { setIcon } from "#src/core/design/commands/set-icon.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { idsOf } from "#src/core/util/collections.ts";
import { showLogos, useIconUrl } from "#src/editor/shared/components/use-logo.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { chooseImage } from "#src/editor/widgets/choose-files.ts";
import { hasShortcutModifier } from "#src/editor/widgets/dom-events.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { SegmentedControl } from "#src/editor/widgets/fields/segmented-control.tsx";
import type { IconSet } from "#src/io/logos/find-icon-id.ts";
import { type IconEntry, iconSetTitles, searchIcons } from "#src/io/logos/search-icons.ts";
import { readIconImage } from "../images/read-icon-image.ts";
import styles from "./icon-picker.module.css";

const columns = 5;
/** Icons are added in pages, so that only those near the view are downloaded. */
const pageSize = 8 * columns;

const setOptions = [["all", "All"] as const, ...iconSetTitles].map(([value, label]) => ({ value, label }));

interface IconPickerProps {
  readonly nodes: readonly DesignNode[];
  readonly onClose: () => void;
}

export function IconPicker({ nodes, onClose }: IconPickerProps): ReactElement {
  const session = useSessionCommands();
  const root = useRef<HTMLDivElement>(null);
  const [query, setQuery] = useState("");
  const [set, setSet] = useState<IconSet | "all">("all");
  const provider = useSession(({ diagram }) => nodes[0] && providerOf(diagram, nodes[0]));
  const icons = useMemo(() => searchIcons(query, set, provider), [query, set, provider]);
  const focus = (selector: string): void => root.current?.querySelector<HTMLElement>(selector)?.focus();
  useEffect(() => root.current?.querySelector("input")?.focus(), []);

  function choose(icon: string | DesignImage | null): void {
    if (!session.runOrNotify("Set icon", setIcon, { ids: idsOf(nodes), icon })) return;
    if (typeof icon === "string" && icon !== "none" && !showLogos.isOn()) showLogos.toggle();
    onClose();
  }

  async function upload(file: File): Promise<void> {
    const image = await readIconImage(file);
    if (typeof image === "string") session.notify("problem", image);
    else choose(image);
  }

  function onSearchKeyDown(event: KeyboardEvent): void {
    const [first] = icons;
    if (event.key === "ArrowDown") focus("[role=option][tabindex='0']");
    else if (event.key === "Enter" && query !== "" && first !== undefined) choose(first.id);
    else return;
    event.preventDefault();
  }

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: The handlers only keep events from the toolbar and the canvas.
    <div ref={root} className={styles["picker"]} onMouseDown={(event) => event.stopPropagation()} onKeyDown={keepKeys}>
      <SearchField
        label="Search icons"
        placeholder="Search icons"
        value={query}
        onChange={setQuery}
        inputProps={{ onKeyDown: onSearchKeyDown }}
      />
      <SegmentedControl label="Icon set" value={set} options={setOptions} onChange={setSet} />
      <IconGrid
        key={`${set} ${query}`}
        icons={icons}
        isChosen={(id) => nodes.every(({ icon }) => icon === id)}
        onChoose={choose}
        onLeave={() => focus("input")}
      />
      <div className={styles["footer"]}>
        <span role="status">{icons.length === 1 ? "1 icon" : `${icons.length.toLocaleString("en")} icons`}</span>
        <Button size="small" onClick={() => choose(null)}>
          Match name
        </Button>
        <Button size="small" onClick={() => choose("none")}>
          Type's icon
        </Button>
        <Button size="small" onClick={() => chooseImage((file) => void upload(file))}>
          Your image…
        </Button>
      </div>
    </div>
  );
}

/** Delete and the single-key shortcuts would act on the selected component. */
function keepKeys(event: KeyboardEvent): void {
  if (event.key !== "Tab" && event.key !== "Escape" && !hasShortcutModifier(event)) event.stopPropagation();
}

interface IconGridProps {
  readonly icons: readonly IconEntry[];
  readonly isChosen: (id: string) => boolean;
  readonly onChoose: (id: string) => void;
  /** Called for the Up key in the first row. */
  readonly onLeave: () => void;
}

/** The grid is one Tab stop, and the arrow keys move within it. */
function IconGrid({ icons, isChosen, onChoose, onLeave }: IconGridProps): ReactElement {
  const [active, setActive] = useState(0);
  const [scrolledCount, setScrolledCount] = useState(pageSize);
  // The rows that the next key can reach must already exist.
  const shown = icons.slice(0, Math.max(scrolledCount, (Math.floor(active / columns) + 5) * columns));

  function onKeyDown(event: KeyboardEvent): void {
    const targets: Readonly<Record<string, number>> = {
      ArrowLeft: active - 1,
      ArrowRight: active + 1,
      ArrowUp: active - columns,
      ArrowDown: active + columns,
      PageUp: active - 3 * columns,
      PageDown: active + 3 * columns,
      Home: 0,
      End: shown.length - 1,
    };
    const target = targets[event.key];
    if (target === undefined) return;
    event.preventDefault();
    const options = [...event.currentTarget.querySelectorAll("button")];
    if (event.key === "ArrowUp" && target < 0) onLeave();
    else options[Math.max(0, Math.min(target, options.length - 1))]?.focus();
  }

  function onScroll({ currentTarget: { scrollTop, clientHeight, scrollHeight } }: UIEvent): void {
    if (scrollTop + 2 * clientHeight > scrollHeight) setScrolledCount(shown.length + pageSize);
  }

  if (icons.length === 0)
    return <p className={styles["empty"]}>No icon matches. Try fewer words, or use your image.</p>;
  return (
    <div
      role="listbox"
      aria-label="Icons"
      className={styles["grid"]}
      style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      onKeyDown={onKeyDown}
      onScroll={onScroll}
    >
      {shown.map(({ id, title, set }, index) => (
        <button
          key={id}
          type="button"
          role="option"
          aria-selected={isChosen(id)}
          aria-label={`${title}, ${iconSetTitles.get(set)}`}
          title={`${title}, ${iconSetTitles.get(set)}`}
          tabIndex={index === active ? 0 : -1}
          onFocus={() => setActive(index)}
          onClick={() => onChoose(id)}
        >
          <IconImage id={id} />
          <span className={styles["title"]}>{title.replace(/^(?:Amazon|AWS|Azure) (?=...)/, "")}</span>
        </button>
      ))}
    </div>
  );
}

function IconImage({ id }: { readonly id: string }): ReactElement {
  const url = useIconUrl(id);
  return <span className={styles["image"]}>{url !== null && <img src={url} alt="" />}</span>;
}
