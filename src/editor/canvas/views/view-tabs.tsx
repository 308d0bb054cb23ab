import { Plus, X } from "lucide-react";
import { type ReactNode, useEffect, useMemo, useState } from "react";
import { groupSubject } from "#src/analysis/appearance/views/create-view.ts";
import { questionOf } from "#src/analysis/what-if/saved-questions.ts";
import { nodeName, recordName } from "#src/core/design/names.ts";
import { ancestorsOf, canvasItemCount } from "#src/core/design/queries.ts";
import { mainViewName, type View, visibleSubset } from "#src/core/design/views/view.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { isViewUnsaved } from "#src/editor/session/view-state.ts";
import { ActionLabel } from "#src/editor/shared/action-label.tsx";
import { closeQuestion, showQuestion } from "#src/editor/ui-store/open-question.ts";
import { defineSlice, uiStore } from "#src/editor/ui-store/ui-store.ts";
import {
  useActions,
  useDesign,
  useDiagram,
  useIsReadOnly,
  useRegisteredActions,
  useSession,
  useSessionCommands,
} from "#src/editor/ui-store/use-session.ts";
import { Button } from "#src/editor/widgets/button.tsx";
import { CommandPalette } from "#src/editor/widgets/command-palette.tsx";
import { consumeEvent } from "#src/editor/widgets/dom-events.ts";
import { EmptyState } from "#src/editor/widgets/empty-state.tsx";
import { IconButton } from "#src/editor/widgets/icon-button.tsx";
import { Menu, MenuEntries } from "#src/editor/widgets/menu.tsx";
import { rankCommands } from "#src/editor/widgets/rank-commands.ts";
import { Toolbar } from "#src/editor/widgets/toolbar.tsx";
import { HiddenStatus } from "#src/editor/widgets/visually-hidden.tsx";
import { useCanvasTools } from "../canvas-context.ts";
import { ActionButton } from "../canvas-controls.tsx";
import { clientPoint } from "../focus.ts";
import { commandFor } from "../insert/target-picker.tsx";
import { openViewActions, type ViewPrompt } from "./open-view-actions.ts";
import { OutsideCounts } from "./outside-counts.tsx";
import { scrollToTab, TabNameField } from "./tab-name-field.tsx";
import { focusViewTab, newViewEntries, requireNodes } from "./use-view-actions.ts";
import { addToView, openSubject, saveView } from "./view-commands.ts";
import styles from "./views.module.css";

/** The tabs, and everything else that only a design with views needs. */
export function ViewTabs(): ReactNode {
  const { session, canvas } = useCanvasTools();
  const diagram = useDiagram();
  const { views } = useDesign();
  const { view: open, hidden = [] } = diagram.shown ?? {};
  const isReadOnly = useIsReadOnly();
  const isUnsaved = useSession(isViewUnsaved);
  const hasNodes = useSession(requireNodes) === null;
  const [prompt, setPrompt] = useState<ViewPrompt>();
  useRegisteredActions(
    useMemo(
      () => (open ? openViewActions(session, open, [...views.values()], hasNodes, setPrompt) : []),
      [session, open, views, hasNodes],
    ),
  );
  useViewQuestion(open?.scenario);
  const closePrompt = (): void => setPrompt(undefined);

  function renderTab(view?: View): ReactNode {
    const isOpen = view === open;
    if (view && isOpen && prompt === "name") return <NameField key={view.id} view={view} onClose={closePrompt} />;
    const canEdit = view && !isReadOnly;
    const show = (): void => session.openView(view);
    const rename = (): void => {
      show();
      if (canEdit) setPrompt("name");
    };
    return (
      <Button
        key={view?.id}
        ref={isOpen ? scrollToTab : null}
        role="tab"
        aria-selected={isOpen}
        onClick={show}
        onDoubleClick={rename}
        onKeyDown={(event) => {
          if (event.key !== "F2") return;
          consumeEvent(event);
          rename();
        }}
        onContextMenu={(event) => {
          consumeEvent(event);
          show();
          if (canEdit) canvas.setState({ menu: { point: clientPoint(event), on: { type: "view" } } });
        }}
      >
        {nameOf(view)}
      </Button>
    );
  }

  function findHidden(query: string) {
    const commands = lookUpAll(diagram.nodes, [...hidden]).map((node) => ({
      ...commandFor(node),
      onRun: () => addToView(session, [node.id]),
    }));
    return [{ id: "hidden", heading: "Not in this view", commands: rankCommands(commands, query) }];
  }

  return (
    <>
      <div className={styles["tabs"]} data-unsaved={isUnsaved}>
        <Toolbar role="tablist" aria-label="Views" translate="no" onMouseDown={undefined}>
          {renderTab()}
          {Array.from(diagram.views.values(), renderTab)}
        </Toolbar>
        <ActionLabel id="save-view" />
        {isUnsaved && <ActionButton id="exit-focus" icon={<X />} />}
        {!isReadOnly && <Menu trigger={<IconButton label="New view" icon={<Plus />} />} items={<NewViewEntries />} />}
        <HiddenStatus>{`Showing ${nameOf(open)}`}</HiddenStatus>
      </div>
      {open?.group && <Breadcrumb group={open.group} />}
      {open && canvasItemCount(visibleSubset(diagram)) === 0 && (
        <div className={styles["empty"]}>
          <EmptyState title="This view is empty" actions={<ActionLabel id="add-to-view" />}>
            A view shows a part of the design. Add existing components, or draw new ones.
          </EmptyState>
        </div>
      )}
      {prompt === "member" && <CommandPalette onClose={closePrompt} placeholder="Add to view" find={findHidden} />}
      {open && <OutsideCounts />}
    </>
  );
}

/** It outlives the tabs, so that a question that the user closed doesn't open again after a preview or a sequence. */
const viewQuestionSlice = defineSlice<string | undefined>(() => undefined);

/** Shows a what-if view's question, with its marks on the canvas, until the user leaves the view. */
function useViewQuestion(savedId: string | undefined): void {
  const session = useSessionCommands();
  useEffect(() => {
    const { design, redaction } = session.getState();
    const scenario = design.scenarios.get(savedId ?? "");
    if (uiStore(session).get(viewQuestionSlice) === savedId) return;
    uiStore(session).set(viewQuestionSlice, savedId);
    if (scenario && redaction === null) showQuestion(session, questionOf(scenario), { savedId });
    else closeQuestion(session);
  }, [session, savedId]);
}

const nameOf = (view?: View): string => (view ? recordName(view) : mainViewName);

function NewViewEntries(): ReactNode {
  const state = useSession((current) => current);
  return <MenuEntries entries={newViewEntries(useActions(), state)} />;
}

function NameField({ view, onClose }: { readonly view: View; readonly onClose: () => void }): ReactNode {
  const session = useSessionCommands();
  function close(name: string): void {
    if (name !== "") saveView(session, "Rename view", { ...view, name });
    onClose();
  }
  return <TabNameField label="View name" name={view.name} onClose={close} onDone={focusViewTab} />;
}

function Breadcrumb({ group }: { readonly group: string }): ReactNode {
  const tools = useCanvasTools();
  const design = useDesign();
  return (
    <nav className={styles["breadcrumb"]} aria-label="Breadcrumb">
      <Button onClick={() => tools.session.openView()}>{mainViewName}</Button>
      {ancestorsOf(design, group)
        .toReversed()
        .map((id) => (
          <Button key={id} onClick={() => openSubject(tools, groupSubject(design, id))}>
            {nodeName(design, id)}
          </Button>
        ))}
      <b aria-current="location">{nodeName(design, group)}</b>
    </nav>
  );
}
