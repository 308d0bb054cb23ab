import { describe, expect, it } from "vitest";
import { catalog } from "#library/catalog.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import { searchAllSuggestions } from "#src/editor/shared/components/node-suggestions.ts";
import { findKindsWithSetting } from "#src/editor/shell/command-dialog.tsx";
import { type CommandSources, commandGroups } from "#src/editor/shell/command-groups.ts";
import { synonymTables } from "#src/editor/shell/synonym-tables.ts";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { findStrongGuideMatches } from "#src/features/guide/model/search-guide.ts";
import { applyQuickAdd } from "#tests/support/editor/apply-quick-add.ts";

const onRun = () => undefined;

function commandSources(nodeLabels: readonly string[] = [], isSelected = true): CommandSources {
  const action = (label: string, keywords: readonly string[] = [], disabledReason?: string) => ({
    id: label,
    group: "edit" as const,
    label,
    keywords,
    disabledReason,
    onRun,
  });
  return {
    actions: [
      action("Undo", [], "Nothing to undo."),
      action("Connect to component", ["arrow"], isSelected ? undefined : "Select one component first."),
      action("See half of its requests fail", ["what if", "failure", "chaos"]),
      action("Auto layout", ["layout", "tidy"]),
      action("Show everything", ["fit", "zoom"]),
      action("Cut the selection", [], "No component is selected."),
    ],
    synonyms: { terms: { Undo: ["history", "revert"] } },
    settings: (query) =>
      findKindsWithSetting(catalog.values(), query).map(({ kind }) => ({
        id: `setting ${kind.id}`,
        label: kind.title,
        onRun,
      })),
    nodes: nodeLabels.map((label) => ({ id: `part ${label}`, label, onRun })),
    addable: (query) =>
      searchAllSuggestions(query).map(({ kind, title, named = null }) => ({
        id: `add ${kind}`,
        label: `Add ${title}`,
        title,
        named,
        onRun,
      })),
    next: [{ id: "add next", label: "Add Cache after API", onRun }],
    pages: (query) =>
      findStrongGuideMatches(query).map(({ page, match }) => ({
        id: `guide ${page.id}`,
        label: page.title,
        isNamed: match === "named",
        onRun,
      })),
    plain: (query) => ({ id: `add “${query}”`, label: `Add “${query}”`, onRun }),
  };
}

const hits = (query: string, nodeLabels?: readonly string[]) =>
  commandGroups(commandSources(nodeLabels), query).flatMap(({ commands }) => commands.map(({ id }) => id));
const first = (query: string, nodeLabels?: readonly string[]) => hits(query, nodeLabels)[0];

describe("commandGroups", () => {
  it("ranks an exactly named action first, and adds a component by its product name", () => {
    expect(first("auto layout", ["Auto layout"])).toBe("Auto layout");
    expect(first("redis")).toBe("add cache");
    expect(first("redis", ["Redis"])).toBe("add cache");
  });

  it("ranks an existing component above adding a new one", () => {
    expect(first("booking", ["Booking API"])).toBe("part Booking API");
    expect(first("api", ["Booking API"])).toBe("part Booking API");
    expect(first("api", ["Rapid store"])).toBe("add service");
  });

  it("ranks an exactly named component type above an action that only starts with the query", () => {
    expect(first("search")).toBe("add search-index");
    expect(first("connect")).toBe("Connect to component");
  });

  it("finds actions by any word of their label or keywords", () => {
    expect(first("tidy")).toBe("Auto layout");
    expect(hits("everything show")).toEqual(["Show everything", "add “everything show”"]);
  });

  it("doesn't match characters that only appear in order", () => {
    expect(hits("redis")).not.toContain("See half of its requests fail");
  });

  it("ranks a disabled action that starts with the query above weaker matches", () => {
    const unselected = (query: string, nodeLabels?: readonly string[]) =>
      commandGroups(commandSources(nodeLabels, false), query).flatMap(({ commands }) => commands.map(({ id }) => id));
    expect(unselected("connect")[0]).toBe("Connect to component");
    expect(unselected("connect").length).toBeGreaterThan(1);
    expect(unselected("connect", ["Connect proxy"]).slice(0, 2)).toEqual([
      "part Connect proxy",
      "Connect to component",
    ]);
    expect(first("undo", ["Undo log"])).toBe("Undo");
    expect(first("undo", ["Undo"])).toBe("part Undo");
  });

  it("lists other disabled actions last, and only in a search", () => {
    expect(hits("selection").at(-1)).toBe("Cut the selection");
    expect(hits("")).not.toContain("Cut the selection");
  });

  it("starts with the suggested next component and ends with a plain box named after the query", () => {
    expect(hits("")[0]).toBe("add next");
    expect(hits("Fraud check")).toEqual(["add “Fraud check”"]);
  });

  it("ranks guide pages below components and actions, and above a plain box only if the query names them", () => {
    expect(first("cache")).toBe("add cache");
    expect(hits("cache")).toContain("guide cache");
    expect(first("chaos")).toBe("See half of its requests fail");
    expect(first("slow queries")).toBe("guide indexes");
    expect(hits("receipts")).toEqual(["add “receipts”", "guide chat-signals"]);
  });

  it("adds an exactly named component type first, and still lists the design's components", () => {
    expect(first("cache", ["Link cache", "Cache"])).toBe("add cache");
    expect(hits("cache", ["Link cache", "Cache"]).filter((id) => id.startsWith("part "))).toEqual([
      "part Cache",
      "part Link cache",
    ]);
    expect(first("add a load balancer")).toBe("add load-balancer");
  });

  it("ranks a standard term below a component with that exact name and above other components", () => {
    expect(first("reverting")).toBe("Undo");
    expect(first("history", ["History"])).toBe("part History");
    expect(hits("history", ["History DB"]).slice(0, 2)).toEqual(["Undo", "part History DB"]);
  });

  it("ranks a plain box first if a query that contains a command's label looks like a name", () => {
    expect(first("nicer auto layout")).toBe("Auto layout");
    expect(first("auto layout service")).toBe("add “auto layout service”");
    expect(first("Nicer auto layout")).toBe("add “Nicer auto layout”");
  });

  it("ranks a component type that has the named setting above a plain box", () => {
    expect(first("rebalance pause")).toBe("setting stream");
  });

  it("offers only a plain box for a query without words", () => {
    expect(hits("?!")).toEqual(["add “?!”"]);
  });

  it("lists each command once", () => {
    for (const query of ["undo", "connect", "cut", "search", "redis", "show"]) {
      const run = hits(query, ["Undo", "Redis"]).filter((id) => !id.startsWith("add "));
      expect(run).toEqual([...new Set(run)]);
    }
  });
});

