// The contributor pages aren't part of the manual.
const files = import.meta.glob<string>(
  ["../../../docs/*.md", "!../../../docs/architecture.md", "!../../../docs/testing.md"],
  { query: "?raw", import: "default" },
);

/** Maps old pages and sections to their current routes, so that published links keep working. */
const movedRoutes: ReadonlyMap<string, string> = new Map([
  ["assistants", "mcp"],
  ["findings", "risks"],
  ["keys", "shortcuts"],
  ["parts", "components"],
  ["programs", "library"],
  ["together", "collaboration"],
  ["deploying", "self-hosting"],
  ["deployment", "machines"],
  ["cards", "drawing/cards-and-logos"],
  ["entities-and-endpoints", "journeys/entities-and-endpoints"],
  ["real-software", "accuracy/predicted-against-measured"],
  ["routes", "journeys/routes-and-sequence-diagrams"],
  ["text-pane", "text-syntax/text-pane"],
  ["import-formats", "importing/import-formats"],
  ["interview-evaluation", "interview-review/how-interview-diagrams-are-evaluated"],
  ["invite-a-friend", "collaboration/invite-a-remote-friend"],
  ["load-test-formats", "calibration/load-test-formats"],
  ["architecture", "README/for-contributors"],
  ["testing", "README/for-contributors"],
  ["accuracy/first-scores", "accuracy/guesses-and-advice"],
  ["storage/format-versions", "upgrading/format-versions"],
  ["storage/results-after-an-upgrade", "upgrading/changed-results-in-11"],
  ["command-line/coverage", "analysis/coverage"],
  ["command-line/quotas-and-rate-limits", "analysis/quotas-and-rate-limits"],
  ["command-line/scaling-plan", "scaling/use-the-plan-on-the-command-line"],
  ["command-line/simulation-summary", "simulation/simulation-summary"],
  ["command-line/slo-verdict-and-max-throughput", "analysis/slo-verdict-and-max-throughput"],
]);

export interface ManualText {
  readonly title: string;
  /** Markdown, with links rewritten to in-app routes. Screenshots are omitted to keep the offline cache small. */
  readonly source: string;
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

/**
 * The build writes this file. The app shows it, because browsers download Markdown or not by the host's content type.
 * Returns undefined on the development server, which responds with the app's page.
 */
async function fetchLicenses(): Promise<string | undefined> {
  const response = await fetch("third-party-licences.md");
  const text = await response.text();
  return text.startsWith("# ") ? text : undefined;
}

/** Loads `PAGE`, `PAGE/ANCHOR`, or `PAGE#ANCHOR`, or the index if `route` is empty. Returns null if the page doesn't exist. */
export async function loadManualPage(route: string): Promise<ManualText | null> {
  const [page, anchor] = resolveRoute(route);
  const text = await (page === "licenses" ? fetchLicenses() : files[`../../../docs/${page}.md`]?.());
  if (text === undefined) return null;
  const [, title = "", rest = ""] = /^# (.*?)\r?\n(.*)$/s.exec(text) ?? [];
  return {
    title,
    anchor,
    source: rest
      .replace(/^(<!--.*-->|!\[.*\]\(.*\))/gm, "")
      .replace(/\]\(#([\w-]+)\)/g, `](#/manual/${page}/$1)`)
      .replace(/\]\(([\w-]+)\.md#([\w-]+)\)/g, "](#/manual/$1/$2)")
      .replace(/\]\(([\w-]+)\.md\)/g, "](#/manual/$1)"),
  };
}
