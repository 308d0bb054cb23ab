import { BookOpen } from "lucide-react";
import { useCallback, useEffect, useMemo, useState } from "react";
import { catalog, kindTitle } from "#library/catalog.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { recordName } from "#src/core/design/names.ts";
import { findById } from "#src/core/util/collections.ts";
import type { Action } from "#src/editor/session/actions.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { isCallable, selectedCaller } from "#src/editor/shared/components/node-creation.ts";
import {
  type NodeSuggestion,
  plainKind,
  searchAllSuggestions,
  suggestNextNodes,
} from "#src/editor/shared/components/node-suggestions.ts";
import { renderKindIcon } from "#src/editor/shared/kind-assets.ts";
import { openGuidePage, useGuideIndex } from "#src/editor/ui-store/guide-port.ts";
import { useSession, useSessionCommands } from "#src/editor/ui-store/use-session.ts";
import { CommandPalette } from "#src/editor/widgets/command-palette.tsx";
import { parseTextSyntax } from "#src/io/text-syntax/parse-text-syntax.ts";
import { commandGroups } from "./command-groups.ts";
import { useMenuActions } from "./diagram-actions.ts";
import type { SynonymTables } from "./match-actions.ts";
import { cachedSearchPhrase, containsPhrase, isSamePhrase, toSearchPhrase } from "./search-phrase.ts";

const maxSettingResults = 5;

/** The command palette, which searches actions, the design's components, and component types to add. */
export function CommandDialog({ onClose }: { readonly onClose: () => void }) {
  const session = useSessionCommands();
  const actions = useMenuActions();
  const state = useSession((current) => current);
  const guide = useGuideIndex();
  const synonyms = useSynonyms();
  const sources = useMemo(() => {
    const run = (id: string) => findById(actions, id)?.run();
    const caller = selectedCaller(state);
    const afterSuffix = (kind: string) => (caller !== null && isCallable(kind) ? ` after ${recordName(caller)}` : "");
    const toAddCommand = ({ key, title, hint, kind, selection, named = null }: NodeSuggestion) => {
      if ("existingId" in selection) return [];
      const { kind: insert, ...choice } = selection.component;
      return {
        id: `add ${key}`,
        label: `Add ${title}${afterSuffix(kind)}`,
        title,
        hint,
        named,
        icon: renderKindIcon(kind),
        onRun: () => {
          session.setTool({ insert, ...choice });
          run("place-armed-after");
        },
      };
    };
    const nodes = [...state.design.nodes.values()].map((node) => ({
      id: `part ${node.id}`,
      label: recordName(node),
      kind: node.kind,
      hint: kindTitle(node.kind),
      icon: renderKindIcon(node.kind),
      onRun: () => {
        session.select([node.id], []);
        run("fit-selection");
      },
    }));
    const settings = (query: string) => {
      const matches = findKindsWithSetting(catalog.values(), query);
      const inDesign = matches.flatMap(({ kind, setting }) =>
        nodes.filter((node) => node.kind === kind.id).map((node) => ({ ...node, hint: setting })),
      );
      const addable = matches.flatMap(({ kind: { id, title }, setting }) =>
        toAddCommand({ key: id, title, hint: setting, kind: id, selection: { component: { kind: id } } }),
      );
      return [...inDesign, ...addable]
        .slice(0, maxSettingResults)
        .map((command) => ({ ...command, id: `setting ${command.id}` }));
    };
    return {
      // Omit the action that opens this palette.
      actions: actions.filter(({ id }) => id !== "search").map((action) => commandOf(action, state)),
      synonyms,
      nodes,
      settings,
      next: caller === null ? [] : suggestNextNodes(state.design, caller.id, "").flatMap(toAddCommand),
      addable: (query: string) => searchAllSuggestions(query).flatMap(toAddCommand),
      pages: (query: string) =>
        (guide?.pagesFor(query) ?? []).map(({ page, match }) => ({
          id: `guide ${page.id}`,
          label: page.title,
          icon: <BookOpen size={16} />,
          isNamed: match === "named",
          onRun: () => openGuidePage(session, page.id),
        })),
      plain: (query: string) => ({
        id: "add plain box",
        label: `Add “${query}”${afterSuffix(plainKind)}`,
        hint: "plain box",
        icon: renderKindIcon(plainKind),
        onRun: () =>
          void session.addFromText(parseTextSyntax(`${caller === null ? "" : "-> "}"${query.replaceAll('"', "")}"`)),
      }),
    };
  }, [actions, state, session, guide, synonyms]);
  const find = useCallback((query: string) => commandGroups(sources, query), [sources]);
  return <CommandPalette onClose={onClose} find={find} placeholder="Search commands and components" />;
}

function commandOf(action: Action, state: SessionState) {
  return {
    id: action.id,
    group: action.group,
    label: action.name,
    keywords: action.keywords ?? [],
    hint: action.isOn === undefined ? action.hint : action.isOn() ? "on" : "off",
    shortcut: action.shortcuts?.[0] ?? action.browserShortcuts?.[0],
    disabledReason: action.disabledReason?.(state) ?? undefined,
    onRun: action.run,
  };
}

interface SettingMatch {
  readonly kind: ComponentKind;
  readonly setting: string;
}

/**
 * Returns the component types that have a setting named in the query. A one-word query must match the setting's whole
 * title.
 */
export function findKindsWithSetting(kinds: Iterable<ComponentKind>, text: string): readonly SettingMatch[] {
  const query = toSearchPhrase(text);
  const isMatch = query.words.length > 1 ? containsPhrase : isSamePhrase;
  return [...kinds].flatMap((kind) => {
    const field = kind.form.find(({ title }) => isMatch(cachedSearchPhrase(title), query));
    return field === undefined ? [] : [{ kind, setting: field.title }];
  });
}

let tables: SynonymTables = { terms: {} };

/** Never rejects. If the download fails, the search uses only labels and keywords. */
async function loadSynonyms(): Promise<SynonymTables> {
  tables = await import("./synonym-tables.ts").then(
    ({ synonymTables }) => synonymTables,
    () => tables,
  );
  return tables;
}

export function preloadSynonyms(): void {
  void loadSynonyms();
}

/** Returns empty tables until the synonyms have loaded. */
function useSynonyms(): SynonymTables {
  const [loaded, setLoaded] = useState(tables);
  useEffect(() => void loadSynonyms().then(setLoaded), []);
  return loaded;
}
