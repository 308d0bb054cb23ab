const files = import.meta.glob<string>("../../../docs/*.md", { query: "?raw", import: "default" });

/** Maps old page names to current ones, so that published links keep working. */
const renamedPages: ReadonlyMap<string, string> = new Map([
  ["assistants", "mcp"],
  ["findings", "risks"],
  ["keys", "shortcuts"],
  ["parts", "components"],
  ["programs", "library"],
  ["together", "collaboration"],
]);

export interface ManualText {
  readonly title: string;
  /** Markdown, with links rewritten to in-app routes. Screenshots are omitted to keep the offline cache small. */
  readonly source: string;
}

/** Loads a documentation page by file name, or the index if `name` is empty. Returns null if the page doesn't exist. */
export async function loadManualPage(name: string): Promise<ManualText | null> {
  const text = await files[`../../../docs/${renamedPages.get(name) ?? (name || "README")}.md`]?.();
  if (text === undefined) return null;
  const [, title = "", rest = ""] = /^# (.*?)\r?\n(.*)$/s.exec(text) ?? [];
  return {
    title,
    source: rest
      .replace(/^(<!--.*-->|!\[.*\]\(.*\))/gm, "")
      // The fragment holds the app's route, so a link within the page becomes plain text.
      .replace(/\[([^\]]+)\]\(#[\w-]+\)/g, "$1")
      .replace(/\]\(([\w-]+)\.md(?:#[\w-]+)?\)/g, "](#/manual/$1)"),
  };
}
