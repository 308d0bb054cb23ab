import { FolderOpen } from "lucide-react";
import { type ReactNode, Suspense, useCallback, useEffect, useEffectEvent, useRef, useState } from "react";
import { useStore } from "zustand";
import type { StoreApi } from "zustand/vanilla";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import type { BackupFileControls } from "#src/editor/session/backup-file.ts";
import type { DesignStorage, WriterLock } from "#src/editor/session/ports.ts";
import type { Session } from "#src/editor/session/session.ts";
import type { StorageHealth } from "#src/editor/session/storage-health.ts";
import { CommandPaletteButton } from "#src/editor/shared/command-palette-button.tsx";
import { mainImportFormats } from "#src/editor/shared/import-request.ts";
import { StorageNotices } from "#src/editor/shared/storage-notices.tsx";
import { startFromTemplate } from "#src/editor/shared/template-design.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { isWithin } from "#src/editor/widgets/dom-events.ts";
import { SearchField } from "#src/editor/widgets/fields/search-field.tsx";
import { lazyComponent } from "#src/editor/widgets/lazy-component.tsx";
import { listen } from "#src/editor/widgets/listen.ts";
import { PageBar } from "#src/editor/widgets/page-bar.tsx";
import { matchShortcut } from "#src/editor/widgets/shortcuts.ts";
import { useToast } from "#src/editor/widgets/toast.tsx";
import { type Template, templates } from "#src/io/templates/templates.ts";
import { DesignList } from "./design-list.tsx";
import styles from "./designs.module.css";
import { EarlierBackupNotice } from "./earlier-backup-notice.tsx";
import { EmptyTrash } from "./empty-trash.tsx";
import { HomeCommandPalette, type QuestionSearch } from "./home-command-palette.tsx";
import { HomeMenu } from "./home-menu.tsx";
import type { HomePage } from "./home-pages.ts";
import { QuickAddField } from "./quick-add-field.tsx";
import { readSortOrder, recentDesigns, sortedDesigns } from "./sort-designs.ts";
import { SortMenu } from "./sort-menu.tsx";
import { StartingPoints } from "./starting-points.tsx";
import { StorageFooter } from "./storage-footer.tsx";
import { type Analyze, AnalyzeContext } from "./use-design-analysis.ts";
import { useDesignCommands, useDesigns } from "./use-designs.ts";

const TemplateGallery = lazyComponent(async () => (await import("./template-gallery.tsx")).TemplateGallery);

interface HomeProps {
  readonly page: HomePage | "start";
  readonly storage: DesignStorage;
  readonly lock: WriterLock;
  readonly currentWording: Session["currentWording"];
  readonly health: StoreApi<StorageHealth>;
  readonly onAdd: (design: Design) => void;
  readonly onDrill: (design: Design) => void;
  readonly onInterview: () => void;
  readonly loadQuestionSearch: () => Promise<QuestionSearch>;
  readonly practice: ReactNode;
  readonly notices: ReactNode;
  readonly onOpenFile: () => void;
  readonly onSaveBackup: () => void;
  readonly backupFile: BackupFileControls;
  readonly onImportEarlierBackup: () => void;
  /** Snoozes the backup reminder for a week. */
  readonly onSnoozeBackup: () => void;
  readonly analyze: Analyze;
}

const titles = {
  start: "Design a system. See what breaks first.",
  designs: "Your designs",
  templates: "Templates",
  practice: "Practice",
};

