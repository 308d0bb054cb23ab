import "./recover.css";
import { resolveImageRefsInText } from "#src/core/design/file/image-refs.ts";
import { errorMessageOf } from "#src/core/util/result.ts";
import { backupName, describeBackup } from "#src/editor/shared/backup-text.ts";
import { download, fileName } from "#src/editor/shared/download.ts";
import { type RawRecord, readRawRecords, readUnrestoredBackups } from "#src/editor/storage/raw-records.ts";
import { writeBackup } from "#src/features/backup/storage/backup-jobs.ts";
import { loadAllGoals } from "#src/features/interview/ui/goals/goal-storage.ts";

/** Lists the raw database records for download. Uses plain DOM elements so that it works if the app fails to load. */
export async function showRecovery(root: HTMLElement): Promise<void> {
  document.title = "Recover designs – Plimsoll";
  const page = newPage(root, "Recover designs");
  page.append(
    paragraph("This page lists everything that Plimsoll stored in this browser. It doesn't modify any data."),
  );
  let stored: readonly RawRecord[] = [];
  let isReadable = true;
  try {
    stored = await readRawRecords(indexedDB);
  } catch (error) {
    isReadable = false;
    page.append(paragraph(`Couldn't read browser storage: ${errorMessageOf(error)}`));
  }
  const backupRecords = await readUnrestoredBackups(stored);
  const localBackups = backupRecords.filter((record) => record.store === "second copies");
  const designs = stored.filter((record) => record.store === "designs");
  const earlier = earlierVersions(stored);
  const records = [...stored, ...backupRecords];
  if (isReadable && records.length === 0) page.append(paragraph("There are no designs in this browser."));
  const downloadAllButton = button("Download everything", () => {
    download("plimsoll-recovered.json", JSON.stringify(records, null, 2));
  });
  const homeLink = link("All designs", "#/");
  page.append(records.length === 0 ? actions(homeLink) : actions(backupButton(page), downloadAllButton, homeLink));
  const textWithImages = createImageInliner(records);
  if (designs.length > 0) page.append(recordList(designs, textWithImages));
  if (localBackups.length > 0) {
    page.append(
      paragraph(`Local backups of designs missing from the database: ${localBackups.length}`),
      recordList(localBackups, textWithImages),
    );
  }
  if (earlier.length > 0)
    page.append(paragraph(`Earlier versions: ${earlier.length}`), recordList(earlier, textWithImages));
}

/** Creates a button that downloads a backup. Any Plimsoll installation can import the file. */
function backupButton(page: HTMLElement): HTMLElement {
  const outcome = paragraph("");
  outcome.setAttribute("role", "status");
  page.append(outcome);
  const save = button("Back up all designs", () => {
    save.disabled = true;
    const onProgress = (done: number, total: number) => {
      outcome.textContent = `Backing up: ${done} of ${total} designs`;
    };
    writeBackup(loadAllGoals(), onProgress, new AbortController().signal)
      .then((written) => {
        if (written.ok) download(backupName(new Date()), written.value.file);
        outcome.textContent = written.ok ? describeBackup(written.value) : formatBackupError(written.problem);
      })
      .catch((error: unknown) => {
        outcome.textContent = formatBackupError(errorMessageOf(error));
      })
      .finally(() => {
        save.disabled = false;
      });
  });
  return save;
}

const formatBackupError = (reason: string): string =>
  `Backup failed: ${reason}. Use "Download everything" instead. You can also import that file.`;

/** Explains that designs are stored at 127.0.0.1, separately from `localhost`. Resolves if the user chooses to stay. */
export function showLoopbackNotice(root: HTMLElement, localhostUrl: URL): Promise<void> {
  const page = newPage(root, "You have designs stored at this URL");
  const localhostLink = link(`Open ${localhostUrl.host}`, localhostUrl.href);
  page.append(
    paragraph(
      `Plimsoll normally runs at ${localhostUrl.host}, and browsers store designs separately for each origin. To use these designs there, back them up and import the backup. They also remain here.`,
    ),
  );
  return new Promise((resolve) => {
    page.append(actions(backupButton(page), localhostLink, button("Stay here", resolve)));
  });
}

export function showStartFailure(root: HTMLElement, error: unknown): void {
  const page = newPage(root, "Plimsoll didn't start");
  page.append(
    paragraph(`${errorMessageOf(error)} Your designs are still in this browser. Reload the page or download them.`),
    actions(
      button("Reload", () => location.reload()),
      link("Recover designs", "#/recover"),
    ),
  );
}

function newPage(root: HTMLElement, title: string): HTMLElement {
  const page = element("main", element("h1", title));
  page.className = "recovery";
  root.replaceChildren(page);
  return page;
}

/**
 * Returns the version records, labeled with the design name and any version name. Excludes editor state, images, and
 * interviews.
 */
function earlierVersions(stored: readonly RawRecord[]): readonly RawRecord[] {
  const keyOf = ({ id, revision }: RawRecord) => `${id} ${revision}`;
  const recordsInTable = (store: string) => stored.filter((record) => record.store === store);
  const designs = new Map(recordsInTable("designs").map((record) => [record.id, record.name]));
  const names = new Map(recordsInTable("versionNames").map((record) => [keyOf(record), record.name]));
  const versions = stored.filter(
    ({ store }) => !["designs", "versionNames", "editing", "images", "interviews", "interviewEvents"].includes(store),
  );
  return versions.map((record) => {
    const design = designs.get(record.id) ?? record.name;
    const name = names.get(keyOf(record));
    return { ...record, name: name === undefined ? design : `${design}: ${name}` };
  });
}

/** Returns a function that inlines the referenced images into a record's text. */
function createImageInliner(records: readonly RawRecord[]): (record: RawRecord) => string {
  const images = new Map(records.flatMap(({ store, name, text }) => (store === "images" ? [[name, text]] : [])));
  return ({ text }) => resolveImageRefsInText(text, images);
}

function recordList(records: readonly RawRecord[], textWithImages: (record: RawRecord) => string): HTMLElement {
  const rows = records.map((record) => {
    const savedAt = record.savedAtMs === null ? "" : new Date(record.savedAtMs).toLocaleString();
    return element(
      "li",
      element("span", record.name),
      element("span", savedAt),
      element("span", `${record.text.length.toLocaleString()} characters`),
      button("Download", () => download(fileName(record.name, "plimsoll.json"), textWithImages(record))),
    );
  });
  return element("ul", ...rows);
}

function element<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  ...children: readonly (Node | string)[]
): HTMLElementTagNameMap[Tag] {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

const paragraph = (text: string): HTMLElement => element("p", text);

function button(text: string, onclick: () => void): HTMLButtonElement {
  return Object.assign(element("button", text), { type: "button", onclick });
}

function link(text: string, href: string): HTMLElement {
  return Object.assign(element("a", text), { className: "button", href });
}

function actions(...elements: readonly HTMLElement[]): HTMLElement {
  return Object.assign(element("div", ...elements), { className: "actions" });
}