const { terms } = synonymTables;
const tableSources: CommandSources = {
  ...commandSources(),
  synonyms: synonymTables,
  actions: Object.keys(terms).map((id) => ({ id, group: "edit", label: "Action", onRun })),
  pages: () => [],
};
const firstId = (query: string) => commandGroups(tableSources, query)[0]?.commands[0]?.id;

describe("synonym tables", () => {
  it("ranks each synonym's own action first", () => {
    const misses = Object.entries(terms).flatMap(([id, texts]) =>
      texts.filter((text) => firstId(text) !== id).map((text) => `${id}: ${text}`),
    );
    expect(misses).toEqual([]);
  });

  it("doesn't displace any component type or product name", () => {
    const names = [...catalog.values()].flatMap(({ title, presets }) => [
      title,
      ...presets.map((preset) => productName(preset.title)),
    ]);
    expect([...new Set(names)].filter((name) => !firstId(name)?.startsWith("add "))).toEqual([]);
  });
});

it("rankCommands matches inflections after literal matches", () => {
  const commands = [{ label: "Practice an interview" }, { label: "Interviews" }, { label: "New design" }];
  expect(rankCommands(commands, "interviews")).toEqual([commands[1], commands[0]]);
  expect(rankCommands(commands, "practising")).toEqual([commands[0]]);
});

/** Common search terms for each component type. */
const commonTerms: Readonly<Record<string, readonly string[]>> = {
  client: ["client", "user", "web", "app", "browser", "mobile"],
  "load-balancer": ["lb", "load balancer"],
  service: ["api", "service"],
  "api-gateway": ["gateway"],
  cache: ["redis", "cache"],
  "relational-database": ["postgres", "db", "database", "mysql"],
  "document-store": ["mongo"],
  stream: ["kafka"],
  queue: ["queue", "sqs", "rabbit"],
  worker: ["worker"],
  cdn: ["cdn"],
  "search-index": ["search", "elasticsearch"],
  "payment-provider": ["stripe", "payment"],
  "task-scheduler": ["cron"],
  "serverless-function": ["lambda"],
  region: ["region"],
  network: ["vpc"],
  boundary: ["boundary"],
  "authentication-service": ["auth"],
  "key-value-store": ["dynamo"],
  "object-storage": ["s3", "blob"],
  "websocket-gateway": ["websocket"],
  "rate-limiter": ["rate limiter"],
  "consensus-store": ["zookeeper"],
  "notification-provider": ["notification"],
  monitoring: ["monitoring"],
};

/** In quick add, these words name an activity, not a component type. */
const activities = new Set(["search", "payment"]);

it("the command palette and quick add map 42 common words to the same component types", () => {
  const query = Object.entries(commonTerms).flatMap(([kind, all]) => all.map((word) => [word, kind] as const));
  expect(query).toHaveLength(42);
  for (const [word, kind] of query) {
    expect(firstId(word), word).toBe(`add ${kind}`);
    const [node] = applyQuickAdd(word).design.nodes.values();
    expect(node?.kind, word).toBe(activities.has(word) ? "undecided" : kind);
  }
});