/** The home page, which lists this browser's designs and the options for creating one. */
export function Home(props: HomeProps) {
  const { page, storage, lock, health, backupFile, analyze } = props;
  const { onAdd: add, onDrill, onInterview, onOpenFile, onSaveBackup, onSnoozeBackup } = props;
  const isLeaving = useRef(false);
  const onAdd = useCallback(
    (design: Design) => {
      isLeaving.current = true;
      add(design);
    },
    [add],
  );
  const designs = useDesigns(storage, isLeaving);
  const commands = useDesignCommands(storage, lock, props.currentWording);
  const showToast = useToast();
  const openTemplate = useCallback(
    (template: Template, onLoad = onAdd) =>
      void startFromTemplate(template, onLoad, (message) => showToast({ message, tone: "over" })),
    [onAdd, showToast],
  );
  const { connection, backupFile: file } = useStore(health);
  const [isTrashOpen, setTrashOpen] = useState(false);
  const [query, setQuery] = useState("");
  const [order, setOrder] = useState(readSortOrder);
  const [isPaletteOpen, setPaletteOpen] = useState(false);
  useShortcut("Ctrl+K", () => setPaletteOpen(true));
  useShortcut("/", () => setPaletteOpen(true));
  useShortcut("Ctrl+O", onOpenFile);
  const activeDesigns = sortedDesigns(
    (designs ?? []).filter((design) => design.trashedAtMs === null),
    "changed",
  );
  const recent = recentDesigns(activeDesigns);
  const trashed = (designs ?? []).filter((design) => design.trashedAtMs !== null);
  // Show the templates only after the content above them loads, so that they don't shift during a click.
  const isLoaded = designs !== null || connection !== "open";
  // Leave the trash when it's empty, so that trashing another design doesn't reopen it.
  if (isTrashOpen && trashed.length === 0) setTrashOpen(false);
  const view = isTrashOpen ? "trash" : page;
  const title = useRef<HTMLHeadingElement>(null);
  const lastPage = useRef(page);
  useEffect(() => {
    if (lastPage.current === page) return;
    lastPage.current = page;
    setTrashOpen(false);
    title.current?.focus();
    window.scrollTo(0, 0);
  }, [page]);
  return (
    <AnalyzeContext value={analyze}>
      <PageBar>
        <nav className={styles["links"]}>
          {page === "start" ? <a href="#/practice">Practice</a> : <a href="#/">Home</a>}
        </nav>
        <CommandPaletteButton onClick={() => setPaletteOpen(true)} />
        <Button
          className={styles["openFile"]}
          icon={<FolderOpen size={16} />}
          aria-label="Import file…"
          onClick={onOpenFile}
        >
          <span>Import file…</span>
        </Button>
        <HomeMenu file={file} controls={backupFile} onSaveBackup={onSaveBackup} />
      </PageBar>
      <StorageNotices health={health} />
      <EarlierBackupNotice file={file} controls={backupFile} onImport={props.onImportEarlierBackup} />
      {props.notices}
      <main className={styles["content"]}>
        <div className={styles["heading"]}>
          <h1 ref={title} tabIndex={-1}>
            {isTrashOpen ? "Trash" : titles[page]}
          </h1>
          {view === "designs" && (
            <>
              <SearchField
                label="Search designs"
                value={query}
                onChange={setQuery}
                placeholder="Search designs"
                hintKey="/"
              />
              <SortMenu order={order} onChange={setOrder} />
            </>
          )}
          {isTrashOpen && (
            <Button variant="quiet" size="small" onClick={() => setTrashOpen(false)}>
              Back to your designs
            </Button>
          )}
          {isTrashOpen && trashed.length > 1 && <EmptyTrash designs={trashed} onRemove={commands.remove} />}
        </div>
        {view === "start" && <QuickAddField onAdd={onAdd} />}
        {view === "start" && activeDesigns.length > 0 && (
          <section>
            <div className={styles["heading"]}>
              <h2>Recent designs</h2>
              {activeDesigns.length > recent.length && <a href="#/designs">All {activeDesigns.length} designs</a>}
            </div>
            <DesignList designs={recent} storage={storage} commands={commands} />
          </section>
        )}
        {view === "designs" && (
          <DesignList
            designs={sortedDesigns(activeDesigns, order)}
            query={query}
            storage={storage}
            commands={commands}
          />
        )}
        {view === "trash" && <DesignList designs={trashed} storage={storage} commands={commands} />}
        {(page === "start" || page === "designs") && (
          <StorageFooter
            designs={designs ?? []}
            health={health}
            isTrashShown={isTrashOpen}
            onShowTrash={setTrashOpen}
            backupFile={backupFile}
            onSaveBackup={onSaveBackup}
            onSnooze={onSnoozeBackup}
          />
        )}
        {view === "start" && isLoaded && (
          <section>
            <h2 className={styles["heading"]}>Start a design</h2>
            <StartingPoints onAdd={onAdd} onOpenTemplate={openTemplate} />
          </section>
        )}
        <Suspense>{view === "templates" && <TemplateGallery onChoose={openTemplate} />}</Suspense>
        <Suspense fallback={<p role="status">Loading…</p>}>{view === "practice" && props.practice}</Suspense>
      </main>
      {isPaletteOpen && (
        <HomeCommandPalette
          designs={activeDesigns}
          loadQuestionSearch={props.loadQuestionSearch}
          actions={[
            {
              id: "new",
              label: "New design",
              keywords: ["blank canvas", "empty", "create"],
              onRun: () => onAdd(emptyDesign()),
            },
            {
              id: "open-file",
              label: "Import file",
              hint: mainImportFormats,
              keywords: ["open", "load", "upload", ...mainImportFormats.split(", ")],
              onRun: onOpenFile,
            },
            { id: "interview", label: "Practice an interview", keywords: ["mock", "recordings"], onRun: onInterview },
            {
              id: "practise",
              label: "Start failure drill",
              keywords: ["failure", "drill", "question"],
              onRun: () => openTemplate(pickRandomSystem(), onDrill),
            },
            { id: "save-backup", label: "Back up all designs", keywords: ["backup", "export"], onRun: onSaveBackup },
          ]}
          onOpenTemplate={openTemplate}
          onClose={() => setPaletteOpen(false)}
        />
      )}
    </AnalyzeContext>
  );
}

/** Picks from the gallery's first group, which contains complete systems like those in interview questions. */
function pickRandomSystem(): Template {
  const systems = templates.filter(({ group }) => group === templates[0]?.group);
  const system = systems[Math.floor(Math.random() * systems.length)];
  if (system === undefined) throw new Error("There are no templates");
  return system;
}

function useShortcut(shortcut: string, onTrigger: () => void): void {
  const trigger = useEffectEvent(onTrigger);
  useEffect(() => {
    function onKeyDown(event: KeyboardEvent): void {
      if (event.defaultPrevented || matchShortcut(event, [shortcut]) === null) return;
      const isTyping = isWithin(event.target, "input, [role=dialog], dialog");
      if (isTyping && !event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      trigger();
    }
    // The window gets the event last, so a search field's shortcut takes priority.
    return listen(window, "keydown", onKeyDown);
  }, [shortcut]);
}
