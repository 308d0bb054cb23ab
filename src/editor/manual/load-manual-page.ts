import { filesByPage, imageUrlsByPath, type ManualFile, pageNameOf, resolvePath } from "./manual-files.ts";
import movedRouteTable from "./moved-routes.json" with { type: "json" };

/** Maps old pages and sections to their current routes, so that published links keep working. */
const movedRoutes: ReadonlyMap<string, string> = new Map(Object.entries(movedRouteTable));

interface ManualImage {
  readonly url: string;
  readonly alt: string;
}

export interface ManualText {
  readonly title: string;
  /** Images, and Markdown whose links are in-app routes. */
  readonly content: readonly (string | ManualImage)[];
  /** The section to scroll to. */
  readonly anchor?: string | undefined;
}

/** Returns the anchor that GitHub gives a heading, so that the same links work in the repository and the editor. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

function resolveRoute(route: string): readonly (string | undefined)[] {
  const [name = "", anchor] = route.split(/[/#]/);
  const movedSection = movedRoutes.get(`${name}/${anchor}`);
  if (movedSection !== undefined) return movedSection.split("/");
  const [page, firstSection] = (movedRoutes.get(name) ?? (name || "README")).split("/");
  return [page, anchor ?? firstSection];
}

/** The build writes this file. The app shows it, because browsers download Markdown or not by the host's content type. */
const licenses: ManualFile = {
  path: "licenses.md",
  load: () => fetch("third-party-licences.md").then((response) => response.text()),
};

function withRouteLinks(markdown: string, path: string): string {
  return markdown.replace(/\]\(([\w./-]+\.md)?(?:#([\w-]+))?\)/g, (_, file: string | undefined, anchor?: string) => {
    const page = pageNameOf(resolvePath(file ?? "", path));
    return `](#/manual/${anchor === undefined ? page : `${page}/${anchor}`})`;
  });
}

function toContent(markdown: string, path: string): ManualText["content"] {
  // The view treats "<" and "]" as plain text, so it would show the backslash that escapes them.
  const withoutMarkers = markdown.replace(/^<!--.*-->/gm, "").replace(/\\([<\]])/g, "$1");
  return withoutMarkers.split(/^(!\[.*\]\(.*\))/m).map((text) => {
    const [, alt, link = ""] = /^!\[(.*)\]\((.*)\)$/.exec(text) ?? [];
    if (alt === undefined) return withRouteLinks(text, path);
    return { alt, url: imageUrlsByPath.get(resolvePath(link, path)) ?? link };
  });
}

/** Loads `PAGE`, `PAGE/ANCHOR`, or `PAGE#ANCHOR`, or the index if `route` is empty. Returns null if the page doesn't exist. */
export async function loadManualPage(route: string): Promise<ManualText | null> {
  const [page = "", anchor] = resolveRoute(route);
  const file = page === "licenses" ? licenses : filesByPage.get(page);
  if (file === undefined) return null;
  const [, title, body = ""] = /^# (.*?)\r?\n(.*)$/s.exec(await file.load()) ?? [];
  // The development server has no license file, and responds with the app's page.
  if (title === undefined) return null;
  return { title, anchor, content: toContent(body, file.path) };
}
