const pageModules = import.meta.glob<string>(["../../../docs/**/*.md", "!../../../docs/{architecture,testing}.md"], {
  query: "?raw",
  import: "default",
});

const imageModules = import.meta.glob<string>("../../../docs/images/*", {
  query: "?url",
  import: "default",
  eager: true,
});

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

const docsFolder = "../../../docs/";

/** Returns the path in `docs/` of the file that `link` points to. */
const resolvePath = (link: string, fromPath: string): string => new URL(link, `file:///${fromPath}`).pathname.slice(1);

/** Returns a page's name in routes. A reference page has its folder in the name only if a guide has the same file name. */
export function pageNameOf(path: string): string {
  const fileName = path.replace("reference/", "");
  const isGuideName = docsFolder + fileName in pageModules;
  return (isGuideName ? path.replace("/", "-") : fileName).replace(/\.md$/, "");
}

const filesByPage = new Map(
  Object.entries(pageModules).map(([key, load]) => {
    const path = key.slice(docsFolder.length);
    return [pageNameOf(path), { path, load }];
  }),
);

/** The build writes this file. The app shows it, because browsers download Markdown or not by the host's content type. */
const licenses = {
  path: "licenses.md",
  load: () => fetch("third-party-licences.md").then((response) => response.text()),
};

/** Returns the anchor that GitHub gives a heading, so that the same links work in the repository and the editor. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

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
    return { alt, url: imageModules[docsFolder + resolvePath(link, path)] ?? link };
  });
}

/** Loads `PAGE`, `PAGE/ANCHOR`, or `PAGE#ANCHOR`, or the index if `route` is empty. Returns null if the page doesn't exist. */
export async function loadManualPage(route: string): Promise<ManualText | null> {
  const [name, anchor] = route.split(/[/#]/);
  const file = name === "licenses" ? licenses : filesByPage.get(name || "README");
  if (file === undefined) return null;
  const [, title, body = ""] = /^# (.*?)\r?\n(.*)$/s.exec(await file.load()) ?? [];
  // The development server has no license file, and responds with the app's page.
  if (title === undefined) return null;
  return { title, anchor, content: toContent(body, file.path) };
}
